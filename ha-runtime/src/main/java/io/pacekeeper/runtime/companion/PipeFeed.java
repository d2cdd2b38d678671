package io.pacekeeper.runtime.companion;

import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the JVM's messages from the pipe, and adds ticks: lines with the current time. A separate
 * thread writes the ticks into the same pipe, through the pipe's file in {@code /proc}, so that
 * they arrive in order with the JVM's messages. For example, a paused companion first reads the
 * renewal that the JVM has sent meanwhile, and only then the tick for the old deadline. The thread
 * opens the pipe only while it writes; otherwise the reader would see no end of the stream when the
 * JVM closes the pipe.
 */
final class PipeFeed implements CompanionWatch.Feed {
  private final BufferedReader lines;
  private final String path;
  private final Consumer<? super IOException> onFailure;
  private final Thread clock;
  private volatile long tickAtNanos = Long.MAX_VALUE;

  /**
   * Creates a feed of the pipe's lines, and starts the timer thread, which writes the current time
   * into the same pipe when a deadline has come.
   *
   * @param pipe the pipe to read from
   * @param path the file through which the same pipe can be written
   * @param onFailure called if the timer thread fails, so that no further deadline would be noticed
   * @throws IOException if the pipe cannot be written
   */
  PipeFeed(InputStream pipe, String path, Consumer<? super IOException> onFailure)
      throws IOException {
    this.onFailure = onFailure;
    this.lines = new BufferedReader(new InputStreamReader(pipe, StandardCharsets.UTF_8));
    this.path = path;
    // Check that the pipe can be opened for writing, but write nothing. The pipe may be full, and
    // nobody reads from it before this constructor returns.
    new FileOutputStream(path).close();
    this.clock = new Thread(this::runClock, "companion-clock");
    clock.setDaemon(true);
    clock.setUncaughtExceptionHandler((thread, e) -> onFailure.accept(new IOException(e)));
    clock.start();
  }

  @Override
  public @Nullable String next(long wantedTickAtNanos) throws IOException {
    if (wantedTickAtNanos != tickAtNanos) {
      tickAtNanos = wantedTickAtNanos;
      LockSupport.unpark(clock);
    }
    return lines.readLine();
  }

  private void runClock() {
    try {
      tick();
      while (true) {
        long at = tickAtNanos;
        long left = at - System.nanoTime();
        if (at == Long.MAX_VALUE) {
          LockSupport.park(this);
        } else if (left > 0) {
          LockSupport.parkNanos(this, left);
        } else {
          tick();
          if (tickAtNanos == at) {
            // The companion has set no new deadline yet, so wait 100 ms before telling it again
            // that the deadline has passed.
            LockSupport.parkNanos(this, 100_000_000L);
          }
        }
      }
    } catch (IOException e) {
      onFailure.accept(e);
    }
  }

  /**
   * Writes a tick, a line with the current time, into the pipe. The line is short enough for the
   * kernel to write it atomically.
   */
  private void tick() throws IOException {
    try (OutputStream pipe = new FileOutputStream(path)) {
      pipe.write(
          (PipeProtocol.TICK + " " + System.nanoTime() + "\n").getBytes(StandardCharsets.US_ASCII));
    }
  }
}
