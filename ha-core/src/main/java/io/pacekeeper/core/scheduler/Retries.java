package io.pacekeeper.core.scheduler;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Pins.Placement;
import io.pacekeeper.core.scheduler.ResourceStatus.NodeFailures;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Lifts the bans after failed starts of what has no other node left. The nodes say in their reports
 * when the delay is over, so no clock and no memory of the DC is involved.
 *
 * <p>An instance waits for the delays of all nodes, so that a large cluster tries no more often
 * than a small one. Then the node that was tried longest ago comes first, so that each has its
 * turn. If that would stop something healthy, it happens only every few minutes, and meanwhile the
 * instance is tried where it was tried last.
 *
 * @param cib the cluster without the bans that were lifted
 * @param decided the decision about it
 */
record Retries(Cib cib, SchedulingResult decided) {
  /** After so many nodes that other constraints rule out, all remaining bans are lifted at once. */
  private static final int MAX_PASSED = 4;

  private static final Comparator<Ban> IN_TURN = Comparator.comparingLong(Ban::token);

  /**
   * A failed start that keeps an instance from a node.
   *
   * @param old whether the failure does not count any more, and the node is only avoided
   */
  record Ban(
      String name, int node, long token, Failure.Retry retry, boolean stopped, boolean old) {}

  /** Returns the number of failures that the engine is to see. */
  static int failcount(ResourceState state) {
    Failure.Retry retry = state.retry();
    if (retry == null) {
      return state.failcount();
    }
    boolean underWay = state.phase() == Phase.STARTING || state.phase() == Phase.UNKNOWN;
    return retry.due() && underWay ? 0 : Score.INFINITY;
  }

  /** Returns whether the last start of an anonymous clone on a node has failed. */
  static boolean isRetried(DecisionIndex decisionIndex, int r, int node) {
    ResourceState state =
        decisionIndex.nodes.get(node).resource(decisionIndex.resources.get(r).id());
    return state.retry() != null || isLifted(state);
  }

  /** Of a failed start whose ban is lifted, only the token is left. */
  static boolean isLifted(ResourceState state) {
    return state.phase() == Phase.STOPPED && state.failure() == null && state.token() > 0;
  }

  /** Decides about a cluster, and again with fewer bans while that could give more a node. */
  static Retries decide(Cib cib, Function<Cib, SchedulingResult> decider) {
    Retries banned = AvoidedNodes.decide(cib, decider);
    List<Ban> lifted = new ArrayList<>();
    Retries inTurn = banned.lift(decider, IN_TURN, ban -> true, lifted);
    if (lifted.isEmpty()
        || lifted.stream().anyMatch(Ban::old)
        || !inTurn.disturbs(banned, any -> true)) {
      return inTurn;
    }
    // What runs with an instance has followed it to its last attempt.
    Retries again = banned.lift(decider, IN_TURN.reversed(), ban -> true, new ArrayList<>());
    // Shards that make room there do so once, since balance leaves it free.
    return again.disturbs(banned, step -> !again.movesShard(step))
        ? banned.lift(decider, IN_TURN, ban -> !banned.runsElsewhere(ban), new ArrayList<>())
        : again;
  }

  /** Lifts the allowed bans in this order, and adds them to a list. */
  private Retries lift(
      Function<Cib, SchedulingResult> decider,
      Comparator<Ban> order,
      Predicate<Ban> allowed,
      List<Ban> lifted) {
    Retries last = this;
    for (int passed = 0; passed <= MAX_PASSED; passed++) {
      List<Ban> more = last.toLift(order, allowed, passed == MAX_PASSED);
      if (more.isEmpty()) {
        break;
      }
      lifted.addAll(more);
      last = AvoidedNodes.decide(last.without(more), decider);
    }
    return last;
  }

  /** Returns whether this stops or demotes something healthy that the other decision does not. */
  private boolean disturbs(Retries other, Predicate<Decision.Step> counted) {
    return !other.endings(any -> true).containsAll(endings(counted));
  }

  private boolean movesShard(Decision.Step stop) {
    return decided.decisionIndex().options.placement().countsCapacity()
        && decided.decisionIndex().resources.get(stop.resource()).isSharded()
        && decided.decision().assigned(stop.resource(), stop.name()).stream()
            .anyMatch(place -> place.node() != stop.node());
  }

  private Set<Placement> endings(Predicate<Decision.Step> counted) {
    return decided.steps().stream()
        .filter(counted.and(decided::isVoluntary))
        .map(step -> Placement.endedBy(step, decided.decisionIndex()))
        .collect(Collectors.toSet());
  }

  private boolean runsElsewhere(Ban ban) {
    int r = decided.decisionIndex().resource(InstanceName.resource(ban.name()));
    return !decided.decision().assigned(r, ban.name()).isEmpty();
  }

  /** Returns whether the delay after any failed start is still running. */
  static boolean waitsForDelay(Cib cib) {
    return cib.nodes().values().stream()
        .flatMap(node -> node.resources().values().stream())
        .map(ResourceState::retry)
        .anyMatch(retry -> retry != null && !retry.due());
  }

