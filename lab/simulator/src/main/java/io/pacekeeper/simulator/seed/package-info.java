/** The choice of seeds for the simulations. */
@NullMarked
package io.pacekeeper.simulator.seed;

import org.jspecify.annotations.NullMarked;
