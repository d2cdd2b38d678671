/**
 * The DC (designated controller) and its election. The DC fences lost nodes, runs the scheduler and
 * writes orders. It only reads and writes documents, and never calls the code for resources or
 * membership on its own node.
 *
 * <p>Begin at {@code DesignatedController}, which collects the writes of its duties in a {@code
 * Draft}. The duties are packages, and each uses only those before it:
 *
 * <ol>
 *   <li>{@code nodes} follows the other nodes and their leases.
 *   <li>{@code orders} turns a transition into orders and succession plans.
 *   <li>{@code fencing} revokes leases, and asks for the calls of devices.
 *   <li>{@code election} makes a node the DC.
 *   <li>{@code declarations} puts a release in force.
 * </ol>
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.dc;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
