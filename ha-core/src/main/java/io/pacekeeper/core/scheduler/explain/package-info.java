/**
 * The scheduler's last stage: it puts the reasons for a decision into words, and changes no
 * placement.
 *
 * <p>It takes a decision and its facts. It returns a short reason for each action ({@code
 * ActionReasons}) and, on request, the {@code Explanation} of a resource. For that, {@code
 * ExplainedDecision} runs the engine again and has it record its reasons. Begin at {@code
 * Explainer}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.scheduler.explain;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
