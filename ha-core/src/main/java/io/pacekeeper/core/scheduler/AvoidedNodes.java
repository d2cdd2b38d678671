package io.pacekeeper.core.scheduler;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ResourceDefinition;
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
  /** After so many decisions the search ends with what it has. */
  private static final int MAX_DECISIONS = 64;

  private final Retries avoiding;
  private final Function<Cib, SchedulingResult> decider;
  private int decisions;

  private AvoidedNodes(Retries avoiding, Function<Cib, SchedulingResult> decider) {
    this.avoiding = avoiding;
    this.decider = decider;
  }

  /** Decides about a cluster, without those avoidances that keep other instances from a node. */
  static Retries decide(Cib cib, Function<Cib, SchedulingResult> decider) {
    Retries decided = new Retries(cib, decider.apply(cib));
    if (decided.avoidances().isEmpty()) {
      return decided;
    }
    Cib unordered = withoutOpenOrders(cib);
    Retries avoiding =
        unordered.equals(cib) ? decided : new Retries(unordered, decider.apply(unordered));
    List<Ban> lifted = new AvoidedNodes(avoiding, decider).inTheWay();
    if (lifted.isEmpty()) {
      return decided;
    }
    Cib freed = decided.without(lifted);
    return new Retries(freed, decider.apply(freed));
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

  /** Returns the avoidances that have to end. */
  private List<Ban> inTheWay() {
    List<List<Ban>> all = avoiding.avoidances();
    if (all.isEmpty() || !avoiding.lacksAnything()) {
      return List.of();
    }
    Decision free = without(List.of(), all);
    Decision best = avoiding.decided().decision();
    List<Ban> lifted = List.of();
    for (int r = 0; r < resources().size() && decisions < MAX_DECISIONS; r++) {
      int possible = free.assigned(r).size();
      if (possible > best.assigned(r).size()) {
        List<Ban> more = needed(r, possible, lifted, all);
        Decision next = without(more, List.of());
        if (isWorthIt(r, best, next)) {
          lifted = more;
          best = next;
        }
      }
    }
    return lifted;
  }

  /**
   * Adds to the lifted avoidances those of as few services as it takes to place so many instances
   * of a resource. Each of them is interrupted, and goes to a node that may still be broken.
   */
  private List<Ban> needed(int r, int instances, List<Ban> lifted, List<List<Ban>> all) {
    List<Ban> needed = new ArrayList<>(lifted);
    // Together with the first "enough" services, the needed ones always place them.
    int enough = all.size();
    while (enough > 0 && without(needed, List.of()).assigned(r).size() < instances) {
      int tooFew = 0;
      while (enough - tooFew > 1 && decisions < MAX_DECISIONS) {
        int middle = (tooFew + enough) / 2;
        if (without(needed, all.subList(0, middle)).assigned(r).size() < instances) {
          tooFew = middle;
        } else {
          enough = middle;
        }
      }
      int first = decisions < MAX_DECISIONS ? enough - 1 : 0;
      all.subList(first, enough).forEach(needed::addAll);
      enough = first;
    }
    return needed;
  }

  /** Returns whether only resources of a lower priority lose a node to this one. */
  private boolean isWorthIt(int r, Decision before, Decision after) {
    return IntStream.range(0, resources().size())
        .filter(other -> after.assigned(other).size() < before.assigned(other).size())
        .allMatch(other -> resources().get(other).priority() < resources().get(r).priority());
  }

  private Decision without(List<Ban> lifted, List<List<Ban>> more) {
    decisions++;
    List<Ban> all = new ArrayList<>(lifted);
    more.forEach(all::addAll);
    return decider.apply(avoiding.without(all)).decision();
  }

  private List<ResourceDefinition> resources() {
    return avoiding.decided().decisionIndex().resources;
  }
}
