/**
 * The rules that a cluster must never break, one class for each. A {@link
 * io.pacekeeper.simulator.Simulation} checks them at every step.
 */
@NullMarked
package io.pacekeeper.simulator.invariant;

import org.jspecify.annotations.NullMarked;
