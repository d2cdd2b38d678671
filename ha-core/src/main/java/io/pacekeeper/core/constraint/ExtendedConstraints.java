package io.pacekeeper.core.constraint;

import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.rule.Expression;
import io.pacekeeper.core.policy.rule.Rule;
import io.pacekeeper.core.policy.rule.RuleContext;
import io.pacekeeper.core.policy.rule.RuleTime;
import io.pacekeeper.core.policy.rule.Words;
import io.pacekeeper.core.policy.working.Discovery;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain ExtendedConstraint extended constraints} that are in force at one moment.
 *
 * @param waits the orders as pairs of resources, with the reverse of the symmetrical ones
 * @param colocations by the resource in whose definition they are as basic colocations
 */
public record ExtendedConstraints(
    List<HeldOrder> orders,
    List<Wait> waits,
    Map<String, List<DetailedColocation>> colocations,
    List<HeldLocation> locations) {
  /** No constraints. */
  public static final ExtendedConstraints NONE =
      new ExtendedConstraints(List.of(), List.of(), Map.of(), List.of());

  private static final RuleContext ANY_TIME =
      RuleContext.timeOnly(new RuleTime(0, ZoneOffset.UTC), seconds -> {});

  /** An order with the resource or group that acts second. */
  public record HeldOrder(String holder, ActionOrder order) {}

  /**
   * An action of one resource that comes after an action of another.
   *
   * @param alternatives lists of resources, of which one has to be done; empty if this one has to
   * @param needed whether the second action is impossible without the first
   * @param source the order that it follows from
   */
  public record Wait(
      String first,
      Operation firstAction,
      String then,
      Operation thenAction,
      List<List<String>> alternatives,
      boolean needed,
      ActionOrder source) {
    /** Returns the lists of resources of which one has to be done. */
    public List<List<String>> choices() {
      return alternatives.isEmpty() ? List.of(List.of(first)) : alternatives;
    }

    /** Returns whether the second action is impossible without these resources. */
    public boolean failsWithout(Predicate<String> lacking) {
      return needed && choices().stream().allMatch(all -> all.stream().anyMatch(lacking));
    }

    /** Returns whether the second resource stops if it loses what it needs. */
    public boolean binds() {
      return needed
          && source.kind() == OrderKind.MANDATORY
          && source.symmetrical()
          && thenAction == Operation.START;
    }

    public boolean serializes() {
      return source.kind() == OrderKind.SERIALIZE;
    }
  }

  /**
   * A location with the resources that it is for.
   *
   * @param settled its rule, with the dates evaluated
   */
  public record HeldLocation(String id, List<String> members, RuleLocation location, Rule settled) {
    private @Nullable Integer score(Map<String, String> attributes) {
      if (!ANY_TIME.withNode(attributes).holds(settled)) {
        return null;
      } else if (location.scoreAttribute() == null) {
        return location.score();
      }
      String value = attributes.get(location.scoreAttribute());
      return Words.isScore(value) ? Words.score(value) : null;
    }
  }

  /**
   * What a location means for one resource on one node.
   *
   * @param probed whether the node may probe the resource
   */
  public record Preference(
      String resource, LocationConstraint location, HeldLocation source, boolean probed) {
    /** Returns the cause in words. */
    public String describe() {
      boolean elsewhere = !probed && source.location().discovery() == Discovery.EXCLUSIVE;
      return "%s %s (%s)"
          .formatted(
              elsewhere ? "resource-discovery is exclusive to" : "rule",
              RuleText.format(source.location().rule()),
              source.id());
    }
  }

  public ExtendedConstraints {
    orders = List.copyOf(orders);
    waits = List.copyOf(waits);
    colocations = Map.copyOf(colocations);
    locations = List.copyOf(locations);
  }

  /** Returns what the locations mean for a node with these attributes. */
  public List<Preference> on(String node, Map<String, String> own) {
    Map<String, String> attributes = new HashMap<>(own);
    attributes.put(RuleText.NODE_NAME, node);
    attributes.put("#kind", "cluster");
    List<Preference> all = new ArrayList<>();
    Map<String, HeldLocation> exclusive = new TreeMap<>();
    Set<String> admitted = new HashSet<>();
    for (HeldLocation held : locations) {
      Integer score = held.score(attributes);
      Discovery discovery = held.location().discovery();
      if (discovery == Discovery.EXCLUSIVE) {
        held.members().forEach(id -> exclusive.putIfAbsent(id, held));
        admitted.addAll(score == null ? List.of() : held.members());
      }
      if (score != null) {
        // A ban of a group holds for each member; a preference must count only once. The others
        // get 0, which admits them to the node if the cluster is not symmetric.
        for (String id : held.members()) {
          boolean counts = score <= -Score.INFINITY || id.equals(held.members().get(0));
          LocationConstraint here =
              new LocationConstraint(node, null, counts ? score : 0, held.location().role());
          all.add(new Preference(id, here, held, discovery != Discovery.NEVER));
        }
      }
    }
    exclusive.keySet().removeAll(admitted);
    exclusive.forEach(
        (id, held) ->
            all.add(
                new Preference(id, LocationConstraint.onNode(node, -Score.INFINITY), held, false)));
    return all;
  }

  /** Returns whether the date alone bans a resource, or its promotion, from all possible nodes. */
  public boolean pauses(String resource, boolean promoted) {
    return locations.stream()
        .filter(held -> held.members().contains(resource) && holdsAnywhere(held.settled()))
        .map(HeldLocation::location)
        .anyMatch(
            one ->
                one.scoreAttribute() == null
                    && one.score() <= -Score.INFINITY
                    && (promoted || one.role() != Role.PROMOTED));
  }

  private static boolean holdsAnywhere(Expression settled) {
    return settled instanceof Rule rule
        && (rule.any()
            ? rule.expressions().stream().anyMatch(ExtendedConstraints::holdsAnywhere)
            : rule.expressions().stream().allMatch(ExtendedConstraints::holdsAnywhere));
  }

  /** Returns all colocations of a resource, each with its further options. */
  public List<DetailedColocation> colocationsOf(ResourceDefinition resource) {
    if (resource.constraints().colocations().isEmpty()) {
      return List.of();
    }
    List<DetailedColocation> left =
        new ArrayList<>(colocations.getOrDefault(resource.id(), List.of()));
    List<DetailedColocation> all = new ArrayList<>();
    for (ColocationConstraint basic : resource.constraints().colocations()) {
      boolean detailed = !left.isEmpty() && left.get(0).basic().equals(basic);
      all.add(detailed ? left.remove(0) : new DetailedColocation(basic));
    }
    return all;
  }

  /** Returns the resources that take part in an order. */
  public Set<String> ordered() {
    Set<String> ids = new HashSet<>();
    waits.forEach(wait -> Collections.addAll(ids, wait.first(), wait.then()));
    return ids;
  }
}
