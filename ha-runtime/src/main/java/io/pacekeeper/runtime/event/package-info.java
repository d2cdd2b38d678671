/**
 * Logs cluster events, passes them to the application's listeners, and runs alert scripts. {@link
 * io.pacekeeper.runtime.event.EventDispatcher} receives every event.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.event;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
