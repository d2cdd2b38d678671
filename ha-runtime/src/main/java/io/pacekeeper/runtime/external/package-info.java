/**
 * The port through which a node and its companion run the agents that are installed on the host.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.external;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
