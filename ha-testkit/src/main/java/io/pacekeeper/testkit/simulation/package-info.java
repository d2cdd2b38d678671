/**
 * A simulated cluster: nodes that run the production code on virtual time. Begin at {@code
 * SimulatedCluster}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.testkit.simulation;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
