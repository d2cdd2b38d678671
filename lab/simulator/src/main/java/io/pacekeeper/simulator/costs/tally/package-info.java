/** What a play has cost. Begin at {@code Family}. */
@NullMarked
package io.pacekeeper.simulator.costs.tally;

import org.jspecify.annotations.NullMarked;
