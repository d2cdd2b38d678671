/** Which nodes the cluster still expects, and which it can forget. */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.roster;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
