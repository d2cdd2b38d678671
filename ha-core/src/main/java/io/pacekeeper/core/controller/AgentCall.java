package io.pacekeeper.core.controller;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ResourceDefinition;
import java.time.Duration;
import java.util.Objects;

/**
 * What an operation of a resource with an external agent needs to know.
 *
 * @param definition the newest definition of the resource
 * @param timeout the timeout of the operation
 * @param interval the interval of a recurring monitor; zero for other operations
 * @param stopRank resources with a lower rank stop first, if no DC orders the stops
 * @param members how many nodes take part
 */
public record AgentCall(
    ResourceDefinition definition, Duration timeout, Duration interval, int stopRank, int members) {
  /** Returns the agent of the resource. */
  public AgentDefinition agent() {
    return Objects.requireNonNull(definition.agent(), "agent");
  }
}
