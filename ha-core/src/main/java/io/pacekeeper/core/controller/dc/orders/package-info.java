/**
 * Turns the scheduler's decisions into orders for the nodes.
 *
 * <p>It takes a {@code Transition} and the state of the nodes. It returns the {@code
 * OrdersDocument}s that the DC is to write now, and the succession plans for the loss of a node.
 * Begin at {@code OrderPlanner}; {@code DelayedActions} calls it, and leaves out what must wait.
 * For the plans, begin at {@code SuccessionPlanner}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.dc.orders;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
