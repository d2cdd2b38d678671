package io.pacekeeper.examples.libraries;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/**
 * Serves HTTP on a fixed port, on one node at a time. The stop gives open requests 3 s for their
 * answers, closes the connections, and waits for Jetty's threads. If a request hands work to
 * another executor, that executor needs a stop of its own.
 */
@HaResource("web")
public class JettyServer {
  private final ReadWriteLock jobs = new ReentrantReadWriteLock();
  private final Server server = new Server(new Threads());
  private final Handler handler;

  public JettyServer(InetSocketAddress address, Handler handler) {
    this.handler = handler;
    var connector = new ServerConnector(server);
    connector.setHost(address.getHostString());
    connector.setPort(address.getPort());
    server.addConnector(connector);
  }

  /**
   * Starts the same {@code Server} each time, because your handler keeps a reference to that
   * server's session manager. The {@code GracefulHandler}, which counts open requests, is created
   * anew. The old one would still count the long polls that the last stop has cut off, and the next
   * stop would wait for them.
   */
  @Start
  public void start() throws Exception {
    server.setHandler(new GracefulHandler(handler));
    server.setStopTimeout(3_000); // With the default of 0, a stop cuts off the open requests.
    server.setStopAtShutdown(false); // The node's shutdown hook stops the service.
    server.start();
  }

  @Monitor(interval = "2s")
  public boolean isStarted() {
    return server.isStarted();
  }

  @Stop
  public void stop(Activation activation) throws Exception {
    if (server.getHandler() == null) {
      return; // The server was never started.
    }
    try {
      server.stop();
    } catch (TimeoutException e) {
      // Jetty has closed the port all the same, and has interrupted the slow requests.
    }
    Duration left = activation.stopTimeLeft().orElse(Duration.ZERO);
    if (!jobs.writeLock().tryLock(left.toMillis(), MILLISECONDS)) {
      throw new IllegalStateException("a request ignores its interrupt, and still runs");
    }
    jobs.writeLock().unlock();
  }

  /**
   * A thread pool whose tasks {@link #stop} can wait for. Jetty's own stop returns even if a thread
   * is still busy. So each task holds the read lock, and {@link #stop} waits for the write lock.
   */
  private final class Threads extends QueuedThreadPool {
    @Override
    protected void runJob(Runnable job) {
      jobs.readLock().lock();
      try {
        super.runJob(job);
      } finally {
        jobs.readLock().unlock();
      }
    }
  }

  /** Arguments: ZooKeeper servers, node name and port: {@code localhost:2181 node1 8080}. */
  public static void main(String[] args) {
    var hello =
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback callback) {
            Content.Sink.write(response, true, "hello from " + args[1] + "\n", callback);
            return true;
          }
        };
    var web = new JettyServer(new InetSocketAddress("localhost", Integer.parseInt(args[2])), hello);
    var builder = ZooKeeperNode.builder(args[0]).cluster("shop").node(args[1]);
    try (var node = builder.resource(web).join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }
}
