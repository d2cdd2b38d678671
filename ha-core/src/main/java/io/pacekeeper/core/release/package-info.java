/** Which declarations of the nodes are in force. */
@NullMarked
@ToolApi
package io.pacekeeper.core.release;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
