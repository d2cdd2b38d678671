package io.pacekeeper.spring;

import io.pacekeeper.programs.Ports;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Forwards a port on loopback, and can fall silent as a lost host does. */
final class Link implements Closeable {
  private final ServerSocket entrance = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private volatile CountDownLatch silence = new CountDownLatch(0);

  /** The port for the server. */
  final int target = Ports.reserve();

  Link() throws IOException {
    threads.execute(this::accept);
  }

  int port() {
    return entrance.getLocalPort();
  }

  void fallSilent() {
    silence = new CountDownLatch(1);
  }

  void heal() {
    silence.countDown();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = entrance.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
        threads.execute(() -> copy(client, server));
        threads.execute(() -> copy(server, client));
      }
    } catch (IOException e) {
      // The link or its server is closed.
    }
  }

  private void copy(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      byte[] bytes = new byte[8192];
      for (int count = 0; count >= 0; ) {
        to.getOutputStream().write(bytes, 0, count);
        count = from.getInputStream().read(bytes);
        silence.await();
      }
    } catch (IOException | InterruptedException e) {
      // The connection has ended.
    }
  }

  @Override
  public void close() throws IOException {
    entrance.close();
    threads.shutdownNow();
  }
}
