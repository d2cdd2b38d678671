package io.pacekeeper.core.scheduler.correction;

import com.google.common.collect.Maps;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.engine.Decision;
import io.pacekeeper.core.scheduler.engine.FailedStarts;
import io.pacekeeper.core.scheduler.engine.FailedStarts.Ban;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A service avoids a node on which its start has failed repeatedly. This class lets the service
 * return to such a node if staying away keeps another resource from running.
 *
 * <p>That can happen through groups, colocations or capacities. So this class asks the policy
 * engine whether more instances would be placed or promoted if no node were avoided. If so, a
 * binary search finds which avoidances to lift.
 */
final class AvoidedNodes {

  /** How long a chain of promotions is followed, in which each lets the next clone start. */
  private static final int MAX_AHEAD = 4;

  /** The instances of a resource, or its promoted ones. */
  private record Need(int resource, boolean promoted) {
    int metBy(Decision decision) {
      return promoted ? decision.promoted(resource) : decision.assigned(resource).size();
    }
  }

  private final FailedStarts avoiding;
  private final List<Need> needs = new ArrayList<>();
  private final Search search;

  private AvoidedNodes(FailedStarts avoiding, Search search) {
    this.avoiding = avoiding;
    this.search = search;
    DecisionIndex decisionIndex = avoiding.decided().decisionIndex();
    for (int r = 0; r < decisionIndex.resources.size() && !decisionIndex.isOrphan(r); r++) {
      needs.add(new Need(r, false));
      if (decisionIndex.resources.get(r).isPromotable()) {
        needs.add(new Need(r, true));
      }
    }
  }

  /** Decides again without those avoidances that keep other instances from a node. */
  static SchedulingResult lift(SchedulingResult decided, Search search) {
    FailedStarts failed = new FailedStarts(decided);
    if (failed.avoidances().isEmpty()) {
      return decided;
    }
    Cib unordered = withoutOpenOrders(decided.cib());
    FailedStarts avoiding =
        unordered.equals(decided.cib())
            ? failed
            : new FailedStarts(search.trial(unordered, decided));
    List<Ban> lifted = new AvoidedNodes(avoiding, search).inTheWay();
    return lifted.isEmpty() ? decided : search.trial(failed.without(lifted), decided);
  }

  /**
   * The engine leaves a resource alone while its order is unanswered. The resource would count as
   * placed even where it cannot stay, which would undo the move that makes room for it.
   */
  private static Cib withoutOpenOrders(Cib cib) {
    SortedMap<String, NodeState> nodes = new TreeMap<>(cib.nodes());
    nodes.replaceAll((name, node) ->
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
    Decision best = outcome(avoiding.decided());
    List<Ban> lifted = List.of();
    for (Need need : needs) {
      int possible = need.metBy(free);
      if (possible > need.metBy(best)) {
        List<Ban> more = needed(need, possible, lifted, all);
        Decision next = without(more, List.of());
        if (isWorthIt(need, best, next)) {
          lifted = more;
          best = next;
        }
      }
    }
    return lifted;
  }

  /**
   * Also lifts the avoidances of the fewest services that give a need this many instances. Each
   * such service is interrupted, and goes to a node that may still be broken.
   */
  private List<Ban> needed(Need need, int instances, List<Ban> lifted, List<List<Ban>> all) {
    List<Ban> needed = new ArrayList<>(lifted);
    // Invariant: lifting "needed" and the first "enough" services gives the instances.
    int enough = all.size();
    while (enough > 0 && need.metBy(without(needed, List.of())) < instances) {
      int tooFew = 0;
      while (enough - tooFew > 1) {
        int middle = (tooFew + enough) / 2;
        if (need.metBy(without(needed, all.subList(0, middle))) < instances) {
          tooFew = middle;
        } else {
          enough = middle;
        }
      }
      needed.addAll(all.get(--enough));
    }
    return needed;
  }

  /** Returns whether only resources of a lower priority lose a node or a promotion to this need. */
  private boolean isWorthIt(Need need, Decision before, Decision after) {
    return needs.stream()
        .filter(other -> other.metBy(after) < other.metBy(before))
        .allMatch(other -> priority(other) < priority(need));
  }

  private int priority(Need need) {
    return avoiding.decided().decisionIndex().resources.get(need.resource()).priority();
  }

  private Decision without(List<Ban> lifted, List<List<Ban>> more) {

    List<Ban> all = new ArrayList<>(lifted);
    more.forEach(all::addAll);
    return outcome(search.trial(avoiding.without(all), avoiding.decided()));
  }

  /**
   * Looks ahead from a decision. Only a running instance can be promoted, so the decision that
   * starts an instance shows neither its promotion nor that promotion's dependents.
   */
  private Decision outcome(SchedulingResult first) {
    SchedulingResult decided = first;
    for (int i = 0; i < MAX_AHEAD && startsPromotable(decided); i++) {

      Cib then =
          SupposedSteps.after(
              started(decided.cib()), decided.decision().steps(), decided.decisionIndex());
      decided = search.trial(then, first);
    }
    return decided.decision();
  }

  private static boolean startsPromotable(SchedulingResult decided) {
    return decided.decision().steps().stream()
        .filter(step -> step.operation() == Operation.START)
        .anyMatch(step -> decided.decisionIndex().resources.get(step.resource()).isPromotable());
  }

  /** Supposes that the attempts under way succeed, which ends their bans. */
  private static Cib started(Cib cib) {
    SortedMap<String, NodeState> nodes = new TreeMap<>(cib.nodes());
    nodes.replaceAll((name, node) ->
        node.withResources(
            Maps.transformValues(
                node.resources(),
                state ->
                    state.retry() != null && ReportedResources.failcount(state) == 0
                        ? new ResourceState(Phase.STARTED, state.token(), 0, null)
                        : state)));
    return cib.withNodes(nodes);
  }
}
