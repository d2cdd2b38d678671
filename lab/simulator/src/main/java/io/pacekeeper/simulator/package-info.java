/**
 * Runs whole clusters on one thread from a seed, under random faults. Begin at {@code Simulation}.
 */
@NullMarked
package io.pacekeeper.simulator;

import org.jspecify.annotations.NullMarked;
