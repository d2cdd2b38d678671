package io.pacekeeper.examples.redundancy;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.util.List;

/**
 * N+M: three services have a node each, and several spare nodes, marked by an attribute, stand by.
 * If two services lose their nodes, each gets its own spare node, as long as there are enough.
 * Negative colocations keep the services apart. Their scores are finite, so services share a node
 * if too few nodes are left.
 */
public final class NPlusM {
  private NPlusM() {}

  static List<Resource> resources() {
    return List.of(
        onItsOwn("orders", "node1").build(),
        onItsOwn("stock", "node2").colocate("orders", -50).build(),
        onItsOwn("bills", "node3").colocate("orders", -50).colocate("stock", -50).build());
  }

  private static Resource.Builder onItsOwn(String service, String home) {
    return service(service).prefers(home, 200).prefersWhere("spare eq true", 100).stickiness(150);
  }

  private static Resource.Builder service(String name) {
    return Resource.whileOpen(
        name,
        activation -> {
          System.out.println(name + " starts");
          return () -> System.out.println(name + " stops");
        });
  }

  /**
   * Arguments: ZooKeeper servers, node name, and {@code spare} for a spare node: {@code
   * localhost:2181 node4 spare}.
   */
  public static void main(String[] args) {
    ZooKeeperNode.Builder builder = ZooKeeperNode.builder(args[0]).cluster("shop").node(args[1]);
    builder.attribute("spare", Boolean.toString(args.length > 2 && args[2].equals("spare")));
    resources().forEach(builder::resource);
    try (HaNode node = builder.join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }
}
