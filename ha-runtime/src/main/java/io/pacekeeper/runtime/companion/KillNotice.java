package io.pacekeeper.runtime.companion;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Writes why the JVM was killed, or has halted without a word, to its standard error, which the
 * companion has inherited. A thread of its own does that, because the stream may be blocked.
 */
final class KillNotice implements AutoCloseable {
  /** How long a blocked stream may delay the end of the companion. */
  private static final long TIMEOUT_MILLIS = 1_000;

  private final String killing;
  private final String killed;
  private final String halted;
  private final OutputStream stream;
  private final Thread writer = new Thread(this::run, "companion-notice");

  /** At most two lines, and then an empty value. */
  private final BlockingQueue<Optional<String>> notice = new ArrayBlockingQueue<>(3);

  KillNotice(long pid, OutputStream stream) {
    this.killing = "Pacekeeper's companion is killing this JVM, process " + pid + ": ";
    this.killed = "Pacekeeper's companion has killed this JVM, process " + pid + ": ";
    this.halted = "Pacekeeper has halted this JVM, process " + pid + ": ";
    this.stream = stream;
    writer.setDaemon(true);
    writer.start();
  }

  /** Has it written that the signal is sent. Never blocks. */
  void killing(String why) {
    write(killing, why);
  }

  /** Has the notice of a kill written. Never blocks. */
  void killed(String why) {
    write(killed, why);
    release();
  }

  /** Has the notice of a halt written. Never blocks. */
  void halted(String why) {
    write(halted, why);
    release();
  }

  private void write(String start, String why) {
    // Linking a + would take milliseconds, and consoles stop reading when the JVM is gone.
    boolean unused = notice.offer(Optional.of(start.concat(why).concat("\n")));
  }

  /**
   * Has the stream closed, so that whoever reads it need not wait for the companion. Never blocks.
   */
  void release() {
    boolean unused = notice.offer(Optional.empty());
  }

  private void run() {
    try (OutputStream out = stream) {
      for (Optional<String> line = notice.take(); line.isPresent(); line = notice.take()) {
        out.write(line.get().getBytes(StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      // Nobody reads the stream. The fencing history has the reason, too.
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
