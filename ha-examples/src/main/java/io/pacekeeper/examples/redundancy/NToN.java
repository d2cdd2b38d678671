package io.pacekeeper.examples.redundancy;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.util.List;
import java.util.stream.IntStream;

/**
 * N-to-N: there is no spare node. Every node runs services and has room for more. The services of a
 * lost node are spread over the remaining ones. Stickiness is 0, so that a node that comes back
 * gets its share again.
 */
public final class NToN {
  private NToN() {}

  static List<Resource> resources() {
    return IntStream.rangeClosed(1, 6)
        .mapToObj(shop -> service("shop" + shop).stickiness(0).build())
        .toList();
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
