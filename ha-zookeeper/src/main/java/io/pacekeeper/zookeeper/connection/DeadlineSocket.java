package io.pacekeeper.zookeeper.connection;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/**
 * A socket whose reads share one timeout, however slowly the bytes come. That includes the reads of
 * TLS on top of it. It needs no timer: the JDK's would keep the application's class loader.
 */
final class DeadlineSocket extends Socket {
  private final long deadlineNanos;

  DeadlineSocket(Duration timeout) {
    deadlineNanos = System.nanoTime() + timeout.toNanos();
  }

  boolean isLate() {
    return System.nanoTime() - deadlineNanos >= 0;
  }

  /** Returns the time that is left, or throws if there is none. */
  int millisLeft() throws SocketTimeoutException {
    long left = deadlineNanos - System.nanoTime();
    if (left <= 0) {
      throw new SocketTimeoutException();
    }
    return (int) Math.min(Duration.ofNanos(left).toMillis() + 1, Integer.MAX_VALUE);
  }

  @Override
  public InputStream getInputStream() throws IOException {
    return new FilterInputStream(super.getInputStream()) {
      @Override
      public int read() throws IOException {
        setSoTimeout(millisLeft());
        return super.read();
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        setSoTimeout(millisLeft());
        return super.read(bytes, offset, length);
      }
    };
  }
}
