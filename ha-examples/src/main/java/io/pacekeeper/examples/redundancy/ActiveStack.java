package io.pacekeeper.examples.redundancy;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.util.List;

/**
 * Active/active for services that belong together: each node runs a complete copy of a cloned
 * group. Its services start one after the other, and if one cannot run, those after it do not run
 * either.
 */
public final class ActiveStack {
  private ActiveStack() {}

  static List<Resource> resources() {
    return List.of(member("cache", 1), member("index", 2), member("search", 3));
  }

  /** Every member declares how the group is cloned, and all must agree. */
  private static Resource member(String name, int position) {
    return service(name).group("shelf", position).cloned(clone -> clone.max(2)).build();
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
