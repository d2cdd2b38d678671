package io.pacekeeper.cli.shared;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.constraint.ActionOrder;
import io.pacekeeper.core.constraint.ConstraintOptions;
import io.pacekeeper.core.constraint.HeldOrder;
import io.pacekeeper.core.policy.model.ResourceSetDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Splits the resource sets of an order into single orders, by Pacemaker's rules. */
public final class ResourceSets {
  private ResourceSets() {}

  /** Returns the orders within each set, and between it and the next. */
  public static List<HeldOrder> orders(
      List<ResourceSetDefinition> sets, OrderKind kind, boolean symmetrical) {
    List<HeldOrder> orders = new ArrayList<>();
    for (int i = 0; i < sets.size(); i++) {
      ResourceSetDefinition set = sets.get(i);
      if (i > 0) {
        between(sets.get(i - 1), set, kind, symmetrical, orders);
      }
      within(
          set,
          set.kind() == null ? kind : AttributeValue.word(OrderKind.class, set.kind()),
          Objects.requireNonNullElse(set.symmetrical(), symmetrical),
          orders);
    }
    return orders;
  }

  private static void within(
      ResourceSetDefinition set, OrderKind kind, boolean symmetrical, List<HeldOrder> orders) {
    boolean allPairs = kind == OrderKind.SERIALIZE;
    if (!allPairs && Objects.equals(set.sequential(), false)) {
      return;
    }
    List<String> members = set.members();
    for (int i = 1; i < members.size(); i++) {
      for (String first : members.subList(allPairs ? 0 : i - 1, i)) {
        orders.add(
            new HeldOrder(
                members.get(i),
                new ActionOrder(
                    List.of(first), action(set), action(set), kind, symmetrical && !allPairs)));
      }
    }
  }

  private static void between(
      ResourceSetDefinition set,
      ResourceSetDefinition next,
      OrderKind kind,
      boolean symmetrical,
      List<HeldOrder> orders) {
    List<String> all = set.members();
    if (all.isEmpty() || next.members().isEmpty()) {
      return;
    }
    boolean any = Objects.equals(set.requireAll(), false) && ActionOrder.activates(action(set));
    List<List<String>> firsts =
        any
            ? List.of(all)
            : all.stream().skip(isChain(set) ? all.size() - 1 : 0).map(List::of).toList();
    for (String then : !any && isChain(next) ? next.members().subList(0, 1) : next.members()) {
      for (List<String> first : firsts) {
        orders.add(
            new HeldOrder(
                then,
                new ActionOrder(
                    first,
                    action(set),
                    action(next),
                    kind,
                    symmetrical && kind != OrderKind.SERIALIZE)));
      }
    }
  }

  /** Only a set that says so itself is tied to its neighbours by its ends alone. */
  private static boolean isChain(ResourceSetDefinition set) {
    return Objects.equals(set.sequential(), true);
  }

  private static Operation action(ResourceSetDefinition set) {
    return ConstraintOptions.action(Objects.requireNonNullElse(set.action(), "start"));
  }
}
