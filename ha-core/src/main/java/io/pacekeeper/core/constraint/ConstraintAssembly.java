package io.pacekeeper.core.constraint;

import static io.pacekeeper.core.constraint.ConstraintOptions.lower;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.constraint.ExtendedConstraints.HeldLocation;
import io.pacekeeper.core.constraint.ExtendedConstraints.HeldOrder;
import io.pacekeeper.core.constraint.ExtendedConstraints.Wait;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Puts the extended constraints in force. What cannot hold is left out, with a warning. */
public final class ConstraintAssembly {
  private record Act(String resource, Operation action) {}

  private final Map<String, ResourceDefinition> definitions;
  private final Function<String, List<String>> groups;
  private final RuleDates dates;
  private final List<HeldOrder> orders = new ArrayList<>();
  private final List<Wait> waits = new ArrayList<>();
  private final Map<String, List<DetailedColocation>> colocations = new HashMap<>();
  private final List<HeldLocation> locations = new ArrayList<>();

  /** The actions that come after each one. */
  private final ListMultimap<Act, Act> later = ArrayListMultimap.create();

  /**
   * Creates one without constraints.
   *
   * @param groups gives the members of a group in their order, and none for any other name
   */
  public ConstraintAssembly(
      Map<String, ResourceDefinition> definitions,
      Function<String, List<String>> groups,
      Instant now) {
    this.definitions = definitions;
    this.groups = groups;
    this.dates = new RuleDates(now);
  }

  /** Returns the constraints among the overrides of all resources and groups. */
  public ExtendedConstraints assemble(
      Map<String, ? extends Map<String, String>> overrides, List<String> warnings) {
    // In the order of their names, as they are in the definitions.
    Map<String, Map<String, String>> byName = new TreeMap<>();
    overrides.forEach(
        (holder, all) ->
            all.forEach(
                (name, value) -> {
                  if (ExtendedConstraint.isOne(name, value) && !members(holder).isEmpty()) {
                    byName.computeIfAbsent(name, any -> new TreeMap<>()).put(holder, value);
                  }
                }));
    byName.forEach(
        (name, values) ->
            values.forEach(
                (holder, value) -> {
                  String id = name.substring(ExtendedConstraint.PREFIX.length());
                  try {
                    add(id, holder, ExtendedConstraint.parse(value), warnings);
                  } catch (IllegalArgumentException e) {
                    warnings.add("constraint %s is ignored: %s".formatted(id, e.getMessage()));
                  }
                }));
    return new ExtendedConstraints(orders, waits, colocations, locations);
  }

  /** Returns when the constraints have to be assembled again, or null for never. */
  public @Nullable Instant nextChange() {
    return dates.nextChange();
  }

  private void add(String id, String holder, ExtendedConstraint constraint, List<String> warnings) {
    if (constraint instanceof ActionOrder order) {
      List<String> declared =
          order.others().stream().filter(one -> !members(one).isEmpty()).toList();
      addOrder(holder, declared.isEmpty() ? order : order.withOthers(declared));
      for (String other : order.others()) {
        if (!declared.contains(other)) {
          warnings.add(
              "constraint %s holds only in part: no application declares %s".formatted(id, other));
        }
      }
    } else if (constraint instanceof RuleLocation location) {
      require(holder, location.role() != Role.STARTED);
      locations.add(
          new HeldLocation(
              id, members(holder), location, dates.settled(location.rule(), location.zone())));
    } else if (constraint instanceof DetailedColocation colocation) {
      String first = definitions.containsKey(holder) ? holder : members(holder).get(0);
      if (definition(first).constraints().colocations().contains(colocation.basic())) {
        colocations.computeIfAbsent(first, any -> new ArrayList<>()).add(colocation);
      }
    }
  }

