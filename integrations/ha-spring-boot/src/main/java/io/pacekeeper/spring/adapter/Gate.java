package io.pacekeeper.spring.adapter;

import java.util.concurrent.Executor;
import java.util.function.LongPredicate;

/**
 * Says whether the application's code may be called, and counts the calls that are under way. A
 * stop first closes it to new work. When it is empty, the stop locks it, and nothing gets in.
 *
 * <p>It also keeps messages from a container that was started in spite of {@code autoStartup}.
 * Turning off {@code alwaysStartAfterRefresh} would change the application's other listeners, and
 * cover only one way to start. A proxy around each bean could refuse {@code start()}, but not for
 * the final classes and methods that these libraries have.
 *
 * <p>A poller is inside for each whole poll with its error handler, because a source may be the
 * application's code, and most sources cannot take a message back. Spring Integration's {@code
 * noEndpointsRunning(role)} is no substitute, because it is true while a message is still being
 * handled.
 *
 * <p>See {@code docs/design/services.md#message-listeners-and-pollers}.
 */
final class Gate {
  private enum State {
    OPEN,
    CLOSED,
    LOCKED
  }

  private State state = State.LOCKED;
  private int inside;
  private long quietSince = System.nanoTime();

  synchronized void open() {
    state = State.OPEN;
  }

  synchronized void close() {
    if (state == State.OPEN) {
      state = State.CLOSED;
    }
    quietSince = System.nanoTime();
  }

  /** Locks it if it is empty, and has been so since a {@code nanoTime} that is long enough ago. */
  synchronized boolean lockIfQuiet(LongPredicate longEnough) {
    boolean quiet = isQuiet(longEnough);
    if (quiet) {
      state = State.LOCKED;
    }
    return quiet;
  }

  synchronized boolean isQuiet(LongPredicate longEnough) {
    return inside == 0 && longEnough.test(quietSince);
  }

  synchronized boolean isOpen() {
    return state == State.OPEN;
  }

  synchronized boolean isEmpty() {
    return inside == 0;
  }

  synchronized int count() {
    return inside;
  }

  /** Enters for new work, if the gate is open. */
  synchronized boolean enterToBegin() {
    return isOpen() && enterToFinish();
  }

  /** Enters for the rest of work that has begun, unless the gate is locked. */
  synchronized boolean enterToFinish() {
    if (state == State.LOCKED) {
      return false;
    }
    inside++;
    return true;
  }

  /** Enters whatever the state, for what must be awaited but cannot be refused. */
  synchronized void enter() {
    inside++;
  }

  synchronized void leave() {
    inside--;
    quietSince = System.nanoTime();
  }

  /** Runs a task inside, whatever the state. */
  void run(Runnable task) {
    enter();
    try {
      task.run();
    } finally {
      leave();
    }
  }

  /** Returns an executor whose tasks are inside from when they are given to it. */
  Executor counting(Executor threads) {
    return task -> {
      enter();
      try {
        threads.execute(
            () -> {
              try {
                task.run();
              } finally {
                leave();
              }
            });
      } catch (RuntimeException | Error e) {
        leave();
        throw e;
      }
    };
  }
}
