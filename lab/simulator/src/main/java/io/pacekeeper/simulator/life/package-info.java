/** Simulated lives of a cluster that nobody repairs, and a model of what its users expect. */
@NullMarked
package io.pacekeeper.simulator.life;

import org.jspecify.annotations.NullMarked;
