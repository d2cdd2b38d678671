/**
 * Turns order constraints into edges between actions. It then propagates along these edges which
 * actions are required and which can run, until nothing changes any more. Begin at {@code
 * OrderingStage}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.order;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
