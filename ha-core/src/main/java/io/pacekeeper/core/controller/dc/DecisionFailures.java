package io.pacekeeper.core.controller.dc;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.history.HistoryWriter;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.Notices;
import io.pacekeeper.core.controller.state.Outbox;

/**
 * Keeps the DC alive when the scheduler throws or takes too long. Ending the DC would not help,
 * because the next DC would fail on the same input. Instead, running services keep running, and the
 * node reports the problem: once in the log, and in the status until a decision succeeds.
 *
 * <p>After an exception, the DC orders nothing until the cluster changes. If the scheduler is only
 * slow, the DC waits for it, and meanwhile goes on confirming the deaths of nodes. The DC uses the
 * late result, unless the cluster has changed during the wait.
 */
final class DecisionFailures {
  private static final String OWN_CODE = "io.pacekeeper.";

  private final NodeIdentity self;
  private final Outbox out;
  private final Notices notices;
  private final HistoryWriter history;
  private boolean failed;
  private boolean answered;

  DecisionFailures(NodeIdentity self, Outbox out, Notices notices, HistoryWriter history) {
    this.self = self;
    this.out = out;
    this.notices = notices;
    this.history = history;
  }

  /** Runs a part of a decision, and returns whether nothing has thrown out of it. */
  boolean survives(Runnable part) {
    try {
      part.run();
      return true;
    } catch (RuntimeException | Error e) {
      failed(e);
      return false;
    }
  }

  /**
   * A decision is over. So is the problem, if the scheduler has answered and nothing has failed.
   */
  void concluded() {
    if (answered && !failed && notices.decisionProblem() != null) {
      notices.setDecisionProblem(null);
      history.decision("the DC can decide again");
    }
    failed = false;
    answered = false;
  }

  void schedulerAnswered() {
    answered = true;
  }

  void failed(Throwable cause) {
    if (cause instanceof OutOfMemoryError e) {
      throw e; // Nothing works any more, on this node only.
    }
    failed(describe(cause));
  }

  void failed(String why) {
    failed = true;
    // One failure can look different each time, so only the first one is told.
    if (notices.decisionProblem() == null) {
      String problem =
          "this node is the DC and cannot decide what to start or stop (%s), so everything is left as it is: undo the last change of the configuration or of an application, and report this error"
              .formatted(why);
      notices.setDecisionProblem(problem);
      out.publish(new ClusterEvent.Warned(self.node(), problem, Warning.Kind.DECISION));
      history.decision("the DC cannot decide: " + why);
    }
  }

  private static String describe(Throwable problem) {
    for (StackTraceElement frame : problem.getStackTrace()) {
      if (frame.getClassName().startsWith(OWN_CODE) && frame.getLineNumber() > 0) {
        return "%s in %s.%s, line %s"
            .formatted(problem, frame.getClassName(), frame.getMethodName(), frame.getLineNumber());
      }
    }
    return problem.toString();
  }
}
