package io.pacekeeper.examples.tutorial;

import io.pacekeeper.api.admin.Change;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import java.time.Duration;

/** Moves the ledger to the node that its argument names. */
public class MoveLedger {
  public static void main(String[] args) {
    String servers = System.getenv("PACEKEEPER_ZOOKEEPER");
    try (var client = ZooKeeperCluster.builder(servers).cluster("shop").connect()) {
      Change move = client.admin().move("ledger", args[0]);
      move.preview().forEach(System.out::println);
      move.applyAndWait(Duration.ofSeconds(30));
    }
  }
}
