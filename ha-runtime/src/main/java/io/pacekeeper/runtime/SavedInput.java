package io.pacekeeper.runtime;

import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.scheduler.SchedulerDecision;

/**
 * A saved run of the scheduler, which {@code pk simulate} can replay.
 *
 * @param cluster the cluster's name
 * @param version the version of Pacekeeper that made the decision
 * @param decision the input and the decision
 */
@ToolApi
public record SavedInput(String cluster, String version, SchedulerDecision decision) {}
