package io.pacekeeper.examples.libraries;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.Callback;

/** Serves HTTP on a fixed port, on one node at a time. */
@HaResource("web")
public class JettyServer {
  private final Server server;
  private final GracefulHandler requests;

  public JettyServer(InetSocketAddress address, Handler handler) {
    requests = new GracefulHandler(handler);
    server = new Server(address);
    server.setHandler(requests);
    server.setStopTimeout(3_000); // With the default of 0, a stop cuts off the open requests.
    server.setStopAtShutdown(false); // The node's shutdown hook stops the service.
  }

  @Start
  public void start() throws Exception {
    server.start();
  }

  @Monitor(interval = "2s")
  public boolean isStarted() {
    return server.isStarted();
  }

  @Stop
  public void stop() throws Exception {
    try {
      server.stop();
    } catch (TimeoutException e) {
      // Jetty has closed the port all the same, and has interrupted the slow requests.
      if (requests.getCurrentRequestCount() > 0) {
        throw new IllegalStateException("a request ignores its interrupt, and still runs", e);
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
