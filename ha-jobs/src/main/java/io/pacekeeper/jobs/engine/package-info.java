/**
 * Decides when a job runs and how a run ends, without threads, clocks or I/O. Begin at {@code
 * JobMachine}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
