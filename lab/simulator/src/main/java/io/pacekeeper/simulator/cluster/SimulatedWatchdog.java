package io.pacekeeper.simulator.cluster;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.companion.OuterWatchdog;
import io.pacekeeper.runtime.lease.Watchdog;
import io.pacekeeper.testkit.time.ProcessTimeline;
import io.pacekeeper.testkit.time.SkewedClock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The watchdog of a simulated process: ends it when it is to be halted, a little late as a thread
 * is that has to be scheduled, but within the kill budget.
 */
final class SimulatedWatchdog implements Watchdog {
  private final ProcessTimeline timeline;
  private final SkewedClock clock;
  private final SeededRandom random;
  private final long killBudgetNanos;
  private final CompanionSupervisor companionSupervisor;
  private final Consumer<String> end;
  private Effect.@Nullable WatchdogDeadlines deadlines;
  private boolean halted;

  /**
   * Makes a guard.
   *
   * @param killBudgetNanos how long before the lease's end the process is ended; it is late by half
   *     of that at most
   * @param companionSupervisor tells the companion, which kills the process if it is still alive
   *     later
   * @param end ends the process
   */
  SimulatedWatchdog(
      ProcessTimeline timeline,
      SkewedClock clock,
      SeededRandom random,
      long killBudgetNanos,
      CompanionSupervisor companionSupervisor,
      Consumer<String> end) {
    this.timeline = timeline;
    this.clock = clock;
    this.random = random;
    this.killBudgetNanos = killBudgetNanos;
    this.companionSupervisor = companionSupervisor;
    this.end = end;
  }

  @Override
  public void set(Effect.WatchdogDeadlines newest) {
    boolean same = newest.equals(deadlines);
    deadlines = newest;
    companionSupervisor.watch(
        new OuterWatchdog.Watched(
            newest.incarnation(), newest.haltAtNanos() + 3 * killBudgetNanos / 4, newest.armed()));
    if (!same && newest.halts()) {
      long due = clock.driverNanosAt(newest.haltAtNanos()) - timeline.nanos();
      timeline.after(Math.max(0, due) + random.between(0, killBudgetNanos / 2), this::look);
    }
  }

  @Override
  public void halt(String reason) {
    if (!halted) {
      halted = true;
      companionSupervisor.kill(now() + 3 * killBudgetNanos / 4, reason);
      timeline.after(random.between(0, killBudgetNanos / 2), () -> end.accept(reason));
    }
  }

  /** Ends the process if that is due: on time, or before anything else when it is resumed. */
  void look() {
    if (isOver()) {
      end.accept("its guard halts it, because its lease is about to end");
    }
  }

  /** Returns whether an operation may begin now. */
  boolean permits(Operation operation) {
    Effect.WatchdogDeadlines current = deadlines;
    return current != null
        && (operation == Operation.STOP
            || operation == Operation.DEMOTE
            || (operation == Operation.MONITOR && now() - current.stopAtNanos() < 0)
            || now() - current.beginUntilNanos() < 0);
  }

  /** Returns whether the process has to be gone by now. */
  boolean isOver() {
    Effect.WatchdogDeadlines current = deadlines;
    return halted || (current != null && current.armed() && now() - current.haltAtNanos() >= 0);
  }

  /** Returns whether the lease has not ended, as its holder counts. */
  boolean hasValidLease() {
    Effect.WatchdogDeadlines current = deadlines;
    return current != null && now() - current.killAtNanos() - killBudgetNanos < 0;
  }

  /** Returns the time until the process is halted, as the node's status shows it. */
  long remainingNanos() {
    Effect.WatchdogDeadlines current = deadlines;
    return current == null || halted ? 0 : current.killAtNanos() - now();
  }

  long stopNanos() {
    Effect.WatchdogDeadlines current = deadlines;
    return current == null || halted ? 0 : current.stopAtNanos() - now();
  }

  private long now() {
    return clock.now().nanos();
  }
}
