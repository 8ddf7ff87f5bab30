/**
 * Views of a cluster's members, and assignments by its leader. Start with {@link
 * dev.faultline.workloads.membership.MembershipWorkload}.
 */
@NullMarked
package dev.faultline.workloads.membership;

import org.jspecify.annotations.NullMarked;
