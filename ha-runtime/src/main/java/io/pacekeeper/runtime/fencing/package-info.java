/**
 * Calls fencing devices and checks their health, on threads of their own. {@link
 * io.pacekeeper.runtime.fencing.ThreadedFencer} makes the calls that the node's controller has
 * decided on.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.fencing;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
