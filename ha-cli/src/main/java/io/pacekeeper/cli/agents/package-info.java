/** The commands that create resources and fencing devices from the agents on the hosts. */
@NullMarked
@ToolApi
package io.pacekeeper.cli.agents;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