  /** Returns when the next instance of a resource is tried that waits for a delay, or null. */
  static @Nullable Instant nextAttempt(
      DecisionIndex decisionIndex, History history, NodeStatus nodes, Decision decision, int r) {
    return bans(decisionIndex, history, nodes, r).stream()
        .filter(bans -> missing(decisionIndex, decision, r, bans.get(0).name()) > 0)
        .flatMap(
            bans ->
                bans.stream()
                    .filter(ban -> !ban.retry().due())
                    .map(ban -> ban.retry().at().truncatedTo(ChronoUnit.SECONDS))
                    .max(Comparator.naturalOrder())
                    .stream())
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  private List<Ban> toLift(Comparator<Ban> order, Predicate<Ban> allowed, boolean all) {
    DecisionIndex decisionIndex = decided.decisionIndex();
    List<Ban> lifted = new ArrayList<>();
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      for (List<Ban> bans : bans(decisionIndex, decided.history(), decided.nodes(), r)) {
        int missing = missing(decisionIndex, decided.decision(), r, bans.get(0).name());
        if (missing > 0 && bans.stream().allMatch(ban -> ban.retry().due())) {
          bans.stream()
              .filter(ban -> ban.stopped() && allowed.test(ban))
              .sorted(order)
              .limit(all ? bans.size() : missing)
              .forEach(lifted::add);
        }
      }
    }
    return lifted;
  }

  /**
   * Returns, for each resource that has some, the nodes that its placed instances only avoid. Those
   * of the others are lifted in turn.
   */
  List<List<Ban>> avoidances() {
    DecisionIndex decisionIndex = decided.decisionIndex();
    List<List<Ban>> all = new ArrayList<>();
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      List<Ban> old = new ArrayList<>();
      for (List<Ban> bans : bans(decisionIndex, decided.history(), decided.nodes(), r)) {
        if (missing(decisionIndex, decided.decision(), r, bans.get(0).name()) <= 0) {
          bans.stream().filter(ban -> ban.old() && ban.stopped()).forEach(old::add);
        }
      }
      if (!old.isEmpty()) {
        all.add(old);
      }
    }
    return all;
  }

  /** Returns whether a wanted resource has fewer nodes than instances, or lacks a promotion. */
  boolean lacksAnything() {
    DecisionIndex decisionIndex = decided.decisionIndex();
    return IntStream.range(0, decisionIndex.resources.size())
        .filter(r -> isWanted(decisionIndex, decided.history(), r))
        .anyMatch(
            r ->
                decided.decision().assigned(r).size() < instances(decisionIndex, r)
                    || decided.decision().promoted(r) < promotions(decisionIndex.resources.get(r)));
  }

  private static int promotions(ResourceDefinition definition) {
    ClonePolicy cloning = definition.cloning();
    PromotionPolicy promotion = cloning == null ? null : cloning.promotion();
    return promotion == null || definition.targetRole() == TargetRole.UNPROMOTED
        ? 0
        : promotion.max();
  }

  private static boolean isWanted(DecisionIndex decisionIndex, History history, int r) {
    ResourceStatus status = history.of(r);
    return status.hold() == null
        && status.stopped() == null
        && !decisionIndex.options.stopAllResources()
        && decisionIndex.resources.get(r).targetRole() != TargetRole.STOPPED;
  }

  /** Returns the bans of a wanted resource that can be lifted, by instance. */
  private static Collection<List<Ban>> bans(
      DecisionIndex decisionIndex, History history, NodeStatus nodes, int r) {
    ResourceStatus status = history.of(r);
    if (status.failures().isEmpty() || !isWanted(decisionIndex, history, r)) {
      return List.of();
    }

    SortedMap<String, List<Ban>> bans = new TreeMap<>();
    for (NodeFailures failures : status.failures()) {
      int n = failures.node();
      ResourceState state = decisionIndex.nodes.get(n).resource(failures.name());
      Failure.Retry retry = state.retry();
      if (retry != null && nodes.isAvailable(n) && decisionIndex.hasCode(r, n)) {
        bans.computeIfAbsent(failures.name(), name -> new ArrayList<>())
            .add(
                new Ban(
                    failures.name(),
                    n,
                    state.token(),
                    retry,
                    state.phase() == Phase.STOPPED,
                    state.failcount() == 0));
      }
    }
    return bans.values();
  }

  /** Returns how many instances of this name have no node, or none for minutes. */
  private static int missing(DecisionIndex decisionIndex, Decision decision, int r, String name) {
    ResourceDefinition definition = decisionIndex.resources.get(r);
    ClonePolicy cloning = definition.cloning();
    if (cloning == null || cloning.globallyUnique()) {
      return decision.assigned(r, name).isEmpty() || decision.waitsLongForRoom(name) ? 1 : 0;
    }
    return instances(decisionIndex, r) - decision.assigned(r).size();
  }

  private static int instances(DecisionIndex decisionIndex, int r) {
    ClonePolicy cloning = decisionIndex.resources.get(r).cloning();
    if (cloning == null) {
      return 1;
    }
    return cloning.max() > 0 ? cloning.max() : decisionIndex.nodes.size();
  }

  Cib without(List<Ban> lifted) {
    Map<String, SortedMap<String, ResourceState>> states = new HashMap<>();
    for (Ban ban : lifted) {
      NodeState node = decided.decisionIndex().nodes.get(ban.node());
      states
          .computeIfAbsent(node.name(), name -> new TreeMap<>(node.resources()))
          .put(ban.name(), new ResourceState(Phase.STOPPED, ban.token(), 0, null));
    }
    SortedMap<String, NodeState> nodes = new TreeMap<>(cib.nodes());
    states.forEach(
        (name, others) -> nodes.computeIfPresent(name, (any, node) -> node.withResources(others)));
    return cib.withNodes(nodes);
  }
}
