/**
 * Simulates what the cluster would do now, or after a change, with the cluster's own scheduler.
 * Begin at {@code ClusterSimulation}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.whatif;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
