package io.pacekeeper.core.controller.dc;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.state.NodeContext;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the DC alive when a decision throws. A decision follows from what is declared, configured
 * and reported, so the next DC would fail on the same if this one ended. Instead, what runs keeps
 * running, and the node says what is wrong: once in the log, and in the status until a decision
 * succeeds.
 */
final class DecisionFailures {
  private static final String OWN_CODE = "io.pacekeeper.";

  private final NodeContext self;
  private final HistoryWriter history;
  private boolean failed;

  DecisionFailures(NodeContext self, HistoryWriter history) {
    this.self = self;
    this.history = history;
  }

  /** Makes a decision, and returns whether nothing has thrown out of it. */
  boolean survives(Runnable decision) {
    failed = false;
    Boolean done =
        attempt(
            () -> {
              decision.run();
              return true;
            });
    if (!failed && self.decisionProblem() != null) {
      self.setDecisionProblem(null);
      history.decision("the DC can decide again");
    }
    return done != null;
  }

  /** Returns the result of a part of the decision, or null if that throws. */
  <T> @Nullable T attempt(Supplier<T> part) {
    try {
      return part.get();
    } catch (OutOfMemoryError e) {
      throw e; // Nothing works any more, on this node only.
    } catch (RuntimeException | Error e) {
      failed = true;
      // One failure can look different each time, so only the first one is told.
      if (self.decisionProblem() == null) {
        String problem =
            "this node is the DC and cannot decide what to start or stop (%s): everything is left as it is; undo the last change of the configuration or of an application, and report this error"
                .formatted(describe(e));
        self.setDecisionProblem(problem);
        self.out.publish(new ClusterEvent.Warned(self.node(), problem, Warning.Kind.DECISION));
        history.decision("the DC cannot decide: " + describe(e));
      }
      return null;
    }
  }

  private static String describe(Throwable problem) {
    for (StackTraceElement frame : problem.getStackTrace()) {
      if (frame.getClassName().startsWith(OWN_CODE)) {
        return "%s in %s.%s, line %s"
            .formatted(problem, frame.getClassName(), frame.getMethodName(), frame.getLineNumber());
      }
    }
    return problem.toString();
  }
}
