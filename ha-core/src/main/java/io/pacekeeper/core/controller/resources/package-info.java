/**
 * Starts, stops, monitors, promotes and demotes the resources on this node, as the DC orders or an
 * administrator asks. Begin at {@code LocalResources}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
