/**
 * The DC (designated controller) and its election. The DC fences lost nodes, runs the scheduler and
 * writes orders. It only reads and writes documents, and never calls the code for resources or
 * membership on its own node. Begin at {@code DesignatedController} or {@code Election}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.dc;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
