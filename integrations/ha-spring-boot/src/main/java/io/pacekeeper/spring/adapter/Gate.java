package io.pacekeeper.spring.adapter;

import java.util.concurrent.Executor;
import java.util.function.LongPredicate;

/**
 * Controls whether a messaging library may call the application's code, and counts the calls in
 * progress. The gate has three states:
 *
 * <ul>
 *   <li>Open: the service is running, and all calls pass.
 *   <li>Closed: the service is stopping. Work that has begun may finish, but no new work begins.
 *   <li>Locked: the service is stopped. No message gets through, even if Spring or the application
 *       has started the listener container by itself.
 * </ul>
 *
 * <p>For a poller, the whole poll counts as a call in progress, from fetching the message to the
 * error handler. Fetching is included because the message source may be the application's code, and
 * because most sources cannot take a fetched message back.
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
        threads.execute(() -> {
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
