/**
 * The scheduler's third stage: it adds what Pacemaker's engine lacks, such as retries, room beside
 * shards and regard for running jobs.
 *
 * <p>It takes the {@code Cib}, and returns the final {@code SchedulingResult}. Each {@code
 * Correction} looks at a result, and may run the earlier stages again with another input. Begin at
 * {@code Search}, which has the loop and the order of the corrections.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
