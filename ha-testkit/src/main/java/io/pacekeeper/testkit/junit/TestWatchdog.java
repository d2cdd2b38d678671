package io.pacekeeper.testkit.junit;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.lease.OperationWatchdog;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Ends a node of a test where the production watchdog would halt its JVM. */
final class TestWatchdog implements OperationWatchdog {
  private final World world;
  private final Consumer<Effect.@Nullable Halt> halted;
  private volatile Effect.@Nullable WatchdogDeadlines deadlines;
  private volatile boolean over;

  /**
   * Creates a guard.
   *
   * @param halted called once on the nodes' thread, with the reason; null if the lease has ended
   */
  TestWatchdog(World world, Consumer<Effect.@Nullable Halt> halted) {
    this.world = world;
    this.halted = halted;
  }

  @Override
  public void set(Effect.WatchdogDeadlines newest) {
    deadlines = newest;
    if (newest.halts()) {
      world.timeline().after(newest.haltAtNanos() - now(), this::look);
    }
  }

  private void look() {
    if (!over && isOver()) {
      over = true;
      halted.accept(null);
    }
  }

  @Override
  public void halt(String reason) {
    halt(new Effect.Halt(reason));
  }

  @Override
  public void halt(Effect.Halt halt) {
    over = true;
    world.soon(() -> halted.accept(halt));
  }

  /** Takes the lease away, because the node is gone. */
  void end() {
    over = true;
  }

  @Override
  public boolean awaitOuterWatchdog() {
    return true;
  }

  @Override
  public long beginNanos() {
    Effect.WatchdogDeadlines current = deadlines;
    return current == null || over ? 0 : current.beginUntilNanos() - now();
  }

  @Override
  public long stopNanos() {
    Effect.WatchdogDeadlines current = deadlines;
    return current == null || over ? 0 : current.stopAtNanos() - now();
  }

  @Override
  public boolean isOver() {
    Effect.WatchdogDeadlines current = deadlines;
    return over || (current != null && current.armed() && now() - current.haltAtNanos() >= 0);
  }

  @Override
  public long remainingNanos() {
    Effect.WatchdogDeadlines current = deadlines;
    return current == null || over ? 0 : current.killAtNanos() - now();
  }

  @Override
  public long haltNanos() {
    Effect.WatchdogDeadlines current = deadlines;
    return current == null || over ? 0 : current.haltAtNanos() - now();
  }

  private long now() {
    return world.clock().nanoTime();
  }
}
