package io.pacekeeper.examples.redundancy;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.util.List;

/**
 * Active/passive: one service on one node, while the other nodes stand by. It stays where it is
 * when its preferred node comes back, because every move interrupts the service.
 */
public final class ActivePassive {
  private ActivePassive() {}

  static List<Resource> resources() {
    return List.of(service("ledger").prefers("node1", 100).stickiness(1_000).build());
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
