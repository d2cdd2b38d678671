package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.runtime.lease.OperationGuard;
import io.pacekeeper.runtime.log.LogContext;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Starts and stops a resource that does nothing, so that the JVM has compiled that code before the
 * first failover.
 */
public final class OperationWarmup {
  private static final int TIMES = 100;
  private static final String ID = "warmup";

  private OperationWarmup() {}

  /** Runs on the caller's thread, and touches nothing of the real node. */
  public static void play(LogContext log) {
    play(log, answer -> {});
  }

  static void play(LogContext log, Consumer<Input> answers) {
    Unlimited unlimited = new Unlimited();
    ThreadedOperationRunner runner =
        new ThreadedOperationRunner(
            log,
            LeaseOptions.ofLength(LeaseOptions.DEFAULT_LENGTH),
            unlimited,
            unlimited,
            new ActiveResources(() -> {}),
            new Observers());
    runner.add(Resource.whileOpen(ID, activation -> () -> {}).build());
    for (long token = 1; token <= TIMES; token++) {
      runner.run(new Effect.RunOperation(token, Operation.START, ID, token, ID), answers);
      runner.revoke(new Effect.RevokeActivation(ID, token));
      runner.run(new Effect.RunOperation(token, Operation.STOP, ID, token, ID), answers);
    }
  }

  private static final class Unlimited implements OperationGuard, TaskThreads {
    /** Only its clock is read, so it starts no thread. */
    private final ServiceTimer timer = new SystemTimer(ID, Duration.ZERO, Thread::start);

    @Override
    public boolean awaitOuterGuard() {
      return true;
    }

    @Override
    public long beginNanos() {
      return Long.MAX_VALUE;
    }

    @Override
    public boolean isOver() {
      return false;
    }

    @Override
    public long remainingNanos() {
      return Long.MAX_VALUE;
    }

    @Override
    public void set(Effect.Guard deadlines) {}

    @Override
    public void halt(String reason) {}

    @Override
    public ServiceTimer timer() {
      return timer;
    }

    @Override
    public void check(Runnable action) {
      action.run();
    }

    @Override
    public void execute(Runnable action) {
      action.run();
    }
  }
}
