package io.pacekeeper.examples.async;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.vertx.core.Deployable;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Deploys a Vert.x verticle on one node at a time. {@code undeploy} does not wait for work that was
 * started with {@code executeBlocking}. So the verticle's own stop method must return the future of
 * that work, as {@link Biller} does.
 */
@HaResource("poller")
public class VerticleService {
  private final Vertx vertx;
  private final Supplier<Deployable> verticles;
  private volatile String id = "";

  public VerticleService(Vertx vertx, Supplier<Deployable> verticles) {
    this.vertx = vertx;
    this.verticles = verticles;
  }

  @Start
  public CompletionStage<?> start() {
    return vertx.deployVerticle(verticles.get()).map(deployed -> id = deployed).toCompletionStage();
  }

  @Stop
  public CompletionStage<?> stop() {
    return isDeployed()
        ? vertx.undeploy(id).toCompletionStage()
        : CompletableFuture.completedStage(null);
  }

  @Monitor(interval = "10s")
  public boolean isDeployed() {
    return vertx.deploymentIDs().contains(id);
  }

  /** Arguments: ZooKeeper servers and node name: {@code localhost:2181 node1}. */
  public static void main(String[] args) {
    Vertx vertx = Vertx.vertx();
    var builder = ZooKeeperNode.builder(args[0]).cluster("shop").node(args[1]);
    Supplier<Deployable> billers = () -> new Biller(() -> List.of("an order"), System.out::println);
    try (var node = builder.resource(new VerticleService(vertx, billers)).join()) {
      node.whenClosed().toCompletableFuture().join();
    } finally {
      vertx.close().await(); // Close Vert.x after the node, because the stop needs it.
    }
  }
}
