/**
 * Replays the recorded operations of the nodes. The result is where each resource is active, in
 * which role, what failed, and how the cluster has to respond. Begin at {@code HistoryReplay}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.history;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
