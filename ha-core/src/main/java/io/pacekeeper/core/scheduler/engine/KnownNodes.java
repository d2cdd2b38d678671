package io.pacekeeper.core.scheduler.engine;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.NodeHealth;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.Primaries;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.HealthStrategy;
import io.pacekeeper.core.document.PlacementOptions;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.policy.model.KnownNode;
import io.pacekeeper.core.policy.model.KnownResource;
import io.pacekeeper.core.policy.model.KnownResource.Response;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.NodeStatus;
import io.pacekeeper.core.scheduler.facts.Pins;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Certainty;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Hold;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Lock;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.NodeFailures;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells the policy engine the state of the nodes, and what is active on them. */
final class KnownNodes {
  private static final Comparator<Place> LAST_PRIMARY_FIRST =
      Comparator.comparing(Place::isPromoted)
          .thenComparingLong(one -> one.promotion().token())
          .reversed();

  private final DecisionIndex decisionIndex;
  private final NodeStatus status;
  private final Pins pins;
  private final List<Facts> facts = new ArrayList<>();

  /** The known state of a node. */
  private static final class Facts {
    final List<KnownResource> resources = new ArrayList<>();
    final Map<String, Integer> failCounts = new HashMap<>(0);
    final Map<String, Integer> promotionScores = new HashMap<>(0);
    final Map<String, Long> locks = new HashMap<>(0);
  }

  private KnownNodes(DecisionIndex decisionIndex, NodeStatus status, Pins pins) {
    this.pins = pins;
    this.decisionIndex = decisionIndex;
    this.status = status;
    decisionIndex.nodes.forEach(node -> facts.add(new Facts()));
  }

  static List<KnownNode> of(
      DecisionIndex decisionIndex,
      NodeStatus status,
      ReportedResources reported,
      IndependentResources independent) {
    KnownNodes nodes = new KnownNodes(decisionIndex, status, reported.pins());
    for (int r = 0; r < decisionIndex.resources.size(); r++) {
      if (!independent.contains(r)) {
        nodes.add(r, reported.of(r), reported.supposed().places(r));
      }
    }
    List<KnownNode> known = new ArrayList<>();
    for (int n = 0; n < decisionIndex.nodes.size(); n++) {
      known.add(nodes.node(n));
    }
    return known;
  }

  private void add(int r, ResourceStatus resource, List<Place> supposed) {
    Hold hold = resource.hold();
    for (Place place : resource.active()) {
      boolean alone = (hold != null || isInMaintenance(place.node())) && place.isFailed();
      // An unmanaged instance is not recovered, so its dependents would restart again and again.
      add(r, place, alone ? Response.NONE : response(place));
    }
    supposed.forEach(place -> add(r, place, Response.NONE));
    for (NodeFailures failures : resource.failures()) {
      facts
          .get(failures.node())
          .failCounts
          .put(decisionIndex.engineName(r, failures.name()), failures.failcount());
    }
    if (decisionIndex.resources.get(r).isPromotable()) {
      addLastingScores(r);
      preferRestartedPrimaries(r, resource.active());
      resource.active().stream()
          .filter(place -> place.isPromoted() && Pins.runsWell(place))
          .forEach(primary -> dropFormerScores(r, primary));
    }
    Lock lock = resource.lock();
    if (lock != null && resource.active().isEmpty() && resource.unclean().isEmpty()) {
      facts.get(lock.node()).locks.put(decisionIndex.engineId(r), lock.since().getEpochSecond());
    }
  }

  private void add(int r, Place place, Response response) {
    String name = decisionIndex.engineName(r, place.name());
    Facts node = facts.get(place.node());
    // As in Pacemaker, only stop. Otherwise each decision would repeat the failed demotion.
    boolean onlyStops = response == Response.RESTART && place.hasFailedToDemote();
    node.resources.add(new KnownResource(name, place.isPromoted() && !onlyStops, response));
    // An instance in an unknown state gets no promotion score.
    if (decisionIndex.resources.get(r).isPromotable() && place.certainty() != Certainty.NONE) {
      Integer score = place.promotion().score();
      boolean isJava = decisionIndex.resources.get(r).agent() == null;
      if (score != null && score < 0 && (isJava || decisionIndex.groupOf(r) != null)) {
        // A negative score means that the service refuses to be promoted. Make it -INFINITY, so
        // that the scores that the engine adds for constraints and groups cannot outweigh it.
        // Otherwise the DC would keep ordering a promotion that the node ignores. An external agent
        // outside a group keeps its score, as in Pacemaker.
        score = -Score.INFINITY;
      }
      if ((score == null || score >= 0) && pins.keepsPromotion(place, decisionIndex)) {
        score = Score.INFINITY;
      }
      if ((score == null || score > 0)
          && place.isStarting()
          && isNotifiedAgent(r)
          && !decisionIndex.nodes.get(place.node()).lastingScores().containsKey(place.name())) {
        score = 0; // Its start may hang without a primary, so a started replica comes first.
      }
      node.promotionScores.put(name, score == null ? PromotionState.DEFAULT_SCORE : score);
    }
  }

