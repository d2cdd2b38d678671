/**
 * The companion, a small process that watches a node's JVM. It reports the JVM's death to the
 * cluster, and kills the JVM if resources are still active when the lease expires.
 *
 * <p>The two processes communicate through a pipe. {@link
 * io.pacekeeper.runtime.companion.CompanionProcess} is the JVM's end of it, {@link
 * io.pacekeeper.runtime.companion.CompanionWatch} the companion's.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.companion;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
