/** Chooses the random seeds for the simulations. Begin at {@code Seeds}. */
@NullMarked
package io.pacekeeper.simulator.seed;

import org.jspecify.annotations.NullMarked;
