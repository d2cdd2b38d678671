package io.pacekeeper.core.whatif;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.policy.report.SimulationText;
import io.pacekeeper.core.policy.simulate.Change;
import io.pacekeeper.core.scheduler.Inspection;
import io.pacekeeper.core.scheduler.Scheduler;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates what the cluster would do, and its state afterwards. It repeats the decisions of the
 * live scheduler until nothing is left to do. It does not affect the cluster.
 *
 * @param cib the cluster that was decided about, with the changes made
 * @param inspection what was decided about it
 * @param revised the cluster once that is done, and whatever follows from it
 * @param summary all of it in words
 * @param complete whether it comes to rest; if not, there is always something more to do
 */
public record ClusterSimulation(
    Cib cib, Inspection inspection, Cib revised, String summary, boolean complete) {
  /**
   * Changes a cluster, decides about it and plays the decision through.
   *
   * @param changes what is changed before; the status is shown as it is without
   * @throws IllegalArgumentException if a change names what there is not; it says so in a sentence
   */
  public static ClusterSimulation of(Cib cib, List<Change> changes, Instant now) {
    SimulationText text = new SimulationText().append(StatusLines.banner(cib));
    text.append(StatusLines.of(cib, "Current cluster status"));
    ChangedCib changed = ChangedCib.of(cib, changes, now);
    if (!changes.isEmpty()) {
      text.section("Performing Requested Modifications", changed.lines());
    }
    Inspection first = Scheduler.inspect(changed.cib(), now);
    text.section("Transition Summary", summaryLines(changed.cib(), first));
    Cib revised = changed.cib();
    String title = "Executing Cluster Transition";
    int made = 0;
    for (PlayedDecision step : PlayedDecision.beginningWith(first.transition(), revised, now)) {
      made++;
      text.section(title, step.played().lines());
      title = "Executing the Transition that follows";
      revised = step.played().cib();
    }
    text.append("\n").append(StatusLines.of(revised, "Revised Cluster Status"));
    // A sequence ends before the limit only if the cluster has come to rest.
    boolean complete =
        made < PlayedDecision.MAX_DECISIONS || Scheduler.schedule(revised, now).actions().isEmpty();
    return new ClusterSimulation(changed.cib(), first, revised, text.toString(), complete);
  }

  /** Returns the actions of a decision about a cluster, in the form of {@link #transition}. */
  public static List<String> lines(Cib cib, Inspection inspection) {
    return SummaryLines.of(cib, inspection);
  }

  private static List<String> summaryLines(Cib cib, Inspection inspection) {
    List<String> lines = new ArrayList<>(SummaryLines.of(cib, inspection));
    Instant recheckAt = inspection.transition().recheckAt();
    if (recheckAt != null) {
      String why =
          cib.shards().balancedFrom().containsValue(recheckAt)
              ? "shards may move for balance"
              : "a failure expires";
      lines.add("Next decision at " + recheckAt + ", when " + why);
    }
    return lines;
  }

  /** Returns the planned actions, one line for each node and resource. */
  public List<String> transition() {
    return SummaryLines.of(cib, inspection);
  }

  /** Returns the present and the planned node of each resource and instance. */
  public List<Outlook> outlook() {
    return Outlook.of(this);
  }

  /** Returns the transition as a Graphviz graph. */
  public String dot() {
    return GraphDrawing.of(inspection);
  }

  /** Returns the scores, one line for each resource and node. */
  public String scores() {
    return inspection.scores();
  }
}
