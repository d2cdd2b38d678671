/**
 * The policy engine decides what Pacemaker 3.0.3 would decide, from a description of a cluster and
 * the time. Begin at {@link io.pacekeeper.core.policy.PolicyEngine}. Of the packages below this
 * one, {@code model} and {@code rule} are the input, and {@code working} has the mutable state that
 * the stages change one after another. The others are the stages and the code that they share.
 */
@NullMarked
package io.pacekeeper.core.policy;

import org.jspecify.annotations.NullMarked;
