package io.pacekeeper.examples;

import com.google.common.util.concurrent.AbstractScheduledService;
import com.google.common.util.concurrent.Service;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.runtime.guava.GuavaResource;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.time.Duration;

/** Runs a Guava {@link Service} as a resource. */
public final class GuavaService {
  private GuavaService() {}

  /** Arguments: ZooKeeper servers and node name: {@code localhost:2181 node1}. */
  public static void main(String[] args) {
    try (HaNode node =
        ZooKeeperNode.builder(args[0])
            .cluster("shop")
            .node(args[1])
            .resource(GuavaResource.of("heartbeat", activation -> new Heartbeat()).build())
            .join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }

  private static final class Heartbeat extends AbstractScheduledService {
    @Override
    protected void runOneIteration() {
      System.out.println("beat");
    }

    @Override
    protected Scheduler scheduler() {
      return Scheduler.newFixedDelaySchedule(Duration.ZERO, Duration.ofSeconds(1));
    }
  }
}
