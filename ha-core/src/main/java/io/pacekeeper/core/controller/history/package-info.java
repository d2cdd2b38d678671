/** How the DC turns reports, orders and events into the history of the cluster. */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.history;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
