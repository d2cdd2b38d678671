package io.pacekeeper.examples;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.CommandFencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.time.Duration;

/**
 * A node whose host is switched off by a command when the node is lost, so that the cluster does
 * not have to wait for its lease. The session must be shorter than the lease: otherwise the lease
 * ends before the others notice.
 */
public final class FencedByCommand {
  private static final FencingDeviceDefinition SWITCH =
      FencingDeviceDefinition.builder("switch").timeout(Duration.ofSeconds(10)).build();

  private FencedByCommand() {}

  private static Resource ledger() {
    return Resource.whileOpen(
            "ledger",
            activation -> {
              System.out.println("ledger is open");
              return () -> System.out.println("ledger is closed");
            })
        .prefers("node1", 100)
        .build();
  }

  /**
   * Arguments: ZooKeeper servers, node name, and the path of a program that reads {@code action}
   * and {@code nodename} from its standard input and switches the host off: {@code localhost:2181
   * node1 /usr/local/bin/power-off}.
   */
  public static void main(String[] args) {
    try (HaNode node =
        ZooKeeperNode.builder(args[0])
            .cluster("shop")
            .node(args[1])
            .sessionTimeout(Duration.ofSeconds(4))
            // A companion would report a dead JVM first. Without it, this shows what happens when a
            // host is lost.
            .companion(Companion.OFF)
            .fencingDevice(SWITCH, CommandFencingDevice.command(args[2]).build())
            .resource(ledger())
            .join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }
}
