package io.pacekeeper.jdbc;

import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Cancels a statement when the thread that waits for it is interrupted, as at the timeout of a
 * start. Most drivers do not notice that.
 */
final class InterruptWatch implements AutoCloseable {
  private static final long INTERVAL = Duration.ofMillis(100).toNanos();

  private final Thread caller = Thread.currentThread();
  private final Statement statement;
  private final ReentrantLock lock = new ReentrantLock();
  private final Thread watcher;
  private boolean over;

  InterruptWatch(Statement statement) {
    this.statement = statement;
    watcher =
        Thread.ofPlatform()
            .name("pacekeeper-jdbc-" + caller.getName())
            .daemon()
            .unstarted(this::watch);
    watcher.start();
  }

  private void watch() {
    while (!isDone()) {
      LockSupport.parkNanos(this, INTERVAL);
    }
  }

  private boolean isDone() {
    lock.lock();
    try {
      if (!over && caller.isInterrupted()) {
        over = true;
        statement.cancel();
      }
      return over;
    } catch (SQLException e) {
      return true; // The statement ends at its timeout.
    } finally {
      lock.unlock();
    }
  }

  /** The statement has ended; nothing is cancelled any more. */
  @Override
  public void close() {
    lock.lock();
    try {
      over = true;
    } finally {
      lock.unlock();
    }
    LockSupport.unpark(watcher);
  }
}
