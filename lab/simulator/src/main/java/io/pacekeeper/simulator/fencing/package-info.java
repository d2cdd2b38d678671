/** Simulates the loss of hosts that have slow fencing devices. Begin at {@code FencingHistory}. */
@NullMarked
package io.pacekeeper.simulator.fencing;

import org.jspecify.annotations.NullMarked;
