/**
 * Runs jobs in simulated clusters, and checks the rules that their runs must keep. Begin at {@code
 * SimulatedJobs}.
 */
@NullMarked
package io.pacekeeper.simulator.job;

import org.jspecify.annotations.NullMarked;
