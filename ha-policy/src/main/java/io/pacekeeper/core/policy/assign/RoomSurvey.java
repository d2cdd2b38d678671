package io.pacekeeper.core.policy.assign;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/** What the nodes have left at one point of an assignment, if what runs stays where it is. */
final class RoomSurvey {
  /** What it takes to put a resource on a node, the cheapest first. */
  enum Cost {
    NOTHING,
    A_SLOW_STOP,
    MOVES_OF_SHARDS,
    MOVES_OF_SERVICES
  }

  /** Shards that are still to be assigned, and the nodes that they can use. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Shards(WorkingClone whole, int[] each, List<WorkingNode> nodes) {}

  private final List<Shards> shards;
  private final Capacity besideServices;
  private final Capacity besideAll;
  private final Capacity now;

  /** The nodes with shards that cannot be moved. */
  private final Set<WorkingNode> frozen = new HashSet<>();

  RoomSurvey(Capacity capacity, List<Shards> shards) {
    this.shards = shards;
    this.besideServices = capacity.copy();
    this.besideAll = capacity.copy();
    this.now = capacity.copy();
  }

  void addService(WorkingNode node, int[] needed) {
    besideServices.add(node.index(), needed, -1);
    besideAll.add(node.index(), needed, -1);
    now.add(node.index(), needed, -1);
  }

  void addShard(WorkingNode node, WorkingPrimitive shard) {
    besideAll.consume(node.index(), shard);
    now.consume(node.index(), shard);
    if (!shard.managed()) {
      frozen.add(node);
    }
  }

  void addSlowStop(WorkingNode node, WorkingPrimitive primitive) {
    now.consume(node.index(), primitive);
  }

  Cost cost(WorkingResource resource, WorkingNode node, int[] needed) {
    if (resource.runningOn().contains(node) || now.fits(node.index(), needed)) {
      return Cost.NOTHING;
    }
    if (besideAll.fits(node.index(), needed)) {
      return Cost.A_SLOW_STOP;
    }
    return besideServices.fits(node.index(), needed)
        ? Cost.MOVES_OF_SHARDS
        : Cost.MOVES_OF_SERVICES;
  }

  /** Returns those of some nodes that a resource should choose from. */
  List<WorkingNode> suitable(
      WorkingResource resource,
      ToIntFunction<WorkingNode> scores,
      List<WorkingNode> usable,
      int[] needed) {
    List<WorkingNode> possible =
        usable.stream().filter(node -> isPossible(resource, node, needed)).toList();
    return possible.stream()
        .filter(node ->
            cost(resource, node, needed) == Cost.NOTHING
                || possible.stream()
                    .noneMatch(one -> isBetter(resource, scores, one, node, needed)))
        .toList();
  }

  private boolean isBetter(
      WorkingResource resource,
      ToIntFunction<WorkingNode> scores,
      WorkingNode one,
      WorkingNode other,
      int[] needed) {
    Cost cost = cost(resource, one, needed);
    Cost otherCost = cost(resource, other, needed);
    int otherScore = scores.applyAsInt(other);
    if (scores.applyAsInt(one) < otherScore) {
      return cost == Cost.NOTHING && otherCost == Cost.A_SLOW_STOP && otherScore < Score.INFINITY;
    }
    return cost == otherCost
        ? missingShare(one, needed) < missingShare(other, needed)
        : cost.compareTo(otherCost) < 0;
  }

  private double missingShare(WorkingNode node, int[] needed) {
    return besideAll.missingShare(node.index(), needed);
  }

  /** Shards of a higher priority lose nothing, and those of the same move only if all have room. */
  boolean isPossible(WorkingResource resource, WorkingNode node, int[] needed) {
    boolean displaces = cost(resource, node, needed).compareTo(Cost.A_SLOW_STOP) > 0;
    List<Shards> spared =
        shards.stream()
            .filter(
                one -> one.whole().priority() >= resource.top().priority() + (displaces ? 0 : 1))
            .toList();
    if (displaces && frozen.contains(node)) {
      return false;
    }
    if (spared.isEmpty()) {
      return true;
    }
    Capacity after = besideServices.copy();
    after.add(node.index(), needed, -1);
    return leftOver(spared, after) <= leftOver(spared, besideServices.copy());
  }

  /** Packs shards into a capacity, and returns how many find no room. */
  private static int leftOver(List<Shards> all, Capacity capacity) {
    int sum = 0;
    for (Shards one : all) {
      int left = one.whole().cloneMax();
      for (WorkingNode node : one.nodes()) {
        int there =
            Math.min(
                Math.min(left, one.whole().cloneNodeMax()),
                capacity.times(node.index(), one.each()));
        capacity.add(node.index(), one.each(), -there);
        left -= there;
      }
      sum += left;
    }
    return sum;
  }

  String shortage(WorkingNode node, int[] needed) {
    return now.shortage(node.index(), needed);
  }
}