  /**
   * After a restart, the last primary of a Java service wins a tie, because its copy is the newest.
   * The engine does that only for an instance that is still promoted.
   */
  private void preferRestartedPrimaries(int r, List<Place> places) {
    ResourceDefinition definition = decisionIndex.resources.get(r);
    if (definition.agent() != null) {
      return;
    }
    List<Place> primaries =
        places.stream()
            .filter(one -> one.isPromoted() || one.promotion().token() > 0)
            .sorted(LAST_PRIMARY_FIRST)
            .limit(Primaries.hasDefaultRules(definition) ? promotedMax(r) : 1)
            .toList();
    Set<Integer> rivals =
        places.stream()
            .filter(one -> !primaries.contains(one))
            .map(KnownNodes::scoreOf)
            .collect(Collectors.toSet());
    for (Place last : primaries) {
      int score = scoreOf(last);
      // Give the last primary an extra point so that it wins a tie, unless the point would make it
      // equal to a replica that is ahead.
      boolean ties = score >= 0 && rivals.contains(score) && !rivals.contains(score + 1);
      if (ties && !last.isPromoted() && winsTies(r, last)) {
        facts
            .get(last.node())
            .promotionScores
            .computeIfPresent(
                decisionIndex.engineName(r, last.name()), (name, tied) -> Score.add(tied, 1));
      }
    }
  }

  private int promotedMax(int r) {
    var cloning = decisionIndex.resources.get(r).cloning();
    var promotion = cloning == null ? null : cloning.promotion();
    return promotion == null ? 0 : promotion.max();
  }

  private boolean winsTies(int r, Place last) {
    Failure failure = last.failure();
    boolean byDefault = Primaries.hasDefaultRules(decisionIndex.resources.get(r));
    return failure == null
        ? byDefault
        : failure.operation() == Operation.MONITOR
            || (byDefault && failure.operation() == Operation.START);
  }

  private static int scoreOf(Place place) {
    return Objects.requireNonNullElse(place.promotion().score(), PromotionState.DEFAULT_SCORE);
  }

  /** Lasting scores let a restarting primary keep its role between its stop and its start. */
  private void addLastingScores(int r) {
    for (int n = 0; n < facts.size(); n++) {
      var node = decisionIndex.nodes.get(n);
      Map<String, Integer> scores = facts.get(n).promotionScores;
      node.lastingScores()
          .forEach((name, score) -> {
            if (InstanceName.isOf(name, decisionIndex.resources.get(r).id())
                && !node.resource(name).phase().isPossiblyActive()) {
              scores.putIfAbsent(decisionIndex.engineName(r, name), score);
            }
          });
    }
  }

  /** A former primary returns with a primary's score, until the current primary has rated it. */
  private void dropFormerScores(int r, Place primary) {
    if (promotedMax(r) > 1) {
      return;
    }
    Integer top = decisionIndex.nodes.get(primary.node()).lastingScores().get(primary.name());
    for (int n = 0; top != null && n < facts.size(); n++) {
      var node = decisionIndex.nodes.get(n);
      if (top.equals(node.lastingScores().get(primary.name()))
          && !node.resource(primary.name()).isPossiblyPromoted()) {
        facts.get(n).promotionScores.remove(decisionIndex.engineName(r, primary.name()));
      }
    }
  }

  private boolean isNotifiedAgent(int r) {
    var definition = decisionIndex.resources.get(r);
    return definition.agent() != null && definition.handling().notifyTimeout() != null;
  }

  /**
   * Returns what a failure requires. A promotion that failed is not tried again before it has been
   * undone. After any other failure a promoted instance is promoted again at once.
   */
  private static Response response(Place place) {
    if (place.phase() == Phase.BLOCKED) {
      return Response.BLOCK;
    }
    if (!place.isFailed()) {
      return Response.NONE;
    }
    boolean promotionFailed = place.isPromoted() && place.isFailedBy(Operation.PROMOTE);
    if (place.isToBeDemoted()) {
      return promotionFailed ? Response.DEMOTE_UNPROMOTED : Response.DEMOTE;
    }
    return promotionFailed ? Response.RESTART_UNPROMOTED : Response.RESTART;
  }

  /** Returns whether a node's active resources are left alone. */
  private boolean isInMaintenance(int n) {
    var node = decisionIndex.nodes.get(n);
    return node.maintenance() || node.membership() == Membership.PENDING;
  }

  private KnownNode node(int n) {
    var node = decisionIndex.nodes.get(n);
    boolean maintenance = isInMaintenance(n);
    Facts known = facts.get(n);
    return new KnownNode(
        node.name(),
        decisionIndex.isUp(n),
        !maintenance && !status.isAvailable(n),
        maintenance,
        decisionIndex.options.transition().shutdownLock() && node.leaving(),
        attributes(node.attributes()),
        known.resources,
        known.failCounts,
        known.promotionScores,
        known.locks);
  }

  /** Returns the attributes that the engine needs. The engine could misread others. */
  private Map<String, String> attributes(Map<String, String> all) {
    Map<String, String> needed = new HashMap<>(health(decisionIndex.options.placement(), all));
    for (String attribute : decisionIndex.graph.colocationAttributes()) {
      String value = all.get(attribute);
      if (value != null) {
        needed.put(attribute, value);
      }
    }
    return needed;
  }

  /** Returns the health attributes of a node; empty if the cluster ignores health. */
  private static Map<String, String> health(
      PlacementOptions options, Map<String, String> attributes) {
    if (options.health().strategy() == HealthStrategy.NONE) {
      return Map.of();
    }
    Map<String, String> health = new HashMap<>(attributes);
    health.keySet().removeIf(name -> !name.startsWith(NodeHealth.PREFIX));
    return health;
  }
}
