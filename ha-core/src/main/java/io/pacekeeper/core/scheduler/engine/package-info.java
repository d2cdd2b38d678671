/**
 * The scheduler's second stage: one run of the policy engine.
 *
 * <p>It takes the facts of the first stage, and returns the node of each resource and the steps
 * that may begin, as a {@code SchedulingResult}. Begin at {@code Decision}.
 *
 * <p>Before the run, {@code EngineInput}, {@code KnownNodes}, {@code EnginePins}, {@code
 * EngineShards} and {@code UnreadyNodes} translate the facts. After it, {@code InstanceWaits},
 * {@code RoomWaits} and {@code RunWaits} change which step waits for which, and {@code
 * PendingStepFilter} holds steps back.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.scheduler.engine;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
