package io.pacekeeper.cli.shared;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Handles Ctrl-C or SIGTERM during a command that undoes its unfinished work. The JVM waits up to
 * ten seconds for the command to do that and report it.
 */
public final class Interruption implements AutoCloseable {
  private static final int TIMEOUT_SECONDS = 10;

  private static final CountDownLatch ENDED = new CountDownLatch(1);
  private static volatile boolean requested;

  private final Thread command = Thread.currentThread();
  private final Thread hook = new Thread(this::interrupt, "pk-interruption");

  /** Protects the calling thread's work until this is closed. */
  public Interruption() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  private void interrupt() {
    requested = true;
    command.interrupt();
    try {
      ENDED.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Reports that the command has ended and printed everything. */
  public static void commandEnded() {
    ENDED.countDown();
  }

  @Override
  public void close() {
    if (requested) {
      Thread.interrupted(); // The command still has to close its connection.
    } else {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException ending) {
        // The hook runs already, and waits for commandEnded.
      }
    }
  }
}
