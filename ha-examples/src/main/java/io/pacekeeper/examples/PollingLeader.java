package io.pacekeeper.examples;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.ZooKeeperNode;

/**
 * A loop that runs on one node at a time. It stops when its activation ends, or when the stop
 * interrupts its sleep. If it returns or throws by itself, that counts as a failure, and the
 * cluster starts it again.
 */
public final class PollingLeader {
  private PollingLeader() {}

  private static void poll(Activation activation) throws InterruptedException {
    System.out.println("polling with token " + activation.fencingToken());
    while (activation.isValid()) {
      // Do one round of work here, and pass the token along with every write.
      Thread.sleep(100);
    }
  }

  /** Arguments: ZooKeeper servers and node name: {@code localhost:2181 node1}. */
  public static void main(String[] args) {
    try (HaNode node =
        ZooKeeperNode.builder(args[0])
            .cluster("shop")
            .node(args[1])
            .resource(Resource.whileRunning("poller", PollingLeader::poll).build())
            .join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }
}
