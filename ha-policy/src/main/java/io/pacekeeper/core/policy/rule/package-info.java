/**
 * Parses and evaluates Pacemaker's rules. A rule is a condition on nodes, times, resources or
 * operations, and decides whether a constraint or a set of attributes applies. Begin at {@link
 * io.pacekeeper.core.policy.rule.Rule}.
 */
@NullMarked
package io.pacekeeper.core.policy.rule;

import org.jspecify.annotations.NullMarked;
