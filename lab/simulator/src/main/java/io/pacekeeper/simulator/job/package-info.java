/** Jobs in simulated clusters, and the rules that their runs must keep. */
@NullMarked
package io.pacekeeper.simulator.job;

import org.jspecify.annotations.NullMarked;
