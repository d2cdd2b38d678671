package io.pacekeeper.examples;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.zookeeper.ZooKeeperNode;

/**
 * A service that keeps failing: its monitor fails one second after each start. The cluster restarts
 * it in place twice, and moves it to another node after the third failure. That needs no setting.
 */
@HaResource("importer")
public class FragileImporter {
  private static final long WELL_FOR_NANOS = 1_000_000_000;

  private long startedNanos;

  @Start
  public void start() {
    startedNanos = System.nanoTime();
    System.out.println("importer is running");
  }

  @Stop
  public void stop() {
    System.out.println("importer is stopped");
  }

  @Monitor(interval = "200ms")
  public boolean makesProgress() {
    return System.nanoTime() - startedNanos < WELL_FOR_NANOS;
  }

  /** Arguments: ZooKeeper servers and node name: {@code localhost:2181 node1}. */
  public static void main(String[] args) {
    try (HaNode node =
        ZooKeeperNode.builder(args[0])
            .cluster("shop")
            .node(args[1])
            .resource(new FragileImporter())
            .join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }
}
