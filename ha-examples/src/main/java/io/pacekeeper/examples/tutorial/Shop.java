package io.pacekeeper.examples.tutorial;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;

/** One node of the cluster. Its argument is the node's name. */
public class Shop {
  static void addServices(NodeBuilder<?> builder, String node) {
    Ledger ledger = new Ledger(node);
    builder.resource(ledger).resource(new Invoices(node, ledger));
  }

  public static void main(String[] args) {
    String servers = System.getenv("PACEKEEPER_ZOOKEEPER");
    var builder = ZooKeeperNode.builder(servers).cluster("shop").node(args[0]);
    addServices(builder, args[0]);
    try (HaNode node = builder.join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }
}
