package io.pacekeeper.core.scheduler.engine;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.NodeStatus;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.NodeFailures;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses where to retry a service whose failed starts have banned it from nodes. For example, if a
 * service has failed to start on all three nodes, the scheduler gives the service no node. Once all
 * three nodes say that their retry delays are over, {@link #toLift} returns one of the bans, and
 * the scheduler decides again {@link #without} that ban. The nodes time the delays, so the
 * scheduler needs no clock and no memory for retries.
 */
public record FailedStarts(SchedulingResult decided) {

  /**
   * The ban of a resource or instance from a node on which its start has failed.
   *
   * @param old whether the failure has expired. The resource may then run on the node, but prefers
   *     other nodes
   * @param atOnce whether the resource may be retried on the node without a delay. That applies to
   *     a resource that was banned for failing repeatedly, but whose last run there lasted at least
   *     a minute
   */
  public record Ban(
      String name,
      int node,
      long token,
      Failure.Retry retry,
      boolean stopped,
      boolean old,
      boolean atOnce) {}

  /**
   * Returns whether a start on this node would retry a failed start, whether or not the ban still
   * holds. Only for anonymous clones.
   */
  static boolean isRetried(DecisionIndex decisionIndex, int r, int node) {
    ResourceState state =
        decisionIndex.nodes.get(node).resource(decisionIndex.resources.get(r).id());
    return state.retry() != null || isLifted(state);
  }

  /**
   * Returns whether {@link #without} has erased a failed start from this state, so that the
   * scheduler may retry the start. Such a state is recognized by its leftover fencing token: the
   * resource is stopped and has no failure, yet its token is not 0.
   */
  static boolean isLifted(ResourceState state) {
    return state.phase() == Phase.STOPPED && state.failure() == null && state.token() > 0;
  }

  /** Returns whether any node's retry delay is still running. */
  public static boolean waitsForDelay(Cib cib) {
    return cib.nodes().values().stream()
        .flatMap(node -> node.resources().values().stream())
        .map(ResourceState::retry)
        .anyMatch(retry -> retry != null && !retry.due());
  }

  /**
   * Returns the earliest retry of an instance that failed starts have left without a node, or null
   * if no instance waits for a retry delay.
   */
  public static @Nullable Instant nextAttempt(
      DecisionIndex decisionIndex,
      ReportedResources reported,
      NodeStatus nodes,
      Decision decision,
      int r) {
    return bans(decisionIndex, reported, nodes, r).stream()
        .filter(bans -> missing(decisionIndex, decision, r, bans.get(0).name()) > 0)
        .flatMap(bans ->
            bans.stream()
                .filter(ban -> !ban.retry().due())
                .map(ban -> ban.retry().at().truncatedTo(ChronoUnit.SECONDS))
                .max(Comparator.naturalOrder())
                .stream())
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  /**
   * Returns the bans to lift for the resources that failed starts have left without a node. A ban
   * can be lifted once the resource has stopped on that node, and its retry delays on all nodes are
   * over. A ban with {@link Ban#atOnce} does not wait for the delays.
   *
   * @param order which bans are lifted first
   * @param allowed which bans may be lifted at all
   * @param all true to lift every ban that can be lifted; false to lift one for each instance
   *     without a node
   */
  public List<Ban> toLift(Comparator<Ban> order, Predicate<Ban> allowed, boolean all) {
    DecisionIndex decisionIndex = decided.decisionIndex();
    List<Ban> lifted = new ArrayList<>();
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      for (List<Ban> bans : bans(decisionIndex, decided.reported(), decided.nodes(), r)) {
        int missing = missing(decisionIndex, decided.decision(), r, bans.get(0).name());
        if (missing > 0) {
          boolean due = bans.stream().allMatch(ban -> ban.retry().due());
          bans.stream()
              .filter(ban -> (due || ban.atOnce()) && ban.stopped() && allowed.test(ban))
              .sorted(order)
              .limit(all ? bans.size() : missing)
              .forEach(lifted::add);
        }
      }
    }
    return lifted;
  }

  /**
   * Returns the failed starts that have expired, in one list per resource. An expired failure no
   * longer forbids its node, but makes the scheduler prefer other nodes. Omits resources that got
   * no node at all, which {@link #toLift} handles.
   */
  public List<List<Ban>> avoidances() {
    DecisionIndex decisionIndex = decided.decisionIndex();
    List<List<Ban>> all = new ArrayList<>();
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      List<Ban> old = new ArrayList<>();
      for (List<Ban> bans : bans(decisionIndex, decided.reported(), decided.nodes(), r)) {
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

  /** Returns whether any resource that should run gets too few instances or primaries. */
  public boolean lacksAnything() {
    DecisionIndex decisionIndex = decided.decisionIndex();
    return IntStream.range(0, decisionIndex.resources.size())
        .filter(r -> isWanted(decisionIndex, decided.reported(), r))
        .anyMatch(r ->
            lacksInstances(decisionIndex, decided.decision(), r)
                || decided.decision().promoted(r) < promotions(decisionIndex.resources.get(r)));
  }

  private static int promotions(ResourceDefinition definition) {
    ClonePolicy cloning = definition.cloning();
    PromotionPolicy promotion = cloning == null ? null : cloning.promotion();
    return promotion == null || definition.targetRole() == TargetRole.UNPROMOTED
        ? 0
        : promotion.max();
  }

  public static boolean isWanted(DecisionIndex decisionIndex, ReportedResources reported, int r) {
    ResourceStatus status = reported.of(r);
    return status.hold() == null
        && status.stopped() == null
        && !decisionIndex.options.stopAllResources()
        && decisionIndex.resources.get(r).targetRole() != TargetRole.STOPPED;
  }

  /**
   * Returns a resource's failed starts on the nodes where it could be retried, in one list per
   * instance name. Returns no list if the resource should not run.
   */
  private static Collection<List<Ban>> bans(
      DecisionIndex decisionIndex, ReportedResources reported, NodeStatus nodes, int r) {
    ResourceStatus status = reported.of(r);
    if (status.failures().isEmpty() || !isWanted(decisionIndex, reported, r)) {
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
                    state.failcount() == 0,
                    Objects.requireNonNull(state.failure()).isRetriedAtOnce()));
      }
    }
    return bans.values();
  }

  /**
   * Returns how many instances of a resource have no node.
   *
   * <p>Except in an anonymous clone, only the instance {@code name} counts. That instance is also
   * missing while it waits for a slow stop to free capacity.
   */
  private static int missing(DecisionIndex decisionIndex, Decision decision, int r, String name) {
    ResourceDefinition definition = decisionIndex.resources.get(r);
    ClonePolicy cloning = definition.cloning();
    if (cloning == null || cloning.globallyUnique()) {
      return decision.assigned(r, name).isEmpty() || decision.waitsLongForRoom(name) ? 1 : 0;
    }
    return instances(decisionIndex, r) - decision.assigned(r).size();
  }

  /** Returns whether an anonymous clone gets fewer instances than it should have. */
  public static boolean lacksInstances(DecisionIndex decisionIndex, Decision decision, int r) {
    return decision.assigned(r).size() < instances(decisionIndex, r);
  }

  private static int instances(DecisionIndex decisionIndex, int r) {
    ClonePolicy cloning = decisionIndex.resources.get(r).cloning();
    if (cloning == null) {
      return 1;
    }
    return cloning.max() > 0 ? cloning.max() : decisionIndex.nodes.size();
  }

  public Cib without(List<Ban> lifted) {
    Cib cib = decided.cib();
    Map<String, SortedMap<String, ResourceState>> states = new HashMap<>();
    for (Ban ban : lifted) {
      NodeState node = decided.decisionIndex().nodes.get(ban.node());
      states
          .computeIfAbsent(node.name(), name -> new TreeMap<>(node.resources()))
          .put(
              ban.name(),
              new ResourceState(Phase.STOPPED, ban.token(), 0, null)
                  .with(node.resource(ban.name()).promotion()));
    }
    SortedMap<String, NodeState> nodes = new TreeMap<>(cib.nodes());
    states.forEach(
        (name, others) -> nodes.computeIfPresent(name, (any, node) -> node.withResources(others)));
    return cib.withNodes(nodes);
  }
}
