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

  /** The thread that runs the application's code. Guarded by the lock, like the next fields. */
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

  /** Returns the same in words, which also name the method whose stage the call waits for. */
  String place() {
    Thread task = awaitedTask;
    Thread running = task == null ? running() : task;
    return running == null ? "" : Frames.describe(ProxyThread.actingFor(running));
  }

  /** Notes the task of the timer that the call waits for, so that a halt can name its place. */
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
   * Keeps further interrupts from the thread, because the start's timeout must not hit its early
   * stop. Returns by when the call should return, or null if the node has not interrupted it.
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

  /** Interrupts the application's code, or prevents that it is called. The first time counts. */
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
