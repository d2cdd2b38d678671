package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.StopPatience;
import java.time.Duration;
import java.util.List;

/**
 * Ends the tasks of an activation's timer after a stop or demotion, so that none is still running
 * when the service starts on another node. This is part of the stop or demotion, and must finish
 * within that operation's timeout. The {@linkplain OwnRuns runs of the service's jobs} count as
 * such tasks.
 *
 * <p>A service cannot reliably do this itself. The future of a cancelled task reports that it is
 * done even while the task is still running, and that task can schedule another one.
 *
 * <p>Pacekeeper also schedules timer tasks of its own for a job, for example to cancel an SQL
 * statement. The stop does not wait for those, because they can hang for as long as the database
 * does.
 */
final class TimerTasks {
  /** How often to check whether a task is itself waiting for the stop, which would deadlock. */
  private static final Duration LOOK_EVERY = Duration.ofMillis(100);

  private final LeasedActivation ended;
  private final ActivationTimer timer;
  private final OperationCall call;
  private final RunningOperations operations;

  /**
   * Creates the cleanup for the timer of an activation that has ended.
   *
   * @param call the stop or demotion, whose method has returned
   */
  TimerTasks(LeasedActivation ended, OperationCall call, RunningOperations operations) {
    this.ended = ended;
    this.timer = ended.timer();
    this.call = call;
    this.operations = operations;
  }

  /** Closes the timer, and waits for its running tasks. Interrupts them if they take too long. */
  void end() throws InterruptedException {
    timer.close();
    if (anyRuns() && !StopPatience.await(ended, call.operation().timeout(), this::awaitPatiently)) {
      timer.interruptRunning();
      while (anyRuns()) {
        timer.awaitRunning(LOOK_EVERY);
      }
    }
  }

  private boolean awaitPatiently(Duration timeout) throws InterruptedException {
    long until = timer.nanoTime() + timeout.toNanos();
    while (anyRuns()) {
      long left = until - timer.nanoTime();
      if (left <= 0 || sharesTheBudget()) {
        return false;
      }
      timer.awaitRunning(Duration.ofNanos(Math.min(left, LOOK_EVERY.toNanos())));
    }
    return true;
  }

  /** When the lease ends, a demotion shares the stop budget with the stop that may follow. */
  private boolean sharesTheBudget() {
    return call.operation().operation() == Operation.DEMOTE && ended.untilForcedStop().isZero();
  }

  private boolean anyRuns() {
    timer.running().stream().filter(this::waitsForTheStop).forEach(timer::giveUp);
    List<Thread> tasks = timer.running();
    call.waitsFor(tasks.isEmpty() ? null : tasks.get(0));
    return !tasks.isEmpty();
  }

  private boolean waitsForTheStop(Thread task) {
    return ExitingThreads.isExiting(task)
        || operations.isAwaitedBy(task, ended.resource(), call.operation().operation());
  }
}
