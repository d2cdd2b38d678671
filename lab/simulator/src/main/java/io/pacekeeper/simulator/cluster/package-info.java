/**
 * A simulated cluster: nodes that run the production code on virtual time. Begin at {@code
 * SimulatedCluster}.
 */
@NullMarked
package io.pacekeeper.simulator.cluster;

import org.jspecify.annotations.NullMarked;
