package io.pacekeeper.core.scheduler.correction;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.scheduler.engine.Decision;
import io.pacekeeper.core.scheduler.engine.PendingStepFilter;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.engine.TurnCounts;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Hindsight;
import io.pacekeeper.core.scheduler.facts.NodeStatus;
import io.pacekeeper.core.scheduler.facts.Pins;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.Step;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The scheduler's main loop: runs the policy engine, and lets each {@link Correction} in turn
 * revise the result. All corrections share a limited number of engine calls. Every result of the
 * engine is safe and starts lost resources, so the loop can stop at any point.
 *
 * <p>See {@code docs/design/scheduler.md#one-loop-of-corrections}.
 */
@SuppressWarnings("ReferenceEquality") // A correction returns the same object if nothing changes.
public final class Search {
  /** How often one decision may run the engine. */
  static final int BUDGET = 100;

  /** Ends the trials of whichever correction is at work. */
  private static final class BudgetUsedUp extends RuntimeException {
    private static final long serialVersionUID = 1;

    BudgetUsedUp() {
      super(null, null, false, false);
    }
  }

  private final Instant now;
  private final boolean listScores;
  private final int budget;
  private final @Nullable TurnCounts others;
  private int passes;
  private @Nullable Instant recheckAt;

  /**
   * Creates the search for one decision.
   *
   * @param listScores whether the scores are wanted
   */
  public Search(Instant now, boolean listScores) {
    this(now, listScores, BUDGET);
  }

  public Search(Instant now, boolean listScores, int budget) {
    this(now, listScores, budget, null);
  }

  /**
   * Creates a search that decides about only some of the cluster's resources. {@code others}
   * supplies the load that the remaining resources put on the nodes.
   */
  public Search(Instant now, TurnCounts others) {
    this(now, false, BUDGET, others);
  }

  private Search(Instant now, boolean listScores, int budget, @Nullable TurnCounts others) {
    this.others = others;
    this.now = now;
    this.listScores = listScores;
    this.budget = budget;
  }

  /** The corrections for facts that the engine learns too late. They also apply to each trial. */
  private static List<Correction> hindsight() {
    return List.of(
        Correction.once((decided, search) ->
            new VacatedNodes(decided.decisionIndex(), search).improve(decided)),
        // Blocked starts come first, since a restart that only they cause is needless.
        Correction.once(CloneCorrections::blockStarts),
        Correction.once(AwaitedShards::pauseBalance),
        CloneCorrections::promoteAgain);
  }

  /** Corrections that start more services run before those that avoid moves. */
  private static List<Correction> corrections(boolean guarded) {
    List<Correction> all = new ArrayList<>(hindsight());
    all.add(Correction.once(AwaitedPrimaries::ban));
    all.add(Correction.once(PrimaryChoice::ban));
    all.add(Correction.once(GivenUpResources::ban));
    all.add(Correction.once(new Retries()));
    if (guarded) {
      all.add(LosingMoves::putOff);
      all.add(new OscillationCorrection());
      all.add(Correction.once(RunningStarts::spare));
      all.add(Correction.once(RunningJobs::spare));
    }
    return all;
  }

  /** Decides about a cluster. */
  public SchedulingResult decide(Cib cib) {
    return correct(run(DecisionIndex.of(cib), Pins.of(cib.restless())));
  }

  /** Decides about a cluster for which the engine has already run once. */
  public SchedulingResult correct(SchedulingResult first) {
    return correct(first, corrections(true));
  }

  /** Decides without the corrections that prevent moves. */
  public SchedulingResult decideUnguarded(Cib cib) {
    return correct(run(DecisionIndex.of(cib), Pins.NONE), corrections(false));
  }

  private SchedulingResult correct(SchedulingResult first, List<Correction> corrections) {
    SchedulingResult decided = first;
    for (Correction correction : corrections) {
      try {
        for (SchedulingResult next; (next = correction.revise(decided, this)) != decided; ) {
          decided = next;
        }
      } catch (BudgetUsedUp e) {
        decided = correction.conclude(decided, this);
      }
    }
    return decided;
  }

  /** Returns the decision about another input, with the hindsight that it needs. */
  SchedulingResult trial(DecisionIndex decisionIndex, Pins pins) {
    SchedulingResult decided = again(decisionIndex, pins.with(Hindsight.NONE));
    for (Correction correction : hindsight()) {
      for (SchedulingResult next; (next = correction.revise(decided, this)) != decided; ) {
        decided = next;
      }
    }
    return decided;
  }

  /** Runs a trial on another cluster, with the pins of a decision. */
  SchedulingResult trial(Cib cib, SchedulingResult like) {
    return trial(DecisionIndex.of(cib), like.pins());
  }

  /** Runs the engine once more on the input of a decision, with other hindsight. */
  SchedulingResult again(SchedulingResult decided, Hindsight hindsight) {
    return again(decided.decisionIndex(), decided.pins().with(hindsight));
  }

  /** Runs the engine on another input. */
  SchedulingResult again(DecisionIndex decisionIndex, Pins pins) {
    // One run is kept for the retries, in Correction.conclude.
    if (passes >= budget - 1) {
      throw new BudgetUsedUp();
    }
    return run(decisionIndex, pins);
  }

  /** Runs the engine once, whatever is left of the budget. */
  SchedulingResult run(DecisionIndex decisionIndex, Pins pins) {
    passes++;
    ReportedResources reported = ReportedResources.of(decisionIndex, now, pins);
    NodeStatus nodes = NodeStatus.of(decisionIndex, reported);
    return result(
        decisionIndex,
        reported,
        nodes,
        others == null
            ? Decision.of(decisionIndex, nodes, reported, now, listScores)
            : Decision.withScores(decisionIndex, nodes, reported, now, others::addTo));
  }

  /** Returns the result of one run of the engine. */
  public static SchedulingResult result(
      DecisionIndex decisionIndex,
      ReportedResources reported,
      NodeStatus nodes,
      Decision decision) {
    Set<Step> steps = new PendingStepFilter(decisionIndex, reported, decision).begun();
    return new SchedulingResult(decisionIndex, reported, nodes, decision, steps, Set.of());
  }

  Instant now() {
    return now;
  }

  /**
   * Records that an action is being delayed until {@code end}, so that the DC decides again then.
   */
  void waitsUntil(Instant end) {
    recheckAt = Claim.earlier(recheckAt, end);
  }

  /** Returns the earliest time passed to {@link #waitsUntil}, or null if there is none. */
  public @Nullable Instant recheckAt() {
    return recheckAt;
  }

  /** Returns how often the engine has run. */
  public int passes() {
    return passes;
  }
}
