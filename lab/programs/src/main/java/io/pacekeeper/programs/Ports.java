package io.pacekeeper.programs;

import io.pacekeeper.api.internal.ToolApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Reserves TCP ports on the loopback address for servers that start later, or stop and start again.
 *
 * <p>While such a server is down, its port is free, and nobody else must take it:
 *
 * <ul>
 *   <li>The operating system could assign it to any socket. So the ports lie below the range that
 *       the system assigns from, which begins at 32768 on Linux and at 49152 elsewhere.
 *   <li>Another test JVM could choose it. So this class binds the UDP port with the same number, as
 *       a lock that all test JVMs respect. The system releases that lock when this JVM ends.
 * </ul>
 */
@ToolApi
public final class Ports {
  /** The lowest port to use. Browsers block some ports up to 10080. */
  private static final int FIRST = 11_000;

  private static final int END = 20_000;
  private static final int TRIES = 100;

  /**
   * The maximum number of reservations, because each holds a file descriptor. Beyond it, the oldest
   * reservation is released.
   */
  private static final int MAX_RESERVED = 500;

  private static final Deque<DatagramSocket> reservations = new ArrayDeque<>();

  private Ports() {}

  /** Returns a port on which nothing listens, and which no other test will get. */
  public static synchronized int reserve() {
    for (int i = 0; i < TRIES; i++) {
      int port = ThreadLocalRandom.current().nextInt(FIRST, END);
      if (tryToReserve(port)) {
        return port;
      }
    }
    throw new IllegalStateException(
        "found no free port from %s to %s: end the servers that use them"
            .formatted(FIRST, END - 1));
  }

  private static boolean tryToReserve(int port) {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try {
      // Take the UDP port before testing the TCP port. Otherwise that test could briefly occupy a
      // TCP port that another JVM has reserved.
      reservations.addLast(new DatagramSocket(port, loopback));
      if (reservations.size() > MAX_RESERVED) {
        reservations.removeFirst().close();
      }
      new ServerSocket(port, 1, loopback).close();
      return true;
    } catch (BindException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
