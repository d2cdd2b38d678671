package io.pacekeeper.examples;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.MigrateFrom;
import io.pacekeeper.api.annotation.MigrateTo;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A server that hands out consecutive numbers from memory, and takes the last one along when it
 * moves. Its clients see no error and no gap: a request during a move only takes longer.
 */
@HaResource("counter")
public class MovingCounter {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RETRY = Duration.ofMillis(20);
  private static final InetAddress HOST = InetAddress.getLoopbackAddress();

  private @Nullable ServerSocket server;
  private long last;

  /** Without a state, as after a crash, it counts from the beginning. */
  @Start
  public void start(Activation activation) throws IOException {
    resume(activation, new byte[Long.BYTES]);
  }

  @MigrateFrom
  public synchronized void resume(Activation activation, byte[] state) throws IOException {
    last = ByteBuffer.wrap(state).getLong();
    ServerSocket opened = new ServerSocket(0, 0, HOST);
    server = opened;
    new Thread(() -> serve(opened), "counter").start();
    activation.publish("port", Integer.toString(opened.getLocalPort()));
  }

  /** Stops serving first, so that the state is final. */
  @MigrateTo
  public synchronized byte[] handOver() throws IOException {
    stop();
    return ByteBuffer.allocate(Long.BYTES).putLong(last).array();
  }

  @Stop
  public synchronized void stop() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  private void serve(ServerSocket opened) {
    while (!opened.isClosed()) {
      try (Socket client = opened.accept()) {
        synchronized (this) {
          if (!opened.isClosed()) {
            new DataOutputStream(client.getOutputStream()).writeLong(++last);
          }
        }
      } catch (IOException closed) {
        // The client asks again.
      }
    }
  }

  /** The client: asks the counter wherever it is now. */
  public static long next(HaNode node) {
    long until = System.nanoTime() + TIMEOUT.toNanos();
    while (System.nanoTime() - until < 0) {
      Optional<String> port = node.locate("counter").map(found -> found.published().get("port"));
      if (port.isPresent()) {
        try (Socket socket = new Socket(HOST, Integer.parseInt(port.get()))) {
          socket.setSoTimeout((int) TIMEOUT.toMillis());
          return new DataInputStream(socket.getInputStream()).readLong();
        } catch (IOException moving) {
          // Its next node publishes another port soon.
        }
      }
      LockSupport.parkNanos(RETRY.toNanos());
    }
    throw new IllegalStateException("the counter does not answer: see pk status");
  }

  /**
   * Arguments: ZooKeeper servers and node name: {@code localhost:2181 node1}. Run two on one host,
   * and then {@code pk resource move counter}.
   */
  public static void main(String[] args) throws InterruptedException {
    try (HaNode node =
        ZooKeeperNode.builder(args[0])
            .cluster("shop")
            .node(args[1])
            .resource(new MovingCounter())
            .join()) {
      var closed = node.whenClosed().toCompletableFuture();
      while (!closed.isDone()) {
        System.out.println("got number " + next(node));
        Thread.sleep(200);
      }
    }
  }
}
