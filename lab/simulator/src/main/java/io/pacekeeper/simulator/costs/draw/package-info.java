/** The cluster and the incidents that a seed stands for. Begin at {@code Draw}. */
@NullMarked
package io.pacekeeper.simulator.costs.draw;

import org.jspecify.annotations.NullMarked;
