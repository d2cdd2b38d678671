package io.pacekeeper.core.constraint;

import static io.pacekeeper.core.constraint.ConstraintOptions.lower;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.ResourceConstraints;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.constraint.Edge.Colocation;
import io.pacekeeper.core.constraint.Edge.Origin;
import io.pacekeeper.core.constraint.Edge.Wait;
import io.pacekeeper.core.constraint.RuleLocations.HeldLocation;
import io.pacekeeper.core.document.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Builds the parts of a {@link ConstraintGraph}. What cannot hold is left out, with a warning. */
final class ConstraintAssembly {
  final Map<String, ResourceDefinition> definitions;
  final Map<String, ResourceConstraints> inCode;
  final Map<String, ? extends Map<String, String>> overrides;
  final Instant now;
  final Groups groups;
  final RuleDates dates;
  final RuleLocations rules;
  final List<Edge> edges = new ArrayList<>();
  final ListMultimap<String, OrderConstraint> orders = ArrayListMultimap.create();
  final ListMultimap<String, DetailedColocation> colocations = ArrayListMultimap.create();
  final List<HeldOrder> extendedOrders = new ArrayList<>();
  final Set<String> attributes = new HashSet<>();
  final List<Problem> warnings = new ArrayList<>();

  /** Why each constraint is ignored that cannot hold, by its id. */
  final Map<String, String> ignored = new TreeMap<>();

  private final List<HeldLocation> locations = new ArrayList<>();
  private final Set<List<?>> shared = new HashSet<>();

  /** The further options of colocations, by the resource whose definition has the basic ones. */
  private final ListMultimap<String, DetailedColocation> details = ArrayListMultimap.create();

  /** The actions that come after each one. */
  private final ListMultimap<Act, Act> later = ArrayListMultimap.create();

  ConstraintAssembly(
      Map<String, ResourceDefinition> given,
      Map<String, ResourceConstraints> inCode,
      Map<String, ? extends Map<String, String>> overrides,
      Instant now) {
    this.definitions = ImmutableSortedMap.copyOf(given);
    this.inCode = inCode;
    this.overrides = overrides;
    this.now = now;
    this.groups = new Groups(definitions);
    this.dates = new RuleDates(now);
    definitions.values().forEach(this::addOrders);
    groups.all().forEach(this::addGroup);
    addExtended();
    definitions.values().forEach(this::addColocations);
    this.rules = new RuleLocations(locations);
  }

  private void addGroup(String name, List<String> members) {
    if (definitions.containsKey(name)) {
      warnings.add(
          Problem.of(
              "%s is the name of a group and of a resource: constraints that name it mean the resource"
                  .formatted(name),
              "; ",
              "rename one"));
    }
    for (int i = 1; i < members.size(); i++) {
      ActionOrder order = ActionOrder.of(new OrderConstraint(members.get(i - 1)));
      edges.addAll(waits(List.of(members.get(i)), order, Origin.GROUP));
    }
  }

  private void addOrders(ResourceDefinition one) {
    List<OrderConstraint> declared = new ArrayList<>(declared(one).orders());
    for (OrderConstraint order : one.constraints().orders()) {
      Origin origin = declared.remove(order) ? Origin.DEFINITION : Origin.ADMINISTRATOR;
      if (holds(one, "starts after", order.first(), order.firstRole())) {
        orders.put(one.id(), order);
        if (isNew(
            one, order.first(), origin, order.kind(), order.symmetrical(), order.firstRole())) {
          edges.addAll(waits(groups.unit(one.id()), ActionOrder.of(order), origin));
        }
      }
    }
  }

  private void addColocations(ResourceDefinition one) {
    List<ColocationConstraint> declared = new ArrayList<>(declared(one).colocations());
    for (ColocationConstraint basic : one.constraints().colocations()) {
      List<DetailedColocation> left = details.get(one.id());
      boolean detailed = !left.isEmpty() && left.get(0).basic().equals(basic);
      DetailedColocation source = detailed ? left.remove(0) : new DetailedColocation(basic);
      Origin origin =
          !detailed && declared.remove(basic) ? Origin.DEFINITION : Origin.ADMINISTRATOR;
      if (holds(one, "is colocated with", basic.with(), basic.withRole())) {
        colocations.put(one.id(), source);
        if (!detailed
            && !isNew(one, basic.with(), origin, basic.score(), basic.role(), basic.withRole())) {
          continue;
        }
        for (String with : members(basic.with())) {
          Act first = Act.reaching(with, basic.withRole() == Role.PROMOTED);
          for (String id : groups.unit(one.id())) {
            Act then = Act.reaching(id, basic.role() == Role.PROMOTED);
            edges.add(new Colocation(first, then, origin, source));
          }
        }
      }
    }
  }

  /** A constraint of a cloned group has edges to all members, and each member may repeat it. */
  private boolean isNew(ResourceDefinition one, String other, Object... options) {
    List<String> unit = groups.unit(one.id());
    return unit.size() == 1 || shared.add(List.of(unit, members(other), List.of(options)));
  }

  private ResourceConstraints declared(ResourceDefinition one) {
    return inCode.getOrDefault(one.id(), one.constraints());
  }

  /** Returns whether a constraint of a definition counts, and warns of what is wrong with it. */
  private boolean holds(ResourceDefinition one, String how, String other, Role role) {
    ResourceDefinition single = definitions.get(other);
    if (role != Role.STARTED && single != null && !single.isPromotable()) {
      warnings.add(
          Problem.of(
              "resource %s is tied to %s being %s, but that is not promotable"
                  .formatted(one.id(), other, lower(role)),
              "make it so, or name no role"));
    }
    GroupMembership group = one.group();
    if (members(other).isEmpty()) {
      warnings.add(
          Problem.brief(
              "resource %s %s %s, which no application declares; the constraint is ignored"
                  .formatted(one.id(), how, other),
              declareOrRemove(other)));
      return false;
    } else if (group != null && one.cloning() != null && members(other).contains(one.id())) {
      warnings.add(
          Problem.brief(
              "resource %s %s %s, but both are in the cloned group %s; the constraint is ignored"
                  .formatted(one.id(), how, other, group.name()),
              "remove the constraint"));
      return false;
    }
    return true;
  }

