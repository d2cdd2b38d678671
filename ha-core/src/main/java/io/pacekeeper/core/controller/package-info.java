/**
 * The inputs and outputs of a node's controller. Everything reaches the controller as an {@link
 * io.pacekeeper.core.controller.Input}, and leaves it as an {@link
 * io.pacekeeper.core.controller.Effect}. Begin at {@link
 * io.pacekeeper.core.controller.engine.Controller}, which turns inputs into effects.
 *
 * <p>The parts of the controller are in the packages below this one. Each depends only on those
 * above it in this list:
 *
 * <ul>
 *   <li>{@code state}: the state that all parts share
 *   <li>{@code resources}: operations of the resources on this node
 *   <li>{@code membership}: joining, renewing the lease, and leaving
 *   <li>{@code history}: the history, which the DC writes
 *   <li>{@code dc}: the election and the duties of the DC, which use neither {@code resources} nor
 *       {@code membership}
 *   <li>{@code engine}: the controller, put together from its parts
 * </ul>
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
