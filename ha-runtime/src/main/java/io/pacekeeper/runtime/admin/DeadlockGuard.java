package io.pacekeeper.runtime.admin;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.PromotionPolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.Refusals;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.operation.RunningOperations;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a change from waiting for an operation of its own node that may be waiting for the change.
 */
record DeadlockGuard(RunningOperations operations) {
  static final DeadlockGuard NONE = new DeadlockGuard(RunningOperations.NONE);

  private static final Duration LAST_MOMENT = Duration.ofSeconds(3);

  /** Ends the wait of a thread. It is no failure of the change, so nothing is undone. */
  static final class WaitEnded extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** What is left of the change. */
    final transient Verb rest;

    WaitEnded(String message, Verb rest) {
      super(message);
      this.rest = rest;
    }
  }

  /** Refuses a step that would wait for the operation of the calling thread. */
  void requireMayWait(Plan plan, ClusterView view) {
    RunningOperations.Call own = operations.current();
    if (own != null && plan.waitsFor(own.resource(), own.operation(), view)) {
      throw Refusals.nothingChanged(
          "%s cannot wait for the cluster, which waits for it; use applyAsync"
              .formatted(describe(own)));
    }
  }

  /**
   * Ends a wait if a stop or demotion is about to time out. Nothing shows which threads that waits
   * for, so this comes late, and spares most stops that are only slow.
   */
  void check(ClusterView view, Verb rest) {
    for (RunningOperations.Call call : operations.all()) {
      Duration timeout = timeout(view, call);
      Duration left = timeout == null ? Duration.ZERO : timeout.minus(operations.elapsed(call));
      if (timeout != null
          && !left.isNegative()
          && left.compareTo(timeout.dividedBy(4)) <= 0
          && left.compareTo(LAST_MOMENT) <= 0) {
        throw new WaitEnded(
            "stopped waiting, because %s on this node is about to time out and may be waiting for this thread"
                .formatted(describe(call)),
            rest);
      }
    }
  }

  private static @Nullable Duration timeout(ClusterView view, RunningOperations.Call call) {
    ResourceDefinition definition = view.cib().resources().get(call.resource());
    if (definition != null && call.operation() == Operation.STOP) {
      return definition.stop().timeout();
    }
    ClonePolicy cloning = definition == null ? null : definition.cloning();
    PromotionPolicy promotion = cloning == null ? null : cloning.promotion();
    return promotion != null && call.operation() == Operation.DEMOTE
        ? promotion.demote().timeout()
        : null;
  }

  private static String describe(RunningOperations.Call call) {
    return "the %s of %s"
        .formatted(call.operation().name().toLowerCase(Locale.ROOT), call.resource());
  }
}
