package io.pacekeeper.core.policy.simulate;

import io.pacekeeper.core.policy.PolicyDecision;
import io.pacekeeper.core.policy.PolicyEngine;
import io.pacekeeper.core.policy.model.PolicyInput;
import io.pacekeeper.core.policy.report.SimulationText;
import io.pacekeeper.core.policy.report.StatusText;
import io.pacekeeper.core.policy.rule.RuleTime;
import io.pacekeeper.core.policy.unpack.Unpacked;
import io.pacekeeper.core.policy.unpack.Unpacking;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;

/**
 * A Simulation is a decision, and what the cluster would be like once it was carried out.
 *
 * @param decision what was decided
 * @param summary all of it in words
 * @param complete whether all of it can be carried out; if not, actions wait for each other
 */
public record Simulation(PolicyDecision decision, String summary, boolean complete) {
  /**
   * Applies hypothetical changes to a cluster, makes a decision, and simulates its execution; see
   * {@link WhatIf}.
   *
   * @param changes the changes to apply before deciding; the printed current status does not
   *     include them
   * @param clock the current time in seconds since the epoch. If the input records its own date,
   *     the decision uses that date, and only the simulated execution uses this time
   */
  public static Simulation of(PolicyInput input, List<Change> changes, long clock, ZoneId zone) {
    Long recorded = input.header().executionDate();
    RuleTime time = new RuleTime(recorded == null ? clock : recorded, zone);
    String date =
        recorded == null
            ? ""
            : SimulationText.executionDate(Instant.ofEpochSecond(recorded).atZone(zone));
    for (Change change : changes) {
      if (change instanceof Change.Time other) {
        time = new RuleTime(other.seconds(), zone);
        date = "Setting effective cluster time: " + other.said() + '\n';
      }
    }
    Unpacked unpacked = Unpacking.unpack(input, time);
    SimulationText text = new SimulationText().append(date).append(banner(unpacked));
    text.append(StatusText.of(unpacked.working(), "Current cluster status", true));
    WhatIf changed = WhatIf.of(input, changes, clock);
    if (!changes.isEmpty()) {
      if (!changed.lines().isEmpty()) {
        text.section("Performing Requested Modifications", changed.lines());
        text.append(date);
      }
      unpacked = Unpacking.unpack(changed.input(), time);
    }
    PolicyDecision decision = PolicyEngine.decide(unpacked, true);
    text.section("Transition Summary", decision.transition());
    Execution execution =
        Execution.of(decision.working(), changed.input(), decision.graph().actions(), clock);
    text.section("Executing Cluster Transition", execution.lines());
    text.append(date).append("\n");
    Unpacked revised = Unpacking.unpack(execution.result(), time);
    text.append(StatusText.of(revised.working(), "Revised Cluster Status", false));
    return new Simulation(decision, text.toString(), execution.complete());
  }

  private static String banner(Unpacked unpacked) {
    String counts = StatusText.disabledAndBlocked(unpacked.working());
    StringBuilder text = new StringBuilder();
    if (unpacked.working().options().maintenanceMode()) {
      text.append(SimulationText.MAINTENANCE).append(counts.isEmpty() ? "" : "\n");
    }
    text.append(counts.isEmpty() ? "" : counts + '\n');
    return text.append(text.length() == 0 ? "" : "\n").toString();
  }

  /** Returns a cluster as it is after the next transition. */
  public static WorkingSet outcome(PolicyInput input, RuleTime time) {
    PolicyDecision decision = PolicyEngine.decide(input, time);
    Execution execution =
        Execution.of(decision.working(), input, decision.graph().actions(), time.seconds());
    return Unpacking.unpack(execution.result(), time).working();
  }
}
