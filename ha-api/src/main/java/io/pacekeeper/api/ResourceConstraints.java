package io.pacekeeper.api;

import java.util.List;

/**
 * The constraints between a resource and other resources.
 *
 * @param colocations the resources that it should, or should not, share a node with
 * @param orders the resources that must start before it
 * @param tickets the tickets that it needs
 */
public record ResourceConstraints(
    List<ColocationConstraint> colocations,
    List<OrderConstraint> orders,
    List<TicketConstraint> tickets) {
  /** No constraints. */
  public static final ResourceConstraints NONE = new ResourceConstraints(List.of(), List.of());

  public ResourceConstraints {
    colocations = List.copyOf(colocations);
    orders = List.copyOf(orders);
    tickets = List.copyOf(tickets);
  }

  /** Creates constraints without tickets. */
  public ResourceConstraints(List<ColocationConstraint> colocations, List<OrderConstraint> orders) {
    this(colocations, orders, List.of());
  }
}
