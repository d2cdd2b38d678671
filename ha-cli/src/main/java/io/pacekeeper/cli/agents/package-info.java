/**
 * The commands for the agents that are installed on hosts: they create resources and fencing
 * devices, import a Pacemaker cluster, and run the node of a host. Begin at {@code ResourceCreate}
 * or {@code HostRun}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.agents;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
