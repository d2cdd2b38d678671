/**
 * The scheduler decides which resource runs where, and which actions bring that about. It uses only
 * the cluster information base and the time, and has Pacemaker's semantics.
 *
 * <p>Begin at {@link io.pacekeeper.core.scheduler.Scheduler}. Its stages are packages, and each
 * uses only those before it:
 *
 * <ol>
 *   <li>{@code facts} reads the cluster information base.
 *   <li>{@code engine} runs the policy engine once.
 *   <li>{@code correction} changes the engine's input, and runs it again.
 *   <li>{@code explain} puts the reasons into words.
 * </ol>
 *
 * <p>{@code TransitionBuilder} then turns the last result into a {@code Transition}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.scheduler;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
