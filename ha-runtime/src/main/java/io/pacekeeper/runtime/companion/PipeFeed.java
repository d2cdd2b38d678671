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
 * Gives the companion the lines from its input pipe: the watched JVM's messages, and ticks. A tick
 * is a line with the current time, which a timer thread writes into the same pipe when the deadline
 * for killing the JVM has come. Sharing the pipe keeps the order: if the JVM has postponed the
 * deadline in time, the companion reads that message before the tick, and does not kill.
 *
 * <p>The timer thread opens the pipe through {@code /proc} for each tick, and closes it again. An
 * open writer would keep the companion from seeing the end of the stream when the JVM dies.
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
    this.clock = Thread.ofPlatform().name("companion-clock").daemon().unstarted(this::runClock);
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
            // The deadline has passed and has not been replaced yet. Wait 100 ms before signalling
            // it again, so that this loop does not flood the pipe.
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
