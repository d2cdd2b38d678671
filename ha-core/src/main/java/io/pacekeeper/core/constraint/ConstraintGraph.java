package io.pacekeeper.core.constraint;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.ResourceConstraints;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.constraint.Edge.Origin;
import io.pacekeeper.core.constraint.Edge.Wait;
import io.pacekeeper.core.document.Problem;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The groups and constraints that are in force, as {@linkplain Edge edges} between resources.
 * Immutable. The scheduler, its explanations, the status and the nodes all use this graph, so that
 * they agree on which resource needs which.
 *
 * <p>A name in a constraint refers to the resource of that name, or, if there is no such resource,
 * to the members of the group of that name. The name of a member of a cloned group stands for the
 * whole group. An ignored constraint produces a warning instead of an edge. Constraints from code
 * and from administrators are treated alike.
 *
 * <p>See {@code docs/design/scheduler.md#one-constraint-graph}.
 */
public final class ConstraintGraph {
  private final ConstraintAssembly parts;
  private final ListMultimap<String, Edge> into;
  private final ListMultimap<String, Edge> outOf;
  private final ListMultimap<Act, Wait> waits = ArrayListMultimap.create();
  private final ListMultimap<String, Wait> turns = ArrayListMultimap.create();
  private final ListMultimap<String, String> laterStops;

  private ConstraintGraph(ConstraintAssembly parts) {
    this.parts = parts;
    this.into = Multimaps.index(parts.edges, edge -> edge.then().resource());
    this.outOf = Multimaps.index(parts.edges, edge -> edge.first().resource());
    this.laterStops = parts.laterStops();
    // Each step of each instance asks for these, however many resources follow it.
    for (Wait wait : Iterables.filter(parts.edges, Wait.class)) {
      waits.put(wait.then(), wait);
      if (wait.serializes()) {
        turns.put(wait.first().resource(), wait);
        turns.put(wait.then().resource(), wait);
      }
    }
  }

  /** Returns the graph of definitions alone, which are given by id. */
  public static ConstraintGraph of(Map<String, ResourceDefinition> definitions) {
    return of(definitions, Map.of(), Map.of(), Instant.EPOCH);
  }

  /**
   * Returns the same with the extended constraints among the overrides of a configuration.
   *
   * @param inCode those constraints of each definition that code declares; by default all
   */
  public static ConstraintGraph of(
      Map<String, ResourceDefinition> definitions,
      Map<String, ResourceConstraints> inCode,
      Map<String, ? extends Map<String, String>> overrides,
      Instant now) {
    return new ConstraintGraph(new ConstraintAssembly(definitions, inCode, overrides, now));
  }

  /** Returns the graph of other definitions, with the same extended constraints. */
  public ConstraintGraph over(Map<String, ResourceDefinition> definitions) {
    return shapes(definitions).equals(shapes(parts.definitions))
        ? this
        : of(definitions, parts.inCode, parts.overrides, parts.now);
  }

  private static Map<String, List<?>> shapes(Map<String, ResourceDefinition> definitions) {
    return Maps.transformValues(
        definitions, one -> Arrays.asList(one.group(), one.cloning(), one.constraints()));
  }

  /** Returns the names in the constraints of a definition, which need not be in force. */
  public static List<String> namedBy(ResourceDefinition one) {
    List<String> names = new ArrayList<>();
    one.constraints().orders().forEach(order -> names.add(order.first()));
    one.constraints().colocations().forEach(colocation -> names.add(colocation.with()));
    return names;
  }

  /** Returns the beginnings, and all that steps lead to from there, the nearest first. */
  public static <T> Set<T> reach(Collection<T> beginnings, Function<T, Stream<T>> step) {
    Set<T> found = new LinkedHashSet<>(beginnings);
    Deque<T> open = new ArrayDeque<>(found);
    while (!open.isEmpty()) {
      step.apply(open.remove()).filter(found::add).forEach(open::add);
    }
    return found;
  }

  public Groups groups() {
    return parts.groups;
  }

  public RuleLocations locations() {
    return parts.rules;
  }

  /** Returns what was left out and why, a sentence each. */
  public List<Problem> warnings() {
    return List.copyOf(parts.warnings);
  }

  /** Returns why each constraint of an administrator is ignored that cannot hold, by its id. */
  public Map<String, String> ignored() {
    return Collections.unmodifiableMap(parts.ignored);
  }

  /** Returns when a date is reached, so that the graph has to be built again; null for never. */
  public @Nullable Instant nextChange() {
    return parts.dates.nextChange();
  }

  /** Returns the orders in the definition of a resource, without those that are ignored. */
  public List<OrderConstraint> ordersOf(String id) {
    return List.copyOf(parts.orders.get(id));
  }

  /** Returns the same of its colocations, each with its further options. */
  public List<DetailedColocation> colocationsOf(String id) {
    return List.copyOf(parts.colocations.get(id));
  }

  /** Returns the orders that no definition can hold. */
  public List<HeldOrder> extendedOrders() {
    return List.copyOf(parts.extendedOrders);
  }

  /** Returns the node attributes by which resources are colocated. */
  public Set<String> colocationAttributes() {
    return Set.copyOf(parts.attributes);
  }

  /** Returns whether a resource has any edge. */
  public boolean isTied(String id) {
    return into.containsKey(id) || outOf.containsKey(id);
  }

  /** Returns the edges of a type at which a resource is at either end. */
  public <E extends Edge> Stream<E> ties(String id, Class<E> type) {
    return Stream.concat(only(type, into.get(id)), followers(id, type));
  }

  /** Returns the edges of a type to those that follow a resource. */
  public <E extends Edge> Stream<E> followers(String id, Class<E> type) {
    return only(type, outOf.get(id));
  }

  /**
   * Returns the other resources on whose primary's node a resource must run or be promoted, also
   * through further resources and through its group.
   */
  public Stream<String> primariesBeside(String id) {
    return reach(
            List.of(Act.reaching(id, false), Act.reaching(id, true)),
            role ->
                into.get(role.resource()).stream()
                    .filter(edge -> edge.keepsTogether() && edge.then().equals(role))
                    .map(Edge::first))
        .stream()
        .filter(role -> role.promotes() && !groups().around(id).contains(role.resource()))
        .map(Act::resource);
  }

  /** Returns a resource, and all that has to run on its node for it to start or be promoted. */
  public Set<String> neededOnItsNode(String id) {
    return reach(
        List.of(id),
        one ->
            into.get(one).stream()
                .filter(edge -> edge.keepsTogether() || (edge.binds() && isInterleaved(edge)))
                .map(edge -> edge.first().resource()));
  }

  private boolean isInterleaved(Edge edge) {
    ResourceDefinition first = parts.definitions.get(edge.first().resource());
    ResourceDefinition then = parts.definitions.get(edge.then().resource());
    ClonePolicy cloning = then == null ? null : then.cloning();
    return cloning != null && cloning.interleave() && first != null && first.cloning() != null;
  }

  /** Returns a resource, and all that has to run together with it, directly or through others. */
  public Set<String> neighbourhood(String id) {
    return reach(
        List.of(id),
        one -> ties(one, Edge.class).filter(Edge::keepsTogether).map(edge -> edge.other(one)));
  }

  /** Returns the resources with which a resource's neighbourhood should not share a node. */
  public Stream<String> apartFrom(String id) {
    return neighbourhood(id).stream()
        .flatMap(one ->
            ties(one, Edge.Colocation.class)
                .filter(edge -> !edge.attracts())
                .map(edge -> edge.other(one)))
        .distinct();
  }

  /** Returns a function that asks a question about a resource's neighbourhood, once for each. */
  public <T> Function<String, T> perNeighbourhood(Function<Set<String>, T> question) {
    Map<String, T> answers = new HashMap<>();
    return id -> {
      T known = answers.get(id);
      if (known != null) {
        return known;
      }
      Set<String> all = neighbourhood(id);
      T answer = question.apply(all);
      all.forEach(one -> answers.put(one, answer));
      return answer;
    };
  }

  /** Returns what an action comes after. */
  public Stream<Wait> waitsOf(Act act) {
    return waits.get(act).stream();
  }

  /** Returns the orders of the kind serialize at which a resource is at either end. */
  public Stream<Wait> turnsOf(String id) {
    return turns.get(id).stream();
  }

  /** Returns what an action needs to be done directly before it: one of each list. */
  public Stream<List<Act>> needs(Act act) {
    // The last member of a group needs all the others.
    return waitsOf(act)
        .filter(Wait::needed)
        .map(wait -> Lists.transform(wait.choices(), Iterables::getLast));
  }

  /** Returns whether any resource needs an action of another one, to begin or to end. */
  public boolean hasNeeds() {
    return only(Wait.class, parts.edges)
        .anyMatch(wait -> wait.needed() || (wait.isMandatory() && wait.ends()));
  }

  /**
   * Returns these roles, and all that end with them.
   *
   * @param stays whether a resource keeps its role all the same, because it is left alone
   */
  public Set<Act> stopsWith(Collection<Act> roles, Predicate<String> stays) {
    Set<Act> ended = new HashSet<>();
    return reach(
        roles,
        role -> {
          String id = role.resource();
          List<Act> next = new ArrayList<>(List.of(Act.reaching(id, true)));
          if (!stays.test(id)) {
            ended.add(role);
            followers(id, Edge.class)
                .filter(edge -> edge.binds() && edge.failsWithout(ended::contains))
                .forEach(edge -> next.add(edge.then()));
            if (!role.promotes()) {
              groups().after(id).forEach(later -> next.add(Act.reaching(later, false)));
            }
          }
          return next.stream();
        });
  }

  /** Returns the starts and promotions that restart one of these, directly or through others. */
  public Set<Act> restarting(Collection<String> ids) {
    return beyond(
        ids,
        id ->
            waitsOf(Act.reaching(id, false))
                .filter(wait -> wait.binds() && wait.alternatives().isEmpty())
                .map(Wait::first));
  }

  /** Returns the stops and demotions that must wait for these, directly or through others. */
  public Set<Act> endingAfter(Collection<String> ids) {
    return beyond(
        ids,
        id ->
            followers(id, Wait.class)
                .filter(wait -> wait.isMandatory() && wait.ends())
                .map(Wait::then));
  }

  private static Set<Act> beyond(Collection<String> ids, Function<String, Stream<Act>> step) {
    return reach(ids.stream().flatMap(step).toList(), act -> step.apply(act.resource()));
  }

  /** Returns what may have to stop or move at once when a resource does. */
  public Stream<String> affectedBy(String id) {
    return ties(id, Edge.class)
        .filter(edge ->
            !(edge instanceof Wait wait)
                || wait.origin() == Origin.GROUP
                || (wait.first().resource().equals(id) && !(wait.ends() && wait.reverse())))
        .map(edge -> edge.other(id));
  }

  /** Returns what a node that stops resources by itself, each as a whole, stops after these. */
  public Set<String> stoppedAfter(Collection<String> ids) {
    // A member needs the earlier ones, and so it needs what they need, even if they do not run.
    Set<String> waiting = new HashSet<>();
    for (String id :
        reach(
            ids,
            one ->
                waitsOf(Act.reaching(one, false))
                    .filter(wait -> wait.origin() == Origin.GROUP)
                    .map(wait -> wait.other(one)))) {
      waiting.addAll(laterStops.get(id));
    }
    return waiting;
  }

  /** Returns these resources, and all that are stopped after them, directly or through others. */
  public Set<String> keptWith(Collection<String> ids) {
    return reach(ids, id -> laterStops.get(id).stream());
  }

  /** Numbers the resources so that each has a higher rank than all that are stopped before it. */
  public Map<String, Integer> stopRanks() {
    Map<String, Integer> ranks = new HashMap<>();
    Set<String> left = parts.definitions.keySet();
    while (!left.isEmpty()) {
      left.forEach(id -> ranks.merge(id, 0, (rank, first) -> rank + 1));
      Set<String> waiting = stoppedAfter(left);
      // Resources that wait for each other share the last rank.
      left = waiting.size() == left.size() ? Set.of() : waiting;
    }
    return ranks;
  }

  private static <E> Stream<E> only(Class<E> type, List<Edge> edges) {
    return edges.stream().filter(type::isInstance).map(type::cast);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ConstraintGraph it
        && parts.edges.equals(it.parts.edges)
        && locations().equals(it.locations());
  }

  @Override
  public int hashCode() {
    return parts.edges.hashCode();
  }
}
