package io.pacekeeper.runtime.admin;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.admin.ActionRecorder;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.Ending;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.log.SafeLog;

/** Puts one change into the history: with each of its writes, and at its end with its outcome. */
final class RecordedAction {
  private static final SafeLog LOG = new SafeLog(RecordedAction.class);
  private static final int MAX_ATTEMPTS = 100;

  private final StoreConnection store;
  private final Requester caller;

  /** Whether a write of the change may have recorded it. */
  private boolean recorded;

  /** Whether it was recorded without an outcome, because it goes on after that write. */
  private boolean open;

  RecordedAction(StoreConnection store, Requester caller) {
    this.store = store;
    this.caller = caller;
  }

  /** Takes over a change that another thread has begun, and may have recorded. */
  void resume() {
    recorded = true;
    open = true;
  }

  /** Returns the transaction of a step that was planned from this view. */
  Transaction transaction(Plan plan, ClusterView view) {
    boolean complete = !open && plan.goal() == null && plan.next() == null;
    Transaction own = plan.transaction(view);
    Transaction all = new ActionRecorder(view, caller).recording(own, complete);
    if (!all.equals(own)) {
      recorded = true;
      open = !complete;
    }
    return all;
  }

  /** Records the outcome. If that fails, the change still has it, and the history shows none. */
  void conclude(Ending ending, String outcome) {
    // Without the store, the attempt would only delay the answer by another timeout.
    if (!recorded || ending == Ending.UNKNOWN || (ending == Ending.DONE && !open)) {
      return;
    }
    boolean interrupted = Thread.interrupted();
    try {
      for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
        Transaction write =
            new ActionRecorder(store.read(), caller.id()).concluding(ending, outcome);
        if (write == null || !(store.commit(write) instanceof Input.Conflicted)) {
          return;
        }
      }
    } catch (HaException e) {
      LOG.warn("the history lacks the outcome of a change: {}", e.getMessage());
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