  private void addExtended() {
    // In the order of their names, as they are in the definitions.
    Map<String, Map<String, String>> byName = new TreeMap<>();
    overrides.forEach((holder, all) ->
        all.forEach((name, value) -> {
          if (ExtendedConstraint.isOne(name, value) && !members(holder).isEmpty()) {
            byName.computeIfAbsent(name, any -> new TreeMap<>()).put(holder, value);
          }
        }));
    byName.forEach((name, values) ->
        values.forEach((holder, value) -> {
          String id = name.substring(ExtendedConstraint.PREFIX.length());
          try {
            add(id, holder, ExtendedConstraint.parse(value));
          } catch (IllegalArgumentException e) {
            ignored.put(id, String.valueOf(e.getMessage()));
            warnings.add(
                Problem.brief(
                    "constraint %s is ignored: %s".formatted(id, e.getMessage()),
                    "correct that, or run pk constraint remove " + id));
          }
        }));
  }

  private static String declareOrRemove(String resource) {
    return "start a node that declares %s, correct the name, or remove the constraint"
        .formatted(resource);
  }

  private void add(String id, String holder, ExtendedConstraint constraint) {
    switch (constraint) {
      case ActionOrder order -> {
        List<String> declared =
            order.others().stream().filter(one -> !members(one).isEmpty()).toList();
        addOrder(holder, declared.isEmpty() ? order : order.withOthers(declared));
        for (String other : order.others()) {
          if (!declared.contains(other)) {
            warnings.add(
                Problem.brief(
                    "constraint %s holds only in part: no application declares %s"
                        .formatted(id, other),
                    declareOrRemove(other)));
          }
        }
      }
      case RuleLocation location -> {
        require(holder, location.role() != Role.STARTED);
        locations.add(
            new HeldLocation(
                id, members(holder), location, dates.settled(location.rule(), location.zone())));
      }
      case DetailedColocation colocation -> {
        String first = definitions.containsKey(holder) ? holder : members(holder).get(0);
        if (definition(first).constraints().colocations().contains(colocation.basic())) {
          details.put(first, colocation);
          attributes.add(colocation.attribute());
        }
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
      definitions.keySet().forEach(this::linkOwnActions);
      Iterables.filter(edges, Wait.class).forEach(this::link);
    }
    List<Wait> added = waits(members(holder), order, Origin.ADMINISTRATOR);
    added.forEach(this::link);
    for (Wait wait : added) {
      if (leads(later, wait.then(), wait.first())) {
        added.forEach(one -> later.remove(one.first(), one.then()));
        throw new IllegalArgumentException(
            "'%s %s then %s %s' contradicts a group or other orders, so remove one or give it symmetrical=false"
                .formatted(
                    lower(wait.first().action()),
                    wait.first().resource(),
                    lower(wait.then().action()),
                    wait.then().resource()));
      }
    }
    extendedOrders.add(new HeldOrder(holder, order));
    edges.addAll(added);
  }

  private void linkOwnActions(String id) {
    later.put(new Act(id, Operation.START), new Act(id, Operation.PROMOTE));
    later.put(new Act(id, Operation.DEMOTE), new Act(id, Operation.STOP));
    // A move or a restart could close a circle, too.
    later.put(new Act(id, Operation.STOP), new Act(id, Operation.START));
  }

  private List<Wait> waits(List<String> holders, ActionOrder order, Origin origin) {
    List<List<Act>> firsts =
        order.others().stream()
            .map(
                name -> acts(origin == Origin.GROUP ? List.of(name) : members(name), order.first()))
            .toList();
    List<Wait> all = new ArrayList<>();
    for (Act first : Iterables.concat(firsts)) {
      for (Act then : acts(holders, order.then())) {
        all.add(
            new Wait(first, then, firsts.size() > 1 ? firsts : List.of(), origin, order, false));
        if (order.symmetrical()) {
          all.add(new Wait(then.opposite(), first.opposite(), List.of(), origin, order, true));
        }
      }
    }
    return all;
  }

  private static List<Act> acts(List<String> ids, Operation action) {
    return ids.stream().map(id -> new Act(id, action)).toList();
  }

  private void link(Wait wait) {
    later.put(wait.first(), wait.then());
  }

  private static <T> boolean leads(ListMultimap<T, T> steps, T from, T to) {
    return ConstraintGraph.reach(List.of(from), at -> steps.get(at).stream()).contains(to);
  }

  /**
   * Returns the resources that stop after each one, if a demotion and its stop are one step.
   * Extended orders can then form a circle, and the one that would close it is left out.
   */
  ListMultimap<String, String> laterStops() {
    ListMultimap<String, String> stops = ArrayListMultimap.create();
    List<Wait> waits = Lists.newArrayList(Iterables.filter(edges, Wait.class));
    waits.removeIf(wait -> !wait.ends());
    waits.sort(Comparator.comparing(Wait::isExtended).thenComparing(one -> one.first().resource()));
    for (Wait wait : waits) {
      String first = wait.first().resource();
      String then = wait.then().resource();
      if (!wait.isExtended() || !leads(stops, then, first)) {
        stops.put(first, then);
      }
    }
    return stops;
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
    return definitions.containsKey(name) ? groups.unit(name) : groups.named(name);
  }
}
