package io.pacekeeper.examples;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A node of a small shop with three services; the ledger prefers node1. To make a service fail on a
 * node, create the file {@code SERVICE.NODE.broken} in the JVM's working directory. The JVM waits
 * until an administrator starts its node; {@code docs/administration.md} shows how.
 */
public final class ShopNode {
  private ShopNode() {}

  /** Arguments: ZooKeeper servers, node name, and a file with {@code user:password}. */
  public static void main(String[] args) {
    try (HaNode node =
        ZooKeeperNode.builder(args[0])
            .cluster("shop")
            .node(args[1])
            .credentialsFile(Path.of(args[2]))
            .awaitSetup(true)
            .startupDelay(Duration.ofSeconds(5))
            .lease(Duration.ofSeconds(8))
            .schedulerInputs(Path.of("inputs"))
            .resource(service("ledger", args[1]).prefers("node1", 100).build())
            .resource(service("mail", args[1]).build())
            .resource(service("search", args[1]).build())
            .build()) {
      node.start();
      node.whenClosed().toCompletableFuture().join();
    }
  }

  private static Resource.Builder service(String name, String node) {
    return Resource.of(name, () -> new Shop(Path.of(name + "." + node + ".broken")))
        .monitor(Duration.ofSeconds(1), Duration.ofSeconds(5));
  }

  /** A service that is healthy unless a certain file exists. */
  private record Shop(Path broken) implements ResourceAgent {
    @Override
    public void start(Activation activation) {
      // Nothing to open.
    }

    @Override
    public void stop() {
      // Nothing to close.
    }

    @Override
    public boolean monitor() {
      return !Files.exists(broken);
    }
  }
}
