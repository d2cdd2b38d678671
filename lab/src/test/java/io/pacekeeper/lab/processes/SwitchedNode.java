package io.pacekeeper.lab.processes;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.agents.FenceAgent;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A node with all defaults, a service for each node, and a fencing device. */
final class SwitchedNode {
  static final List<String> NAMES = List.of("node1", "node2", "node3");

  /** While this file lies beside the journal, the board does not cut the power. */
  static final String BOARD_IS_BUSY = "board-is-busy";

  enum Device {
    /** Kills a node's processes at once, and leaves its host off. */
    SWITCH,
    /** Kills them after 10 s, and then switches the host on. */
    BOARD,
    /** Fails each call. */
    BROKEN,
    /** The agent fence_dummy, which waits 10 s after each step, and only writes a file. */
    FENCE_DUMMY,
    /** The same with a timeout of 15 s, in a cluster whose services wait for a confirmed death. */
    SLOW_DUMMY
  }

  /** Reboots as fence agents do. An interrupt ends the reboot. */
  private record Board(Path journal) implements FencingDevice {
    @Override
    public FencingResult off(FencingTarget target) throws IOException {
      note(journal, "called " + target.node());
      await()
          .dontCatchUncaughtExceptions()
          .pollDelay(Duration.ofSeconds(10))
          .atMost(target.timeout())
          .until(() -> Files.notExists(journal.resolveSibling(BOARD_IS_BUSY)));
      return switchOff(journal, target);
    }

    @Override
    public FencingResult on(FencingTarget target) throws IOException {
      note(journal, "on " + target.node());
      return FencingResult.succeeded();
    }

    @Override
    public FencingResult reboot(FencingTarget target) throws IOException {
      FencingResult off = off(target);
      return off.isSuccess() ? on(target) : off;
    }
  }

  private SwitchedNode() {}

  /**
   * Arguments: the store, the node's name, the journal of all nodes, the device, and a peer port or
   * 0.
   */
  public static void main(String[] args) throws IOException {
    String name = args[1];
    Path journal = Path.of(args[2]);
    Files.writeString(journal.resolveSibling(name), Long.toString(ProcessHandle.current().pid()));
    // In a shared folder, a new JVM would prove the deaths on all hosts, even after a power cut.
    System.setProperty(
        "java.io.tmpdir", Files.createTempDirectory(journal.getParent(), name).toString());
    NodeBuilder<?> builder =
        args[0].startsWith("jdbc:")
            ? PostgresNode.builder(args[0])
            : ZooKeeperNode.builder(args[0]);
    for (String home : NAMES) {
      builder.resource(
          Resource.whileOpen(
                  "of-" + home,
                  activation -> {
                    note(journal, "of-" + home + " starts on " + name);
                    return () -> note(journal, "of-" + home + " stops on " + name);
                  })
              .prefers(home, 100)
              .build());
    }
    register(builder, Device.valueOf(args[3]), journal);
    int peerPort = Integer.parseInt(args[4]);
    if (peerPort > 0) {
      builder.peerPort(peerPort).peerBindAddress("127.0.0.1").peerAddress("127.0.0.1");
    }
    builder.listener(event -> {
      if (event instanceof ClusterEvent.JoinDelayed delayed) {
        System.out.println("delayed: " + delayed.reason());
      }
    });
    try (HaNode node = builder.cluster("shop").node(name).join()) {
      System.out.println("join() has returned");
      node.whenClosed().toCompletableFuture().join();
    }
  }

  /** Returns the file in which fence_dummy keeps the power of a host. */
  static Path powerFile(Path journal, String node) {
    return journal.resolveSibling(node + ".power");
  }

  private static void register(NodeBuilder<?> builder, Device device, Path journal) {
    FencingDeviceDefinition forAll = FencingDeviceDefinition.builder("switch").build();
    switch (device) {
      case SWITCH -> builder.fencingDevice(forAll, target -> switchOff(journal, target));
      case BOARD -> builder.fencingDevice(forAll, new Board(journal));
      case BROKEN ->
          builder.fencingDevice(
              forAll,
              target -> {
                note(journal, "called " + target.node());
                return FencingResult.failed("the switch is broken");
              });
      case FENCE_DUMMY, SLOW_DUMMY -> {
        boolean slow = device == Device.SLOW_DUMMY;
        if (slow) {
          builder.clusterProperty("fencing", "companion");
        }
        for (String node : NAMES) {
          builder.fencingDevice(
              FencingDeviceDefinition.builder("dummy-" + node)
                  .hosts(node)
                  .timeout(Duration.ofSeconds(slow ? 15 : 0))
                  .build(),
              FenceAgent.of("fence_dummy")
                  .parameter("status_file", powerFile(journal, node).toString())
                  .parameter("power_wait", "10"));
        }
      }
    }
  }

  private static FencingResult switchOff(Path journal, FencingTarget target) throws IOException {
    note(journal, "off " + target.node());
    long pid = Long.parseLong(Files.readString(journal.resolveSibling(target.node())));
    ProcessHandle.of(pid)
        .filter(jvm -> jvm.parent().equals(ProcessHandle.current().parent()))
        .ifPresent(jvm -> {
          jvm.descendants().forEach(ProcessHandle::destroyForcibly);
          jvm.destroyForcibly();
          jvm.onExit().join();
        });
    return FencingResult.succeeded();
  }

  private static void note(Path journal, String line) throws IOException {
    Files.writeString(journal, line + "\n", APPEND);
  }
}
