/** When a job runs and how it ends, without threads, clocks or I/O. */
@NullMarked
@ToolApi
package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
