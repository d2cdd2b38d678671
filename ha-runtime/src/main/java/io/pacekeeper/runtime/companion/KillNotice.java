package io.pacekeeper.runtime.companion;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;

/**
 * Writes why the JVM was killed to its standard error, which the companion has inherited. A thread
 * of its own does that, because the stream may be blocked.
 */
final class KillNotice implements AutoCloseable {
  /** How long a blocked stream may delay the end of the companion. */
  private static final long TIMEOUT_MILLIS = 1_000;

  private final String start;
  private final OutputStream stream;
  private final Thread writer = new Thread(this::run, "companion-notice");

  /** The reason, or an empty value if the JVM has ended by itself. The first one counts. */
  private final BlockingQueue<Optional<String>> reason = new ArrayBlockingQueue<>(1);

  KillNotice(long pid, OutputStream stream) {
    this.start = "Pacekeeper's companion has killed this JVM, process " + pid + ": ";
    this.stream = stream;
    writer.setDaemon(true);
    writer.start();
  }

  /** Has the notice written. Never blocks. */
  void write(String why) {
    boolean unused = reason.offer(Optional.of(why));
  }

  /**
   * Has the stream closed, so that whoever reads it need not wait for the companion. Never blocks.
   */
  void release() {
    boolean unused = reason.offer(Optional.empty());
  }

  private void run() {
    try (OutputStream out = stream) {
      Optional<String> why = reason.take();
      if (why.isPresent()) {
        // Linking a + would take milliseconds, and consoles stop reading when the JVM is gone.
        out.write(start.concat(why.get()).concat("\n").getBytes(StandardCharsets.UTF_8));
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
