/**
 * Keeps the threads of a node working when the JVM lacks memory or threads for a while. Begin at
 * {@code RestartingRunnable}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.thread;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