  private void addOrder(String holder, ActionOrder order) {
    require(holder, changesRole(order.then()));
    for (String other : order.others()) {
      require(other, changesRole(order.first()));
      if (!Collections.disjoint(members(holder), members(other))) {
        throw new IllegalArgumentException(
            "it orders " + holder + " after itself, so name another resource");
      }
    }
    if (later.isEmpty()) {
      definitions.values().forEach(this::addDeclared);
    }
    List<Wait> added = waits(holder, order);
    added.forEach(this::link);
    for (Wait wait : added) {
      if (leads(then(wait), first(wait))) {
        added.forEach(one -> later.remove(first(one), then(one)));
        throw new IllegalArgumentException(
            "'%s %s then %s %s' contradicts a group or other orders, so remove one or give it symmetrical=false"
                .formatted(
                    lower(wait.firstAction()),
                    wait.first(),
                    lower(wait.thenAction()),
                    wait.then()));
      }
    }
    orders.add(new HeldOrder(holder, order));
    waits.addAll(added);
  }

  private void addDeclared(ResourceDefinition definition) {
    String id = definition.id();
    later.put(new Act(id, Operation.START), new Act(id, Operation.PROMOTE));
    later.put(new Act(id, Operation.DEMOTE), new Act(id, Operation.STOP));
    // A move or a restart could close a circle, too.
    later.put(new Act(id, Operation.STOP), new Act(id, Operation.START));
    GroupMembership group = definition.group();
    List<String> members = group == null ? List.of() : groups.apply(group.name());
    int position = members.indexOf(id);
    if (position > 0) {
      String before = members.get(position - 1);
      later.put(new Act(before, Operation.START), new Act(id, Operation.START));
      later.put(new Act(id, Operation.STOP), new Act(before, Operation.STOP));
    }
    for (OrderConstraint order : definition.constraints().orders()) {
      waits(id, ActionOrder.of(order)).forEach(this::link);
    }
  }

  private List<Wait> waits(String holder, ActionOrder order) {
    List<List<String>> firsts = order.others().stream().map(this::members).toList();
    List<List<String>> alternatives = firsts.size() > 1 ? firsts : List.of();
    // As in Pacemaker, an order of any kind needs one of its alternatives.
    boolean needed =
        (order.kind() == OrderKind.MANDATORY || !alternatives.isEmpty())
            && ActionOrder.activates(order.first())
            && ActionOrder.activates(order.then());
    List<Wait> all = new ArrayList<>();
    for (String first : Iterables.concat(firsts)) {
      for (String then : members(holder)) {
        all.add(new Wait(first, order.first(), then, order.then(), alternatives, needed, order));
        if (order.symmetrical()) {
          all.add(
              new Wait(
                  then,
                  ActionOrder.opposite(order.then()),
                  first,
                  ActionOrder.opposite(order.first()),
                  List.of(),
                  false,
                  order));
        }
      }
    }
    return all;
  }

  private void link(Wait wait) {
    later.put(first(wait), then(wait));
  }

  private static Act first(Wait wait) {
    return new Act(wait.first(), wait.firstAction());
  }

  private static Act then(Wait wait) {
    return new Act(wait.then(), wait.thenAction());
  }

  private boolean leads(Act from, Act to) {
    Set<Act> seen = new HashSet<>();
    Deque<Act> open = new ArrayDeque<>(List.of(from));
    while (!open.isEmpty()) {
      Act at = open.remove();
      if (seen.add(at)) {
        open.addAll(later.get(at));
      }
    }
    return seen.contains(to);
  }

  private static boolean changesRole(Operation action) {
    return action == Operation.PROMOTE || action == Operation.DEMOTE;
  }

  private void require(String name, boolean promotable) {
    if (members(name).isEmpty()) {
      throw new IllegalArgumentException("no application declares " + name);
    } else if (promotable
        && !members(name).stream().allMatch(id -> definition(id).isPromotable())) {
      throw new IllegalArgumentException(
          name + " is not promotable, so make it so, or name no role, promotion or demotion");
    }
  }

  private ResourceDefinition definition(String id) {
    return Objects.requireNonNull(definitions.get(id));
  }

  /** Returns the resources that a name means. A member of a cloned group stands for all of it. */
  private List<String> members(String name) {
    ResourceDefinition single = definitions.get(name);
    GroupMembership group = single == null || single.cloning() == null ? null : single.group();
    List<String> members = groups.apply(group == null ? name : group.name());
    return single != null && members.isEmpty() ? List.of(name) : members;
  }
}
