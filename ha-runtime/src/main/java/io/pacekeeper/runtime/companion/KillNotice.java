package io.pacekeeper.runtime.companion;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Writes to the watched JVM's standard error, which the companion has inherited, why the JVM was
 * killed, or why it halted if it could not write the reason itself. A separate thread writes,
 * because the stream may be blocked.
 */
final class KillNotice implements AutoCloseable {
  /**
   * How long the exiting companion waits for its notice to be written to a blocked standard error.
   */
  private static final long TIMEOUT_MILLIS = 1_000;

  private final String killing;
  private final String killed;
  private final String halted;
  private final String ended;
  private final OutputStream stream;
  private final Thread writer =
      Thread.ofPlatform().name("companion-notice").daemon().unstarted(this::run);

  /**
   * The lines that wait to be written to the standard error: at most two, and then an empty value
   * that ends the writer thread.
   */
  private final BlockingQueue<Optional<String>> notice = new ArrayBlockingQueue<>(3);

  KillNotice(long pid, OutputStream stream) {
    this.killing = "Pacekeeper's companion is killing this JVM, process " + pid + ": ";
    this.killed = "Pacekeeper's companion has killed this JVM, process " + pid + ": ";
    this.halted = "Pacekeeper has halted this JVM, process " + pid + ": ";
    this.ended = "Pacekeeper's companion has found this JVM gone, process " + pid + ": ";
    this.stream = stream;
    writer.start();
  }

  /** Queues the notice that SIGKILL has been sent to the JVM. Never blocks. */
  void killing(String why) {
    write(killing, why);
  }

  /** Queues the final notice that the JVM was killed and is gone. Never blocks. */
  void killed(String why) {
    write(killed, why);
    release();
  }

  /** Queues the final notice that the JVM has halted itself. Never blocks. */
  void halted(String why) {
    write(halted, why);
    release();
  }

  /** Queues the final notice that the JVM has ended without a word. Never blocks. */
  void ended(String why) {
    write(ended, why);
    release();
  }

  private void write(String start, String why) {
    // Use concat instead of +, whose first use costs milliseconds. A console stops showing output
    // once the killed JVM is gone, so a notice that comes even slightly late may never be seen.
    var _ = notice.offer(Optional.of(start.concat(why).concat("\n")));
  }

  /**
   * Makes the writer thread close the companion's copy of the JVM's standard error after the queued
   * notices. A program that reads that stream then sees its end without waiting for the companion
   * to exit. Never blocks.
   */
  void release() {
    var _ = notice.offer(Optional.empty());
  }

  private void run() {
    try (OutputStream out = stream) {
      for (Optional<String> line = notice.take(); line.isPresent(); line = notice.take()) {
        out.write(line.get().getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      // Nobody reads the standard error any more. The reason for the JVM's end is not lost, because
      // the companion's report of the death stores it in the cluster, too.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    release();
    try {
      writer.join(TIMEOUT_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
