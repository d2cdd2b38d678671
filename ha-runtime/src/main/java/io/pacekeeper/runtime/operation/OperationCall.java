package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * One call of an operation, from its order to its return. An interrupt reaches the thread only
 * while it runs the application's code, so that it never affects the thread's next task.
 */
final class OperationCall {
  private final Effect.RunOperation operation;
  private final ReentrantLock lock = new ReentrantLock();

  /**
   * The thread that runs the application's code. This field and the following ones are guarded by
   * the lock.
   */
  private @Nullable Thread thread;

  private boolean interrupted;
  private boolean shielded;
  private @Nullable Long returnByNanos;
  private final CompletableFuture<@Nullable Void> entered = new CompletableFuture<>();

  private volatile @Nullable Thread awaitedTask;

  OperationCall(Effect.RunOperation operation) {
    this.operation = operation;
  }

  Effect.RunOperation operation() {
    return operation;
  }

  /** Returns what messages call it, such as {@code stop}. */
  String name() {
    Callback callback = operation.callback();
    return callback != null
        ? callback.name()
        : operation.operation().name().toLowerCase(Locale.ROOT);
  }

  /**
   * Called before the application's code. Returns false if the call was interrupted before it
   * began.
   */
  boolean begin() {
    lock.lock();
    try {
      if (interrupted) {
        return false;
      }
      Thread.interrupted();
      thread = Thread.currentThread();
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Called when nothing is left to wait for before the application's method. */
  void enter() {
    entered.complete(null);
  }

  /** Runs an action as soon as the application's method is called. */
  @SuppressWarnings("FutureReturnValueIgnored")
  void whenEntered(Runnable action) {
    entered.thenRun(action);
  }

  /** Called after the application's code has returned. */
  void end() {
    lock.lock();
    try {
      thread = null;
      Thread.interrupted();
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether the application's code will never return, because it ends the JVM. */
  boolean isExiting() {
    Thread running = running();
    return running != null
        && (ExitingThreads.isExiting(ProxyThread.actingFor(running))
            || (operation.operation() == Operation.STOP
                && ExitingThreads.isBodyExiting(operation.resource())));
  }

  /** Returns where the application's code is now; empty if it does not run. */
  StackTraceElement[] trace() {
    Thread running = running();
    return running == null
        ? new StackTraceElement[0]
        : ProxyThread.actingFor(running).getStackTrace();
  }

  /**
   * Describes where the application's code is blocked: a code location, or the method whose {@code
   * CompletionStage} this call is waiting for. Empty if the code is not running.
   */
  String place() {
    Thread task = awaitedTask;
    Thread running = task == null ? running() : task;
    return running == null ? "" : Frames.describe(ProxyThread.actingFor(running));
  }

  /**
   * Records the thread of the timer task that this call is waiting for, so that the message of a
   * halt can show where that task is blocked.
   */
  void waitsFor(@Nullable Thread task) {
    awaitedTask = task;
  }

  private @Nullable Thread running() {
    lock.lock();
    try {
      return thread;
    } finally {
      lock.unlock();
    }
  }

  boolean isInterrupted() {
    lock.lock();
    try {
      return interrupted;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Shields this call from further interrupts. An interrupted start or promotion may go on to run
   * the stop or demote method on the same thread, and the start's timeout must not interrupt that
   * method.
   *
   * @return the time by which this call should return, or null if the node has not interrupted it
   */
  @Nullable Long beginEarlyEnd() {
    lock.lock();
    try {
      shielded = true;
      return returnByNanos;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Interrupts the application's code, or prevents the call if it has not begun.
   *
   * @param byNanos the time by which the call should return; ignored after the first interrupt
   */
  void interrupt(@Nullable Long byNanos) {
    lock.lock();
    try {
      if (!interrupted) {
        returnByNanos = byNanos;
      }
      interrupted = true;
      if (thread != null && !shielded) {
        thread.interrupt();
      }
    } finally {
      lock.unlock();
    }
  }
}
