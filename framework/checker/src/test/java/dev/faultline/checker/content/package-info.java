/** Tests of the rules of short codes and chunk stores, with written histories. */
@NullMarked
package dev.faultline.checker.content;

import org.jspecify.annotations.NullMarked;
