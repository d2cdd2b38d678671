/**
 * Fencing devices, which switch off the host of a node that the cluster cannot reach.
 *
 * <pre>{@code
 * builder.fencingDevice(
 *     FencingDeviceDefinition.builder("ipmi").host("node1", "10.0.0.1").build(),
 *     FenceAgent.of("fence_ipmilan").parameter("username", "admin"));
 * }</pre>
 *
 * <p>{@code FenceAgent} of {@code ha-agents} runs the fence agents of Linux, and {@link
 * io.pacekeeper.api.fencing.CommandFencingDevice} a script of your own. Implement {@link
 * io.pacekeeper.api.fencing.FencingDevice} for a device in Java, and use a {@link
 * io.pacekeeper.api.fencing.FencingTopology} to try several devices in order.
 */
@NullMarked
package io.pacekeeper.api.fencing;

import org.jspecify.annotations.NullMarked;
