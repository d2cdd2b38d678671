/**
 * Measures the policy engine and the scheduler around it: how long a decision takes, how much it
 * allocates, and how both grow with the cluster. {@code crm_simulate} decides on the same cluster
 * for comparison. Begin at {@code DecisionReport}.
 */
@NullMarked
package io.pacekeeper.benchmarks.policy;

import org.jspecify.annotations.NullMarked;
