/**
 * Draws a cluster with a failing primary from a seed, and checks the three {@link
 * io.pacekeeper.simulator.primary.Property properties} that hold whatever the rules are. Begin at
 * {@code Incident}.
 */
@NullMarked
package io.pacekeeper.simulator.primary;

import org.jspecify.annotations.NullMarked;
