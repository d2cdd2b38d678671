package io.pacekeeper.core.policy.assign;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.assign.RoomSurvey.Shards;
import io.pacekeeper.core.policy.constraint.ColocationLists;
import io.pacekeeper.core.policy.model.PacemakerMistake;
import io.pacekeeper.core.policy.working.AllowedNodes;
import io.pacekeeper.core.policy.working.Colocation;
import io.pacekeeper.core.policy.working.Reason;
import io.pacekeeper.core.policy.working.Reasons;
import io.pacekeeper.core.policy.working.ResourceFlag;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingGroup;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Divides the capacity of nodes between services and shards. It also adds two rules that Pacemaker
 * lacks: a resource that is slow to stop still occupies its node, and a service does not push
 * others off a node if it fits elsewhere.
 *
 * <p>Shards fit almost anywhere, so they are normally placed last, and move aside for a service
 * that fits nowhere else. A priority or colocation can cause shards to be placed before some
 * services. This class then first reserves the capacity that those services need.
 *
 * <p>See {@code docs/design/shards.md#sharing-a-node-with-services}.
 */
final class SharedRoom {
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Aside(WorkingNode node, int[] needed) {}

  private final WorkingSet working;
  private final Capacity capacity;
  private final ColocationLists lists;

  /** The primitives that take capacity; empty if there is nothing to do. */
  private final List<WorkingPrimitive> takers = new ArrayList<>();

  private final List<Aside> aside = new ArrayList<>();

  /** What slow stops and the retries of clones hold on each node while shards are assigned. */
  private final Map<WorkingNode, int[]> held = new HashMap<>();

  /** What its followers have added to the scores of a primitive, by node. */
  private final Map<WorkingPrimitive, int[]> wishes = new HashMap<>();

  SharedRoom(WorkingSet working, Capacity capacity, ColocationLists lists) {
    this.working = working;
    this.capacity = capacity;
    this.lists = lists;
    if (capacity.anythingNeeded()) {
      for (WorkingResource resource : working.everyResource()) {
        if (resource instanceof WorkingPrimitive primitive && !primitive.utilization().isEmpty()) {
          takers.add(primitive);
        }
      }
    }
    // Only these have a resource choose before one that runs.
    boolean displaces =
        !working.makes(PacemakerMistake.NEEDLESS_DISPLACEMENT)
            && (takers.stream().mapToInt(one -> one.top().priority()).distinct().count() > 1
                || working.colocations().stream().anyMatch(one -> !one.mandatory()));
    if (!displaces
        && takers.stream()
            .noneMatch(one ->
                isShard(one)
                    || (one.has(ResourceFlag.SLOW_TO_STOP) && one.has(ResourceFlag.FAILED)))) {
      takers.clear();
    }
  }

  static boolean isShard(WorkingResource resource) {
    return resource.top() instanceof WorkingClone clone && clone.sharded();
  }

  /** Merges the wish of a follower. That displaces nothing, or the primitive would chase it. */
  void asWish(WorkingPrimitive primitive, Runnable merge) {
    if (takers.isEmpty() || working.makes(PacemakerMistake.NEEDLESS_DISPLACEMENT)) {
      merge.run();
      return;
    }
    AllowedNodes before = primitive.allowed().copy();
    merge.run();
    int[] added = wishes.computeIfAbsent(primitive, any -> new int[working.nodes().size()]);
    for (WorkingNode node : usable(primitive)) {
      added[node.index()] += primitive.allowed().score(node.index()) - before.score(node.index());
    }
  }

  private int ownScore(WorkingResource resource, WorkingNode node) {
    int score = resource.allowed().score(node.index());
    int[] added = wishes.get(resource);
    return added == null || score >= Score.INFINITY ? score : score - added[node.index()];
  }

  /**
   * Rules out the nodes on which a service would needlessly displace others or wait for them.
   *
   * @param along what the requirement is for
   */
  void narrow(WorkingPrimitive primitive, int[] needed, Set<WorkingResource> along) {
    if (takers.isEmpty() || isShard(primitive)) {
      return;
    }
    List<WorkingNode> usable = usable(primitive);
    WorkingNode home = home(primitive);
    AllowedNodes scores = primitive.allowed();
    if (home != null
        && usable.stream()
            .allMatch(
                node -> node == home || scores.score(node.index()) < scores.score(home.index()))) {
      return;
    }
    RoomSurvey survey = survey(one -> !along.contains(one));
    List<WorkingNode> suitable =
        survey.suitable(primitive, node -> ownScore(primitive, node), usable, needed);
    if (suitable.isEmpty() && along.stream().anyMatch(SharedRoom::isShard)) {
      return; // The shards cannot run without it.
    }
    Reasons reasons = working.reasons();
    for (WorkingNode node : usable) {
      if (!suitable.contains(node)) {
        scores.put(node.index(), -Score.INFINITY);
        if (reasons != null) {
          reasons.add(
              primitive,
              node.index(),
              Reason.Kind.CAPACITY,
              survey.shortage(node, needed),
              -Score.INFINITY);
        }
      }
    }
  }

  /** Keeps from these shards the room of what is assigned after them, until {@link #giveBack}. */
  void setAside(WorkingClone clone) {
    if (takers.isEmpty()) {
      return;
    }
    Predicate<WorkingPrimitive> yields = one -> one.top().priority() < clone.priority();
    RoomSurvey survey = survey(yields.negate());
    Set<WorkingResource> homeless = new LinkedHashSet<>();
    for (WorkingPrimitive one : takers) {
      WorkingNode home = home(one);
      WorkingNode left = slowlyLeft(one);
      if (left != null) {
        capacity.addNeeds(held.computeIfAbsent(left, any -> capacity.nothing()), one);
      }
      if (home == null) {
        if (!isShard(one) && isWanted(one) && one.managed()) {
          homeless.add(one);
        }
      } else if (!yields.test(one)) {
        if (one.top() != clone) {
          take(home, capacity.needs(one));
        }
      } else if (survey.isPossible(one, home, capacity.needs(one))) {
        survey.addService(home, capacity.needs(one));
        take(home, capacity.needs(one));
      }
    }
    setAsideFor(homeless, survey);
    working.resources().forEach(this::holdForRetries);
  }

  /** The instance of a clone can only be tried again on its own node. */
  private void holdForRetries(WorkingResource resource) {
    if (resource instanceof WorkingClone clone && !clone.sharded()) {
      for (WorkingNode node : clone.refusing()) {
        takers.stream()
            .filter(one -> one.top() == clone)
            .collect(Collectors.groupingBy(one -> one.definition().id()))
            .values()
            .stream()
            .filter(instances -> instances.stream().noneMatch(one -> one.assigned() == node))
            .forEach(instances ->
                capacity.addNeeds(
                    held.computeIfAbsent(node, any -> capacity.nothing()), instances.get(0)));
      }
    }
  }

  private void setAsideFor(Set<WorkingResource> homeless, RoomSurvey survey) {
    Map<WorkingResource, Set<WorkingNode>> taken = new HashMap<>();
    byUnit(homeless.stream())
        .forEach((unit, needed) -> {
          WorkingResource lead = unit.children().isEmpty() ? unit : unit.children().get(0);
          Set<WorkingNode> full =
              taken.computeIfAbsent(
                  unit.top(),
                  top -> new HashSet<>(top instanceof WorkingClone ? top.runningOn() : List.of()));
          WorkingNode fixed = lead.assigned() != null ? lead.assigned() : home(lead);
          List<WorkingNode> usable =
              usable(lead).stream()
                  .filter(node ->
                      (fixed == null ? !full.contains(node) : node == fixed)
                          && survey.cost(lead, node, needed) != RoomSurvey.Cost.MOVES_OF_SERVICES)
                  .toList();
          survey.suitable(lead, node -> lead.allowed().score(node.index()), usable, needed).stream()
              .max(Comparator.comparingInt(node -> lead.allowed().score(node.index())))
              .ifPresent(node -> {
                full.add(node);
                survey.addService(node, needed);
                take(node, needed);
              });
        });
  }

  /** Keeps from balance the room of services that are down for now, as between two attempts. */
  void setAsideForStopped() {
    byUnit(
            takers.stream()
                .filter(one ->
                    !(one.top() instanceof WorkingClone)
                        && one.assigned() == null
                        && (!isWanted(one) || usable(one).isEmpty())))
        .values()
        .forEach(needed ->
            working.nodes().stream()
                .filter(node -> node.available() && capacity.fits(node.index(), needed))
                .min((one, other) -> capacity.compare(one.index(), other.index()))
                .ifPresent(node -> take(node, needed)));
  }

  /** Sums up the needs of primitives by their groups. */
  private Map<WorkingResource, int[]> byUnit(Stream<? extends WorkingResource> primitives) {
    Map<WorkingResource, int[]> units = new LinkedHashMap<>();
    primitives.forEach(one ->
        capacity.addNeeds(
            units.computeIfAbsent(
                one.parent() instanceof WorkingGroup group ? group : one,
                any -> capacity.nothing()),
            (WorkingPrimitive) one));
    return units;
  }

  private void take(WorkingNode node, int[] needed) {
    capacity.add(node.index(), needed, -1);
    aside.add(new Aside(node, needed));
  }

  void giveBack() {
    aside.forEach(one -> capacity.add(one.node().index(), one.needed(), 1));
    aside.clear();
    held.clear();
  }

  /** Returns whether a shard would need room on a node that is held. */
  boolean isHeld(WorkingNode node, WorkingResource shard) {
    int[] slow = held.get(node);
    if (slow == null || shard.runningOn().contains(node)) {
      return false;
    }
    capacity.add(node.index(), slow, -1);
    boolean fits = capacity.fits(node.index(), capacity.needs(shard));
    capacity.add(node.index(), slow, 1);
    return !fits;
  }

  private RoomSurvey survey(Predicate<WorkingPrimitive> counted) {
    List<Shards> shards = new ArrayList<>();
    for (WorkingResource resource : working.resources()) {
      if (resource instanceof WorkingClone clone && clone.sharded() && isWanted(clone)) {
        shards.add(
            new Shards(
                clone,
                capacity.needs(clone.children().get(0)),
                usable(clone).stream().filter(node -> meetsColocations(clone, node)).toList()));
      }
    }
    RoomSurvey survey = new RoomSurvey(capacity, shards);
    for (WorkingPrimitive one : takers) {
      WorkingNode home = counted.test(one) ? home(one) : null;
      WorkingNode left = slowlyLeft(one);
      if (left != null) {
        survey.addSlowStop(left, one);
      } else if (home != null && isShard(one)) {
        survey.addShard(home, one);
      } else if (home != null) {
        survey.addService(home, capacity.needs(one));
      }
    }
    return survey;
  }

  private boolean meetsColocations(WorkingClone clone, WorkingNode node) {
    return lists.thisWith(clone).stream()
        .filter(Colocation::mandatory)
        .allMatch(one -> one.primary().runningOn().contains(node) == (one.score() > 0));
  }

  /** Returns the node on which a primitive runs and may stay, unless it is assigned. */
  private static @Nullable WorkingNode home(WorkingResource one) {
    WorkingNode node = Places.current(one);
    if (node == null || !one.has(ResourceFlag.PROVISIONAL)) {
      return null;
    }
    boolean leaves =
        !isWanted(one) || !isUsable(one, node) || (isShard(one) && one.has(ResourceFlag.FAILED));
    return one.managed() && leaves ? null : node;
  }

  private static @Nullable WorkingNode slowlyLeft(WorkingPrimitive one) {
    WorkingNode node = one.has(ResourceFlag.SLOW_TO_STOP) ? Places.current(one) : null;
    return node == null || node == one.assigned() || node == home(one) ? null : node;
  }

  private static boolean isWanted(WorkingResource one) {
    return one.has(ResourceFlag.PROVISIONAL) && one.nextRole() != Role.STOPPED;
  }

  private List<WorkingNode> usable(WorkingResource one) {
    return working.nodes().stream().filter(node -> isUsable(one, node)).toList();
  }

  private static boolean isUsable(WorkingResource one, WorkingNode node) {
    return node.available() && one.allowed().score(node.index()) >= 0;
  }
}
