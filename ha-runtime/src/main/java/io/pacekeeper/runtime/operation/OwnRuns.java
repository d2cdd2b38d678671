package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.internal.ActivationTimer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The runs of the jobs in a service's class, during one activation of that service. They call the
 * service's object, so they count as tasks of its timer, and the stop waits for them in {@link
 * TimerTasks}. Thread-safe.
 */
final class OwnRuns {
  private final ActivationTimer timer;

  // Guarded by this.
  private final Map<Thread, Runnable> interrupts = new HashMap<>();
  private boolean ended;

  OwnRuns(ActivationTimer timer) {
    this.timer = timer;
  }

  /** Adds the run of the calling thread. Returns false after {@link #interruptAll}. */
  synchronized boolean enter(Runnable interrupt) {
    if (!ended) {
      interrupts.put(Thread.currentThread(), interrupt);
      timer.adopt(Thread.currentThread());
    }
    return !ended;
  }

  void leave() {
    synchronized (this) {
      interrupts.remove(Thread.currentThread());
    }
    timer.giveUp(Thread.currentThread());
  }

  /**
   * Interrupts the runs, and admits no more. Call it before the stop method, which may need a lock
   * that a run holds. A planned move finds no run, because the jobs have stopped first.
   */
  void interruptAll() {
    List<Runnable> all;
    synchronized (this) {
      ended = true;
      all = List.copyOf(interrupts.values());
    }
    // Without the lock, because a job holds its own lock when it enters.
    all.forEach(Runnable::run);
  }
}
