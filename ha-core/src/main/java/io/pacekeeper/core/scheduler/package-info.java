/**
 * The scheduler decides which resource runs where, and which actions bring that about. It uses only
 * the cluster information base and the time, and has Pacemaker's semantics.
 *
 * <p>It runs the policy engine, sometimes repeatedly, and corrects the engine's steps. Begin at
 * {@link io.pacekeeper.core.scheduler.Scheduler}, and then read {@code Search}, which has the loop
 * and the list of corrections. If an explanation is requested, the code that makes a decision also
 * records the reason.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.scheduler;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
