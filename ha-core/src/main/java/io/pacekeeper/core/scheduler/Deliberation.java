package io.pacekeeper.core.scheduler;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.Decision.Step;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/**
 * A decision, and everything that it was made from.
 *
 * @param steps what may be begun now
 */
record Deliberation(
    Roster roster, History history, NodeStatus nodes, Decision decision, Set<Step> steps) {

  /**
   * Decides about a cluster. If carrying the decision out would only lead back to where the cluster
   * is now, what would move stays where it is.
   *
   * @param listScores whether the scores are wanted
   */
  static Deliberation of(Cib cib, Instant now, boolean listScores) {
    return of(cib, now, Set.of(), listScores);
  }

  /**
   * Decides about a cluster in which the DC leaves some resources alone.
   *
   * @param restless those resources
   */
  static Deliberation of(Cib cib, Instant now, Set<String> restless, boolean listScores) {
    Retries retries = Retries.decide(cib, each -> of(Roster.of(each), now, restless, listScores));
    Deliberation decided = retries.decided();
    Roster roster = decided.roster();
    Set<String> staying = new HashSet<>(RoundTrip.of(retries.cib(), decided, now));
    boolean more = !staying.isEmpty();
    staying.addAll(restless);
    while (more) {
      decided = of(roster, now, staying, listScores);
      // Others can take this as a reason to move, which they would not do otherwise.
      more = staying.addAll(decided.moving());
    }
    return decided;
  }

  /**
   * Decides about a cluster.
   *
   * @param staying the resources that are left where they are
   */
  static Deliberation of(Roster roster, Instant now, Set<String> staying, boolean listScores) {
    History history = History.of(roster, now, staying);
    NodeStatus nodes = NodeStatus.of(roster, history);
    Decision decision = Decision.of(roster, nodes, history, now, listScores);
    Set<Step> steps = new Withholding(roster, history).begun(decision);
    return new Deliberation(roster, history, nodes, decision, steps);
  }

  /** Returns the resources that anything is to be done with now. */
  Set<String> moving() {
    Set<String> moving = new HashSet<>();
    steps.forEach(step -> moving.add(roster.resources.get(step.resource()).id()));
    return moving;
  }
}
