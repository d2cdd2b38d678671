/**
 * The interface through which a node and its companion run the agents that are installed on the
 * host. {@code ha-agents} implements it. Begin at {@code AgentHost}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.external;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
