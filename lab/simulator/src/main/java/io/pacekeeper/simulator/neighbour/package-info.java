/** Wide histories, and the judge of what one resource costs the others. */
@NullMarked
package io.pacekeeper.simulator.neighbour;

import org.jspecify.annotations.NullMarked;
