package io.pacekeeper.zookeeper.local;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The network between a node and a server of this host. It can be cut, and can delay everything.
 */
final class LocalNetwork implements AutoCloseable {
  private static final int BACKLOG = 50;
  private static final int BUFFER = 8_192;

  private final String host;
  private final int port;
  private final ServerSocket listening;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private volatile boolean cut;
  private boolean held;

  /**
   * Creates a network on a free port.
   *
   * @param server the address of the server, as {@code host:port}
   */
  LocalNetwork(String server) {
    int colon = server.lastIndexOf(':');
    host = server.substring(0, colon);
    port = Integer.parseInt(server.substring(colon + 1));
    try {
      listening = new ServerSocket(0, BACKLOG, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException("no free port for a connection to ZooKeeper", e);
    }
    begin(this::accept);
  }

  String connectString() {
    return "127.0.0.1:" + listening.getLocalPort();
  }

  /** Breaks all connections, and each new one at once. */
  void cut() {
    cut = true;
    sockets.forEach(LocalNetwork::close);
    sockets.clear();
  }

  /** Holds back everything that is sent in either direction. */
  synchronized void hold() {
    held = true;
  }

  /** Resumes normal traffic. */
  synchronized void heal() {
    cut = false;
    held = false;
    notifyAll();
  }

  @Override
  public void close() {
    close(listening);
    cut();
    synchronized (this) {
      held = false;
      notifyAll();
    }
  }

  private void accept() {
    while (!listening.isClosed()) {
      try {
        Socket client = listening.accept();
        if (cut) {
          close(client);
        } else {
          Socket server = new Socket(host, port);
          sockets.add(client);
          sockets.add(server);
          begin(() -> pass(client, server));
          begin(() -> pass(server, client));
        }
      } catch (IOException e) {
        // The server or this network is closed. If it is only the server, the node tries again.
      }
    }
  }

  private void pass(Socket from, Socket to) {
    byte[] buffer = new byte[BUFFER];
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        awaitHealed();
        out.write(buffer, 0, length);
      }
    } catch (IOException e) {
      // One socket was closed, and the other is now closed too.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      sockets.remove(from);
    }
  }

  private synchronized void awaitHealed() throws InterruptedException {
    while (held) {
      wait();
    }
  }

  private static void begin(Runnable work) {
    Thread.ofPlatform().name("zookeeper-test-network").daemon().start(work);
  }

  private static void close(AutoCloseable closeable) {
    try {
      closeable.close();
    } catch (Exception e) {
      // The socket is no longer needed.
    }
  }
}
