package io.pacekeeper.core.scheduler;

import com.google.common.collect.Maps;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.Retries.Ban;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A service avoids a node on which its start has failed again, but only while that keeps nothing
 * else down. Groups, colocations and capacities can all do that, so the engine is asked whether
 * more would get a node without the avoidance.
 */
final class AvoidedNodes {
  /** For so many services it is asked, with one decision each, whether they need to give way. */
  private static final int MAX_SPARED = 8;

  private AvoidedNodes() {}

  /** Decides about a cluster, without those avoidances that keep other instances from a node. */
  static Retries decide(Cib cib, Function<Cib, SchedulingResult> decider) {
    Retries decided = new Retries(cib, decider.apply(cib));
    if (decided.avoidances().isEmpty()) {
      return decided;
    }
    Cib unordered = withoutOpenOrders(cib);
    Retries avoiding =
        unordered.equals(cib) ? decided : new Retries(unordered, decider.apply(unordered));
    List<List<Ban>> lifted = inTheWay(avoiding, decider);
    return lifted.isEmpty() ? decided : without(decided, lifted, decider);
  }

  /**
   * The engine leaves a resource alone while an order for it has no answer. It would count as
   * placed even where it cannot stay, and the move that makes room for it would be taken back.
   */
  private static Cib withoutOpenOrders(Cib cib) {
    SortedMap<String, NodeState> nodes = new TreeMap<>(cib.nodes());
    nodes.replaceAll(
        (name, node) ->
            node.withResources(Maps.filterValues(node.resources(), state -> !isOrdered(state))));
    return cib.withNodes(nodes);
  }

  private static boolean isOrdered(ResourceState state) {
    return (state.phase() == Phase.UNKNOWN && !state.isUnprobed())
        || state.promotion().stage() == PromotionState.Stage.UNKNOWN;
  }

  /** Returns the avoidances that have to end, by resource. */
  private static List<List<Ban>> inTheWay(
      Retries avoiding, Function<Cib, SchedulingResult> decider) {
    List<List<Ban>> lifted = avoiding.avoidances();
    if (lifted.isEmpty() || !avoiding.lacksAnything()) {
      return List.of();
    }
    Retries best = without(avoiding, lifted, decider);
    if (!placesAllOf(best, avoiding) || placesAllOf(avoiding, best)) {
      return List.of();
    }

    // Each service that gives way is interrupted, and goes to a node that may still be broken.
    for (List<Ban> ofService : lifted.stream().limit(MAX_SPARED).toList()) {
      List<List<Ban>> others = new ArrayList<>(lifted);
      others.remove(ofService);
      if (!others.isEmpty() && placesAllOf(without(avoiding, others, decider), best)) {
        lifted = others;
      }
    }
    return lifted;
  }

  private static Retries without(
      Retries avoiding, List<List<Ban>> lifted, Function<Cib, SchedulingResult> decider) {
    Cib cib = avoiding.without(lifted.stream().flatMap(List::stream).toList());
    return new Retries(cib, decider.apply(cib));
  }

  /** Returns whether one decision places as many instances of each resource as the other. */
  private static boolean placesAllOf(Retries one, Retries other) {
    return IntStream.range(0, other.decided().decisionIndex().resources.size())
        .allMatch(r -> placed(one, r) >= placed(other, r));
  }

  private static int placed(Retries retries, int r) {
    return retries.decided().decision().assigned(r).size();
  }
}
