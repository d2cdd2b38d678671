/**
 * Finds and runs the agents on this host, and records which resources they have started. Begin at
 * {@code LocalAgentHost}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.agents.host;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
