/** The commands that make resources and fencing devices of the agents on the hosts. */
@NullMarked
@ToolApi
package io.pacekeeper.cli.agents;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
