package io.pacekeeper.examples.redundancy;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.util.List;

/**
 * Active/active: the service is active on every node at once. If a node is lost, no failover is
 * needed, because the others already serve.
 */
public final class ActiveActive {
  private ActiveActive() {}

  static List<Resource> resources() {
    return List.of(service("search").cloned(clone -> clone.interleave(true)).build());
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
