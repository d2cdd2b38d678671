package io.pacekeeper.lab.processes;

import static java.nio.file.StandardOpenOption.APPEND;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A node with all defaults, a service for each node, and a device that kills processes. */
final class SwitchedNode {
  static final List<String> NAMES = List.of("node1", "node2", "node3");

  private SwitchedNode() {}

  /** Arguments: the store, the node's name, and the journal of all nodes. */
  public static void main(String[] args) throws IOException {
    String name = args[1];
    Path journal = Path.of(args[2]);
    Files.writeString(journal.resolveSibling(name), Long.toString(ProcessHandle.current().pid()));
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
    builder.fencingDevice(
        FencingDeviceDefinition.builder("switch").build(),
        target -> {
          note(journal, "off " + target.node());
          long pid = Long.parseLong(Files.readString(journal.resolveSibling(target.node())));
          ProcessHandle.of(pid)
              .filter(jvm -> jvm.parent().equals(ProcessHandle.current().parent()))
              .ifPresent(
                  jvm -> {
                    jvm.descendants().forEach(ProcessHandle::destroyForcibly);
                    jvm.destroyForcibly();
                    jvm.onExit().join();
                  });
          return FencingResult.succeeded();
        });
    try (HaNode node = builder.cluster("shop").node(name).join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }

  private static void note(Path journal, String line) throws IOException {
    Files.writeString(journal, line + "\n", APPEND);
  }
}
