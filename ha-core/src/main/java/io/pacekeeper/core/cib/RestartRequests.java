package io.pacekeeper.core.cib;

import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Recognizes and ends requests to restart a resource. Such a request is a {@link Claim} that stops
 * the resource. The DC removes the claim after the stop, so that the resource starts again.
 *
 * <p>If the caller disabled the resource and then enabled it, the resource would stay down whenever
 * the caller died in between. The request has no stages, so a new DC needs nothing but the
 * documents.
 */
public final class RestartRequests {
  /**
   * The stored reason that marks a request. An older caller ends its own claim, and has to see the
   * resource stopped for that, so the DC must leave such claims alone.
   */
  public static final String REASON = "the cluster starts it again";

  private RestartRequests() {}

  public static boolean isRequest(Claim claim) {
    return claim.isOfRestart() && claim.reason().equals(REASON);
  }

  /** Returns the ids of the resources and shards that have an unexpired restart request. */
  static Set<String> requested(DirectivesDocument directives, Instant now) {
    Set<String> ids = new HashSet<>();
    for (Map.Entry<String, List<Claim>> one : directives.stopped().entrySet()) {
      if (one.getValue().stream().anyMatch(claim -> claim.isOfRestart() && claim.holds(now))) {
        ids.add(one.getKey());
      }
    }
    return Set.copyOf(ids);
  }

  /**
   * Returns the directives without the requests whose stop is over.
   *
   * @param resting whether the scheduler has nothing to do. If nothing is under way either, what
   *     still runs cannot be stopped, and must not keep the rest down
   */
  public static DirectivesDocument withoutFinished(
      DirectivesDocument directives, Collection<CibAssembly.NodeFacts> nodes, boolean resting) {
    return without(
        directives,
        (id, claim) -> isRequest(claim) && (isStopped(id, nodes) || (resting && isQuiet(nodes))));
  }

  /** Returns the directives as they will be after all restarts, whoever ends them. */
  public static DirectivesDocument withoutAny(DirectivesDocument directives) {
    return without(directives, (id, claim) -> claim.isOfRestart());
  }

  private static DirectivesDocument without(
      DirectivesDocument directives, BiPredicate<String, Claim> ended) {
    TreeMap<String, List<Claim>> left = new TreeMap<>(directives.stopped());
    left.replaceAll(
        (id, claims) -> claims.stream().filter(claim -> !ended.test(id, claim)).toList());
    return directives.withStopped(left);
  }

  private static boolean isStopped(String id, Collection<CibAssembly.NodeFacts> nodes) {
    return nodes.stream()
        .flatMap(node -> node.resources().entrySet().stream())
        .filter(state -> state.getValue().phase().isPossiblyActive())
        .noneMatch(state -> InstanceName.isOf(state.getKey(), id));
  }

  private static boolean isQuiet(Collection<CibAssembly.NodeFacts> nodes) {
    return nodes.stream()
        .flatMap(node -> node.resources().values().stream())
        .noneMatch(RestartRequests::isUnderWay);
  }

  private static boolean isUnderWay(ResourceState state) {
    PromotionState.Stage stage = state.promotion().stage();
    return switch (state.phase()) {
      case STARTING, STOPPING, UNKNOWN -> true;
      case STOPPED -> false;
      case BLOCKED -> state.haltsItsNode();
      case STARTED, FAILED ->
          stage != PromotionState.Stage.UNPROMOTED && stage != PromotionState.Stage.PROMOTED;
    };
  }
}
