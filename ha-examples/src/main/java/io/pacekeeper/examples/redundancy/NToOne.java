package io.pacekeeper.examples.redundancy;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.util.List;

/**
 * N-to-1: like N+1, but the spare node is only a temporary place. A service returns as soon as its
 * own node is back, because the spare node could not run them all.
 */
public final class NToOne {
  private NToOne() {}

  static List<Resource> resources() {
    return List.of(
        service("orders").prefers("node1", 200).prefers("spare", 100).stickiness(0).build(),
        service("stock").prefers("node2", 200).prefers("spare", 100).stickiness(0).build(),
        service("bills").prefers("node3", 200).prefers("spare", 100).stickiness(0).build());
  }

  private static Resource.Builder service(String name) {
    return Resource.whileOpen(
        name,
        activation -> {
          System.out.println(name + " starts");
          return () -> System.out.println(name + " stops");
        });
  }

  /** Arguments: ZooKeeper servers and node name: {@code localhost:2181 node1}. */
  public static void main(String[] args) {
    ZooKeeperNode.Builder builder = ZooKeeperNode.builder(args[0]).cluster("shop").node(args[1]);
    resources().forEach(builder::resource);
    try (HaNode node = builder.join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }
}
