/**
 * Helps the node to log. It adds the cluster, the node, the resource and its fencing token to the
 * log lines of a callback.
 *
 * <p>Begin at {@link io.pacekeeper.runtime.log.LogContext}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.log;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
