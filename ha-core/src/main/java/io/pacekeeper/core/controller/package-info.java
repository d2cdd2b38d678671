/**
 * What a node's controller is told and what it answers. {@link io.pacekeeper.core.controller.Input}
 * and {@link io.pacekeeper.core.controller.Effect} are the only way in and out; {@link
 * io.pacekeeper.core.controller.engine.Controller} turns one into the other.
 *
 * <p>The parts of the controller are in the packages below this one. Each depends only on those
 * above it in this list:
 *
 * <ul>
 *   <li>{@code state}: what all parts share
 *   <li>{@code resources}: operations of the resources on this node
 *   <li>{@code membership}: how this node joins, keeps its lease and leaves
 *   <li>{@code history}: what the DC writes into the history
 *   <li>{@code dc}: the election and the duties of the DC, which use neither {@code resources} nor
 *       {@code membership}
 *   <li>{@code engine}: the controller, put together from its parts
 * </ul>
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
