package io.pacekeeper.core.policy.model;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Everything that the policy engine decides from, except the time.
 *
 * @param header what the cluster says of itself
 * @param options the cluster options
 * @param nodes the nodes that are configured
 * @param resources the resources that are configured, templates merged in, in order
 * @param constraints the constraints, in order
 * @param tags the names that stand for several resources: tags and templates
 * @param resourceDefaults the default meta attributes of resources
 * @param resourceParameterDefaults the default parameters of resources
 * @param operationDefaults the default attributes of operations
 * @param tickets the state of the tickets
 * @param status what is known of each node, in the order in which it was written
 */
public record PolicyInput(
    ClusterHeader header,
    List<AttributeSet> options,
    List<NodeDefinition> nodes,
    List<ResourceDefinition> resources,
    List<ConstraintDefinition> constraints,
    List<Tag> tags,
    List<AttributeSet> resourceDefaults,
    List<AttributeSet> resourceParameterDefaults,
    List<AttributeSet> operationDefaults,
    List<TicketState> tickets,
    List<NodeState> status) {
  public PolicyInput {
    Objects.requireNonNull(header);
    options = List.copyOf(options);
    nodes = List.copyOf(nodes);
    resources = List.copyOf(resources);
    constraints = List.copyOf(constraints);
    tags = List.copyOf(tags);
    resourceDefaults = List.copyOf(resourceDefaults);
    resourceParameterDefaults = List.copyOf(resourceParameterDefaults);
    operationDefaults = List.copyOf(operationDefaults);
    tickets = List.copyOf(tickets);
    status = List.copyOf(status);
  }

  /** Returns the same cluster with another status. */
  public PolicyInput withStatus(List<NodeState> newStatus) {
    return changed(copy -> copy.status = newStatus);
  }

  /** Returns the same cluster with other options and other nodes. */
  public PolicyInput with(List<AttributeSet> newOptions, List<NodeDefinition> newNodes) {
    return changed(copy -> {
      copy.options = newOptions;
      copy.nodes = newNodes;
    });
  }

  /** Returns the same cluster with other tickets. */
  public PolicyInput withTickets(List<TicketState> newTickets) {
    return changed(copy -> copy.tickets = newTickets);
  }

  /** Returns the same cluster with another header. */
  public PolicyInput withHeader(ClusterHeader newHeader) {
    return changed(copy -> copy.header = newHeader);
  }

  private PolicyInput changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new PolicyInput(
        copy.header,
        copy.options,
        copy.nodes,
        copy.resources,
        copy.constraints,
        copy.tags,
        copy.resourceDefaults,
        copy.resourceParameterDefaults,
        copy.operationDefaults,
        copy.tickets,
        copy.status);
  }

  private final class Copy {
    ClusterHeader header = header();
    List<AttributeSet> options = options();
    List<NodeDefinition> nodes = nodes();
    List<ResourceDefinition> resources = resources();
    List<ConstraintDefinition> constraints = constraints();
    List<Tag> tags = tags();
    List<AttributeSet> resourceDefaults = resourceDefaults();
    List<AttributeSet> resourceParameterDefaults = resourceParameterDefaults();
    List<AttributeSet> operationDefaults = operationDefaults();
    List<TicketState> tickets = tickets();
    List<NodeState> status = status();
  }
}
