package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.StopPatience;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.log.SafeLog;
import java.util.List;

/**
 * Waits for the running tasks of an activation's timer, which would overlap the successor. A
 * service cannot do that itself: the future of a cancelled task is done while the task still runs.
 *
 * <p>A task that outlasts the wait causes only a warning, because a failed stop would halt programs
 * that otherwise work. The node's own tasks for a job are not awaited, because cancelling a
 * statement can hang for as long as the database does. When the lease is ending, a demotion only
 * warns of its promotion's tasks, and the stop that may follow waits for them.
 */
final class TimerTasks {
  private static final SafeLog LOG = new SafeLog(TimerTasks.class);

  private TimerTasks() {}

  /** Waits after a stop or demotion has returned, and warns of a task that outlasts the wait. */
  static void await(String cluster, LeasedActivation ended, Effect.RunOperation operation) {
    ActivationTimer timer = ended.timer();
    // A task that has called System.exit waits for this stop, and does no more work.
    timer.running().stream().filter(ExitingThreads::isExiting).forEach(timer::giveUp);
    List<Thread> tasks = timer.running();
    if (tasks.isEmpty()) {
      return;
    }
    try {
      StopPatience.await(
          ended,
          operation.timeout(),
          timeout -> leavesTimeToStop(ended, operation) || timer.awaitRunning(timeout));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    // A task that began only after the stop finds its activation invalid.
    List<Thread> left = timer.running().stream().filter(tasks::contains).toList();
    if (!left.isEmpty()) {
      warn(cluster, operation.resource(), left.get(0));
    }
    if (!leavesTimeToStop(ended, operation)) {
      left.forEach(timer::giveUp);
    }
  }

  /** When the lease ends, a demotion shares the stop budget with the stop that may follow. */
  private static boolean leavesTimeToStop(LeasedActivation ended, Effect.RunOperation operation) {
    return operation.operation() == Operation.DEMOTE && ended.untilForcedStop().isZero();
  }

  private static void warn(String cluster, String resource, Thread task) {
    String place = Frames.describe(task.getStackTrace());
    LOG.warn(
        "cluster={} resource={} a task of its timer still runs{}, and may overlap the successor: let the task end when isValid() is false, or wait for the task in the stop",
        cluster,
        resource,
        place.isEmpty() ? "" : " at " + place);
  }
}
