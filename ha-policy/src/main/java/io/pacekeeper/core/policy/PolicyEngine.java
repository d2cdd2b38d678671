package io.pacekeeper.core.policy;

import io.pacekeeper.core.policy.action.ActionCreation;
import io.pacekeeper.core.policy.action.InternalOrderings;
import io.pacekeeper.core.policy.action.NodeActions;
import io.pacekeeper.core.policy.action.Notifications;
import io.pacekeeper.core.policy.action.Probes;
import io.pacekeeper.core.policy.assign.Assignment;
import io.pacekeeper.core.policy.assign.NodeCriteria;
import io.pacekeeper.core.policy.assign.ScoreListing;
import io.pacekeeper.core.policy.assign.ScoreText;
import io.pacekeeper.core.policy.change.ConfigChanges;
import io.pacekeeper.core.policy.constraint.Constraints;
import io.pacekeeper.core.policy.graph.TransitionGraph;
import io.pacekeeper.core.policy.model.PolicyInput;
import io.pacekeeper.core.policy.order.OrderingStage;
import io.pacekeeper.core.policy.report.TransitionText;
import io.pacekeeper.core.policy.rule.RuleTime;
import io.pacekeeper.core.policy.unpack.Unpacked;
import io.pacekeeper.core.policy.unpack.Unpacking;
import io.pacekeeper.core.policy.working.Reasons;
import io.pacekeeper.core.policy.working.WorkingSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides where resources should run, and which actions are needed to get them there. It follows
 * the rules of the cluster manager Pacemaker. The only inputs are the cluster's state and the time.
 *
 * <p>The results differ from those of Pacemaker 3.0.3's simulator, {@code crm_simulate}, in the
 * following known cases. The list uses Pacemaker's terms.
 *
 * <ul>
 *   <li>If no member of a promotable group can be promoted, Pacemaker probes the group as if it
 *       were a single resource.
 *   <li>Pacemaker can ignore an optional colocation of the promoted role of a group with {@code
 *       collocated=false}. This engine counts it.
 *   <li>If instances of a clone are unmanaged, the summary can list a notification's pseudo-action
 *       or a cancelled monitor at another place. The graph is the same.
 *   <li>If capacity counts, Pacemaker can print more scores of -INFINITY for an instance of a
 *       promotable group that has a stopped member.
 *   <li>In two randomly generated test clusters, a promotion score differs for unknown reasons, but
 *       the actions are the same. In one, an inactive instance of a promotable group in maintenance
 *       has -INFINITY in Pacemaker and INFINITY here. In the other, an instance that is colocated
 *       with a cloned group by a node attribute has 221 in Pacemaker and 121 here. The generator
 *       numbers these clusters 676 and 892.
 *   <li>If a rule has a time without a date, this engine takes the date from its input. Pacemaker
 *       takes it from the system clock.
 *   <li>A recurring operation called {@code delete}, and a history entry without {@code id}, are
 *       handled differently.
 *   <li>If a node's history lists a resource twice, this engine shows it once.
 *   <li>To add up scores, Pacemaker follows every chain of colocations, which can take exponential
 *       time. This engine stops after 100,000 chains, and then counts only directly colocated
 *       resources.
 *   <li>This engine prints no messages about changed fence devices during unfencing.
 * </ul>
 */
public final class PolicyEngine {
  private PolicyEngine() {}

  /** Decides about a cluster as it is at a time. */
  public static PolicyDecision decide(PolicyInput input, RuleTime time) {
    return decide(Unpacking.unpack(input, time), true);
  }

  /**
   * Decides about a cluster whose status has been unpacked; the working set is used up.
   *
   * @param listScores whether the scores are wanted
   */
  public static PolicyDecision decide(Unpacked unpacked, boolean listScores) {
    ScoreText scores = listScores ? new ScoreText(unpacked.working()) : null;
    return decide(unpacked, scores, scores, true);
  }

  /**
   * Decides about a cluster whose status has been unpacked; the working set is used up.
   *
   * @param listing is told the scores
   */
  public static PolicyDecision decide(Unpacked unpacked, ScoreListing listing) {
    return decide(unpacked, listing, null, true);
  }

  /**
   * Decides about a cluster whose status has been unpacked, and in which nothing has to be found
   * out: no resource has parameters that could have changed, and none could be active where nobody
   * says so. The working set is used up.
   *
   * @param listScores whether the scores are wanted
   */
  public static PolicyDecision decideWhatIsKnown(Unpacked unpacked, boolean listScores) {
    ScoreText scores = listScores ? new ScoreText(unpacked.working()) : null;
    return decide(unpacked, scores, scores, false);
  }

  private static PolicyDecision decide(
      Unpacked unpacked,
      @Nullable ScoreListing listing,
      @Nullable ScoreText scores,
      boolean looksFurther) {
    WorkingSet working = unpacked.working();
    Reasons reasons = working.reasons();
    if (reasons != null) {
      reasons.begin(working);
    }
    Constraints.unpack(working, unpacked.parameters());
    NodeCriteria.apply(working, unpacked.failCounts()::effective);
    Constraints.addInternalColocations(working);
    InternalOrderings.add(working);
    if (looksFurther) {
      ConfigChanges.apply(unpacked);
    }
    Assignment assignment = new Assignment(working, listing);
    assignment.run();
    Notifications notifications = new Notifications(working);
    if (looksFurther) {
      Probes.create(working);
      unpacked.failCounts().clearOrphans();
    }
    ActionCreation.create(working, notifications);
    NodeActions.create(working, notifications);
    OrderingStage.apply(working, assignment);
    if (looksFurther) {
      TransitionText.settle(working);
    }
    TransitionGraph graph = TransitionGraph.of(working, notifications);
    return new PolicyDecision(working, graph, scores == null ? "" : scores.toString());
  }
}
