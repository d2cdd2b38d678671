package io.pacekeeper.examples.redundancy;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.util.List;

/**
 * N+1: three services have a node each, and one spare node stands by. A service that has moved to
 * the spare node stays there, and the repaired node becomes the new spare. The stickiness does
 * that: 100 for the spare node plus 150 is more than the 200 of the home node, and 150 on any other
 * node is less.
 */
public final class NPlusOne {
  private NPlusOne() {}

  static List<Resource> resources() {
    return List.of(
        service("orders").prefers("node1", 200).prefers("spare", 100).stickiness(150).build(),
        service("stock").prefers("node2", 200).prefers("spare", 100).stickiness(150).build(),
        service("bills").prefers("node3", 200).prefers("spare", 100).stickiness(150).build());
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
