package io.pacekeeper.core.controller.dc;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.constraint.ActionOrder;
import io.pacekeeper.core.constraint.ExtendedConstraints.Wait;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** What each resource waits for, by its order constraints and its group. */
final class Prerequisites {
  /**
   * The start or promotion of a resource that another one needs.
   *
   * @param restarts whether the other one restarts when this is done again
   */
  record Need(Operation operation, String resource, boolean restarts) {}

  private final ListMultimap<String, Need> needs = ArrayListMultimap.create();
  private final ListMultimap<String, String> serialized = ArrayListMultimap.create();

  /** The extended orders without which a resource cannot start or be promoted. */
  private final ListMultimap<String, Wait> waits = ArrayListMultimap.create();

  /** What extended orders keep from ending before a resource. */
  private final ListMultimap<String, Need> endingLater = ArrayListMultimap.create();

  Prerequisites(Collection<ResourceDefinition> definitions, List<Wait> extended) {
    extended.forEach(this::add);
    ListMultimap<String, String> groups = ArrayListMultimap.create();
    definitions.stream()
        .filter(definition -> definition.group() != null)
        .sorted(Comparator.comparingInt(member -> group(member).position()))
        .forEach(member -> add(member.id(), groups.get(group(member).name())));
    for (ResourceDefinition definition : definitions) {
      for (OrderConstraint order : definition.constraints().orders()) {
        List<String> members = groups.get(order.first());
        for (String first : members.isEmpty() ? List.of(order.first()) : members) {
          add(definition.id(), order, first);
        }
      }
    }
  }

  private static GroupMembership group(ResourceDefinition member) {
    return Objects.requireNonNull(member.group());
  }

  private void add(String member, List<String> group) {
    if (!group.isEmpty()) {
      needs.put(member, new Need(Operation.START, group.get(group.size() - 1), true));
    }
    group.add(member);
  }

  private void add(String id, OrderConstraint order, String first) {
    if (order.kind() == OrderKind.MANDATORY) {
      Operation needed = order.firstRole() == Role.PROMOTED ? Operation.PROMOTE : Operation.START;
      needs.put(id, new Need(needed, first, order.symmetrical()));
    } else if (order.kind() == OrderKind.SERIALIZE) {
      serialized.put(id, first);
      serialized.put(first, id);
    }
  }

  private void add(Wait wait) {
    if (wait.binds() && wait.alternatives().isEmpty()) {
      needs.put(wait.then(), new Need(wait.firstAction(), wait.first(), true));
    } else if (wait.needed()) {
      waits.put(wait.then(), wait);
    }
    if (wait.serializes()) {
      serialized.put(wait.first(), wait.then());
      serialized.put(wait.then(), wait.first());
    } else if (wait.source().kind() == OrderKind.MANDATORY
        && !ActionOrder.activates(wait.firstAction())
        && !ActionOrder.activates(wait.thenAction())) {
      endingLater.put(
          wait.first(), new Need(ActionOrder.opposite(wait.thenAction()), wait.then(), true));
    }
  }

  /** Returns whether no resource needs another one. */
  boolean isEmpty() {
    return needs.isEmpty() && waits.isEmpty() && endingLater.isEmpty();
  }

  /** Returns what an operation of a resource or instance needs directly: one of each list. */
  List<List<Need>> of(Operation operation, String name) {
    String id = InstanceName.resource(name);
    List<List<Need>> all = new ArrayList<>();
    if (operation == Operation.START) {
      needs.get(id).forEach(need -> all.add(List.of(need)));
    }
    for (Wait wait : waits.get(id)) {
      if (wait.thenAction() == operation) {
        // The last member of a group needs all the others.
        all.add(
            wait.choices().stream()
                .map(members -> new Need(wait.firstAction(), Iterables.getLast(members), false))
                .toList());
      }
    }
    return all;
  }

  /** Returns the resources whose operations wait for those of a resource or instance. */
  List<String> serializedWith(String name) {
    return serialized.get(InstanceName.resource(name));
  }

  /** Returns all that restarts one of these resources, directly or through others. */
  Set<Need> restarting(Collection<String> names) {
    return reachable(names, needs::get);
  }

  /** Returns all that must not end before these resources, directly or through others. */
  Set<Need> outlasting(Collection<String> names) {
    return reachable(names, id -> Iterables.concat(needs.get(id), endingLater.get(id)));
  }

  private static Set<Need> reachable(
      Collection<String> names, Function<String, Iterable<Need>> direct) {
    Set<Need> found = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(names);
    while (!open.isEmpty()) {
      for (Need need : direct.apply(InstanceName.resource(open.remove()))) {
        if (need.restarts() && found.add(need)) {
          open.add(need.resource());
        }
      }
    }
    return found;
  }
}
