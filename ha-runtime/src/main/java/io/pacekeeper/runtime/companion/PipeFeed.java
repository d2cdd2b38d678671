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
 * Reads lines from the pipe, and adds ticks of the clock. A separate thread writes the ticks into
 * the same pipe, through its file in {@code /proc}, so that they arrive in order with the JVM's
 * messages. It opens the pipe only while it writes. Otherwise the pipe would not end when the JVM
 * closes it.
 */
final class PipeFeed implements CompanionWatch.Feed {
  private final BufferedReader lines;
  private final String path;
  private final Consumer<? super IOException> broken;
  private final Thread clock;
  private volatile long tickAtNanos = Long.MAX_VALUE;

  /**
   * Creates a feed.
   *
   * @param pipe the pipe to read from
   * @param path the file through which the same pipe can be written
   * @param broken called if there will be no more ticks
   * @throws IOException if the pipe cannot be written
   */
  PipeFeed(InputStream pipe, String path, Consumer<? super IOException> broken) throws IOException {
    this.broken = broken;
    this.lines = new BufferedReader(new InputStreamReader(pipe, StandardCharsets.UTF_8));
    this.path = path;
    // Only open it: the pipe may be full, and nobody reads from it before this feed is complete.
    new FileOutputStream(path).close();
    this.clock = new Thread(this::tickInTime, "companion-clock");
    clock.setDaemon(true);
    clock.setUncaughtExceptionHandler((thread, e) -> broken.accept(new IOException(e)));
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

  private void tickInTime() {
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
            // Repeat the tick later if it had no effect.
            LockSupport.parkNanos(this, 100_000_000L);
          }
        }
      }
    } catch (IOException e) {
      broken.accept(e);
    }
  }

  /** Writes a tick. It is short enough for the kernel to write it atomically. */
  private void tick() throws IOException {
    try (OutputStream pipe = new FileOutputStream(path)) {
      pipe.write(
          (PipeProtocol.TICK + " " + System.nanoTime() + "\n").getBytes(StandardCharsets.US_ASCII));
    }
  }
}
