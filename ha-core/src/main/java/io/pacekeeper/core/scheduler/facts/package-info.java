/**
 * The scheduler's first stage: what is known before the policy engine runs.
 *
 * <p>It takes the {@code Cib}, the time, and the {@code Pins} and {@code Hindsight} that
 * corrections have added. It returns numbers for nodes and resources ({@code DecisionIndex}), where
 * resources are active or have failed ({@code ReportedResources}), and which nodes can take
 * resources ({@code NodeStatus}). Begin at {@code DecisionIndex}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
