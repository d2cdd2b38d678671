/** Finds and runs the agents on this host, and notes what they have started. */
@NullMarked
@ToolApi
package io.pacekeeper.agents.host;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
