package io.pacekeeper.core.scheduler.engine;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.policy.working.Discovery;
import io.pacekeeper.core.policy.working.Location;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingGroup;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Hindsight.Vacancy;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.NodeFailures;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Passes the facts about shards to the policy engine: which clones are sharded, how many shards may
 * move, and what administrators have requested for single shards. The engine's input cannot express
 * these facts, so this class sets them in the engine's working set.
 *
 * <p>The engine balances shards: it moves them to even out their number on each node. Balancing
 * pauses while a shard cannot start, because any shard that is moved would probably fail to start
 * too. Clones that have numbered instances but are not sharded are never balanced, so that an
 * upgrade of Pacekeeper does not move their instances.
 */
public record EngineShards(DecisionIndex decisionIndex, ReportedResources reported) {
  /**
   * The most steps in which a service's shards are balanced. Each step moves at most a tenth of the
   * shards, rounded up. A low {@code batch-limit} can make the steps smaller and more numerous.
   */
  private static final int ROUNDS = 10;

  /**
   * Marks the shards.
   *
   * @param origins receives the location constraint behind each of the engine's constraints
   */
  void applyTo(WorkingSet working, Instant now, @Nullable Map<String, LocationConstraint> origins) {
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      if (decisionIndex.resources.get(r).isSharded()
          && working.resourceById(decisionIndex.engineTop(r)) instanceof WorkingClone clone) {
        if (!clone.sharded()) {
          mark(working, clone, r, now);
        }
        for (WorkingNode node : working.nodes()) {
          if (refuses(decisionIndex.nodes.get(decisionIndex.node(node.name())), r)) {
            clone.refusing().add(node);
          }
        }
        reported.of(r).failures().stream()
            .filter(NodeFailures::stops)
            .forEach(failures -> stop(working, failures.name()));
      }
    }
    for (Vacancy vacancy : reported.pins().hindsight().vacancies()) {
      WorkingResource clone =
          Objects.requireNonNull(working.resourceById(decisionIndex.engineTop(vacancy.shards())));
      LocationConstraint ban =
          LocationConstraint.onNode(decisionIndex.nodeName(vacancy.node()), -Score.INFINITY);
      working.locations().add(location(working, vacancy.id(), clone, ban));
    }
    decisionIndex.shards.stopped().forEach(name -> stop(working, name));
    for (ResourceLocation constraint : decisionIndex.shards.locations()) {
      WorkingPrimitive shard = shard(working, constraint.resource());
      if (shard != null) {
        String id = "shard-" + working.locations().size();
        working.locations().add(location(working, id, instance(shard), constraint.location()));
        if (origins != null) {
          origins.put(id, constraint.location());
        }
      }
    }
  }

  /** Returns until when no shard of a resource moves for balance, or null if some may now. */
  public @Nullable String pausedUntil(int r, Instant now) {
    for (NodeState node : decisionIndex.nodes) {
      if (node.membership() == Membership.UNCLEAN || node.membership() == Membership.PENDING) {
        return node.name() + " is online or fenced";
      }
      if (node.membership() == Membership.ONLINE && node.leaving()) {
        return node.name() + " has left";
      }
    }
    if (reported.pins().hindsight().awaited().contains(r)) {
      return "what waits for the shards has started";
    }
    if (reported.pins().reasons().containsKey(decisionIndex.resources.get(r).id())) {
      return "a shard that moves can start again at once";
    }
    String failed = failedShard(r);
    if (failed != null) {
      return failed + " runs again";
    }
    Instant from = decisionIndex.shards.delayedUntil(decisionIndex.resources.get(r).id(), now);
    if (from != null) {
      return from.truncatedTo(ChronoUnit.SECONDS) + ", because a deployment may be under way";
    }
    return decisionIndex.lackOfMembers == null ? null : "min-members nodes are online";
  }

  /** Returns a shard that has failed to start and runs nowhere. A moved shard would fail, too. */
  private @Nullable String failedShard(int r) {
    for (int member : Objects.requireNonNullElse(decisionIndex.groupOf(r), List.of(r))) {
      String id = decisionIndex.resources.get(member).id();
      for (NodeState node : decisionIndex.nodes) {
        for (Map.Entry<String, ResourceState> one : node.resources().tailMap(id).entrySet()) {
          String name = one.getKey();
          if (!name.startsWith(id)) {
            break;
          }
          if ((one.getValue().retry() != null || FailedStarts.isLifted(one.getValue()))
              && InstanceName.isOf(name, id)
              && reported.places(member, name).stream()
                  .noneMatch(place -> place.phase() == Phase.STARTED)) {
            return name;
          }
        }
      }
    }
    return null;
  }

  private void mark(WorkingSet working, WorkingClone clone, int r, Instant now) {
    if (pausedUntil(r, now) != null) {
      clone.shard(List.of(), 0);
      return;
    }
    Map<WorkingResource, Long> tokens = new LinkedHashMap<>();
    Set<WorkingResource> fixed = new HashSet<>();
    Set<WorkingResource> starting = new HashSet<>();
    for (int member : Objects.requireNonNullElse(decisionIndex.groupOf(r), List.of(r))) {
      for (Place place : reported.of(member).active()) {
        WorkingResource part = Objects.requireNonNull(working.resourceById(place.name()));
        long token = decisionIndex.nodes.get(place.node()).resource(place.name()).token();
        // A start that is only simulated has no token, and is the newest.
        tokens.putIfAbsent(instance(part), token == 0 ? Long.MAX_VALUE : token);
        if (place.phase() != Phase.STARTED || !part.managed()) {
          fixed.add(instance(part));
        }
        if (place.isStarting()) {
          starting.add(instance(part));
        }
      }
    }
    // The oldest go first, so that a shard stays where an administrator has just put it.
    List<WorkingResource> movable =
        tokens.entrySet().stream()
            .filter(one -> !fixed.contains(one.getKey()))
            .sorted(
                Map.Entry.<WorkingResource, Long>comparingByValue()
                    .thenComparing(one -> one.getKey().id()))
            .map(Map.Entry::getKey)
            .toList();
    clone.shard(movable, (clone.cloneMax() + ROUNDS - 1) / ROUNDS - starting.size());
  }

  /**
   * Returns whether two or more shards that work elsewhere have failed on a node since its last
   * successful start. A failure after a start counts even if a later start has succeeded.
   */
  private boolean refuses(NodeState node, int r) {
    if (reported.of(r).failures().size() < 2) {
      return false;
    }
    long lastSuccess =
        node.instances(decisionIndex.resources.get(r).id())
            .filter(state -> state.phase() == Phase.STARTED)
            .mapToLong(ResourceState::token)
            .max()
            .orElse(0);
    return reported.of(r).failures().stream()
            .filter(one ->
                one.node() == decisionIndex.node(node.name()) && one.failcount() >= Score.INFINITY)
            .filter(one -> node.resource(one.name()).token() > lastSuccess || cameAfterStart(one))
            .filter(one -> reported.places(r, one.name()).stream().anyMatch(this::works))
            .count()
        >= 2;
  }

  private static boolean cameAfterStart(NodeFailures failures) {
    Failure last = failures.failure();
    return last != null && last.retry() != null && last.operation() != Operation.START;
  }

  private boolean works(Place place) {
    return place.phase() == Phase.STARTED
        && !decisionIndex.nodes.get(place.node()).resource(place.name()).unproven();
  }

  private static void stop(WorkingSet working, String name) {
    WorkingPrimitive shard = shard(working, name);
    if (shard != null) {
      shard.setNextRole(Role.STOPPED);
    }
  }

  private Location location(
      WorkingSet working, String id, WorkingResource instance, LocationConstraint constraint) {
    BitSet matching = decisionIndex.matching(constraint);
    int[] nodes =
        working.nodes().stream()
            .filter(node -> matching.get(decisionIndex.node(node.name())))
            .mapToInt(WorkingNode::index)
            .toArray();
    int[] scores = new int[nodes.length];
    Arrays.fill(scores, constraint.score());
    return new Location(id, instance, Role.UNKNOWN, Discovery.ALWAYS, nodes, scores);
  }

  /** Returns null for a name left over from another release. */
  private static @Nullable WorkingPrimitive shard(WorkingSet working, String name) {
    return working.resourceById(name) instanceof WorkingPrimitive primitive
            && primitive.top() instanceof WorkingClone clone
            && clone.sharded()
        ? primitive
        : null;
  }

  private static WorkingResource instance(WorkingResource part) {
    return part.parent() instanceof WorkingGroup group ? group : part;
  }
}
