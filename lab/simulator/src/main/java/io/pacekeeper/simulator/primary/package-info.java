/**
 * Generates a cluster with a failing primary from a seed, and checks the {@link
 * io.pacekeeper.simulator.primary.Property properties} that must hold however the cluster chooses
 * its primary. Begin at {@code Incident}.
 */
@NullMarked
package io.pacekeeper.simulator.primary;

import org.jspecify.annotations.NullMarked;
