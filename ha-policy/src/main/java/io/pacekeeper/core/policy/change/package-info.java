/**
 * Finds active resources whose configuration has changed since their start. It restarts or reloads
 * them, and reschedules or cancels their recurring operations. Begin at {@code ConfigChanges}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.change;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
