/**
 * Programs that speak Maelstrom's protocol as a target, and pattern targets as such programs. Start
 * with {@link dev.faultline.maelstrom.MaelstromTarget}.
 */
@NullMarked
package dev.faultline.maelstrom;

import org.jspecify.annotations.NullMarked;
