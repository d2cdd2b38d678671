package io.pacekeeper.core.cib;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.document.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The order in which resources start, without what contradicts itself. Each declaration is valid on
 * its own, but together they can say that two resources start after each other.
 *
 * <ul>
 *   <li>In a group the positions count: a constraint that says the opposite is left out.
 *   <li>An optional order that contradicts others is left out.
 *   <li>Resources whose mandatory orders form a circle cannot start, and are left alone.
 * </ul>
 *
 * @param definitions the definitions by id, without what is left out
 * @param circles the resources that are left alone, each with its circle in words
 * @param warnings a sentence for each contradiction
 */
public record StartOrder(
    SortedMap<String, ResourceDefinition> definitions,
    SortedMap<String, String> circles,
    List<Problem> warnings) {

  public StartOrder {
    definitions = ImmutableSortedMap.copyOfSorted(definitions);
    circles = ImmutableSortedMap.copyOfSorted(circles);
    warnings = List.copyOf(warnings);
  }

  /** Returns the order of these resources. */
  public static StartOrder of(SortedMap<String, ResourceDefinition> definitions) {
    return of(definitions, ConstraintGraph.of(definitions));
  }

  static StartOrder of(SortedMap<String, ResourceDefinition> definitions, ConstraintGraph graph) {
    Search search = new Search(definitions, graph);
    if (!search.hasCircle()) {
      return new StartOrder(definitions, new TreeMap<>(), List.of());
    }
    search.take(OrderKind.MANDATORY);
    search.findCircles();
    search.take(OrderKind.OPTIONAL);
    search.take(OrderKind.SERIALIZE);
    return new StartOrder(search.remaining(), search.circles, search.warnings);
  }

  /** The search for contradictions, from the strongest orders to the weakest. */
  private static final class Search {
    private final Map<String, ResourceDefinition> definitions = new TreeMap<>();
    private final ConstraintGraph declared;
    private final OrderGraph graph;
    private final Map<String, Set<OrderConstraint>> leftOut = new HashMap<>();
    private final SortedMap<String, String> circles = new TreeMap<>();
    private final List<Problem> warnings = new ArrayList<>();

    Search(SortedMap<String, ResourceDefinition> definitions, ConstraintGraph declared) {
      this.definitions.putAll(definitions);
      this.declared = declared;
      graph = groupOrders();
    }

    private OrderGraph groupOrders() {
      OrderGraph orders = new OrderGraph();
      for (List<String> members : declared.groups().all().values()) {
        boolean plain = declared.groups().unit(members.get(0)).size() == 1;
        for (int i = 1; plain && i < members.size(); i++) {
          orders.add(members.get(i - 1), members.get(i));
        }
      }
      return orders;
    }

    /** Returns whether anything contradicts anything else. */
    boolean hasCircle() {
      OrderGraph all = groupOrders();
      for (ResourceDefinition definition : definitions.values()) {
        for (OrderConstraint order : declared.ordersOf(definition.id())) {
          firsts(order).forEach(first -> all.add(first, unit(definition)));
        }
      }
      return !all.circles().isEmpty();
    }

    /** Returns what starts as one: a cloned group, or else a single resource. */
    private static String unit(ResourceDefinition definition) {
      GroupMembership group = definition.group();
      return group == null || definition.cloning() == null
          ? definition.id()
          : "group " + group.name();
    }

    /** Returns what an order has to wait for. */
    private List<String> firsts(OrderConstraint order) {
      return declared.groups().named(order.first()).stream()
          .map(definitions::get)
          .map(Search::unit)
          .toList();
    }

    /** Adds the orders of a kind, but for those that contradict what was added before. */
    void take(OrderKind kind) {
      OrderGraph stronger = kind == OrderKind.MANDATORY ? groupOrders() : graph;
      for (ResourceDefinition definition : definitions.values()) {
        for (OrderConstraint order : declared.ordersOf(definition.id())) {
          if (order.kind() == kind) {
            List<String> firsts = firsts(order);
            String opposite = opposite(definition, firsts, stronger);
            if (opposite == null) {
              firsts.forEach(first -> graph.add(first, unit(definition)));
            } else {
              leaveOut(definition, order, opposite);
            }
          }
        }
      }
    }

    private static @Nullable String opposite(
        ResourceDefinition definition, List<String> firsts, OrderGraph stronger) {
      for (String first : firsts) {
        List<String> way = stronger.way(unit(definition), first);
        if (!way.isEmpty()) {
          return OrderGraph.describe(way);
        }
      }
      return null;
    }

    private void leaveOut(ResourceDefinition definition, OrderConstraint order, String opposite) {
      leftOut.computeIfAbsent(definition.id(), id -> new HashSet<>()).add(order);
      GroupMembership group = definition.group();
      if (group != null && group.name().equals(order.first())) {
        warnings.add(
            Problem.of(
                "resource %s starts after its own group %s; the constraint is ignored"
                    .formatted(definition.id(), group.name()),
                "remove it"));
      } else if (order.kind() != OrderKind.SERIALIZE) {
        // What starts one after the other anyway is never started at the same time.
        warnings.add(
            Problem.of(
                "resource %s starts after %s, which contradicts other constraints or a group (%s); the constraint is ignored"
                    .formatted(definition.id(), order.first(), opposite),
                "remove it"));
      }
    }

    void findCircles() {
      SortedMap<String, List<String>> found = graph.circles();
      for (ResourceDefinition definition : definitions.values()) {
        List<String> circle = found.get(unit(definition));
        if (circle != null) {
          circles.put(definition.id(), OrderGraph.describe(circle));
        }
      }
      for (String circle : new LinkedHashSet<>(circles.values())) {
        warnings.add(
            Problem.of(
                    "resources start after each other (%s), so they are left alone, neither started nor stopped"
                        .formatted(circle),
                    "remove one of these constraints")
                .holdingBack(Set.copyOf(Maps.filterValues(circles, circle::equals).keySet())));
      }
    }

    SortedMap<String, ResourceDefinition> remaining() {
      SortedMap<String, ResourceDefinition> remaining = new TreeMap<>(definitions);
      leftOut.forEach((id, orders) ->
          remaining.computeIfPresent(
              id, (same, one) -> DefinitionChanges.withoutOrders(one, orders)));
      return remaining;
    }
  }
}
