package io.pacekeeper.core.controller;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an operation of a resource with an external agent needs to know.
 *
 * @param definition the newest definition of the resource
 * @param timeout the timeout of the operation
 * @param interval the interval of a recurring monitor; zero for other operations
 * @param stopRank resources with a lower rank stop first, if no DC orders the stops
 * @param members how many nodes take part
 * @param peers what the newest orders say of its clone, or null if they say nothing
 */
public record AgentCall(
    ResourceDefinition definition,
    Duration timeout,
    Duration interval,
    int stopRank,
    int members,
    @Nullable CloneView peers) {
  /** Returns the agent of the resource. */
  public AgentDefinition agent() {
    return Objects.requireNonNull(definition.agent(), "agent");
  }
}
