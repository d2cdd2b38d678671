package io.pacekeeper.cli.demo;

import java.nio.file.Path;
import java.util.List;

/**
 * A service of the demonstration.
 *
 * @param id its name
 * @param home the node that it prefers, so that the services spread over the nodes and return after
 *     a failover
 */
record DemoService(String id, String home) {
  static final List<String> NODES = List.of("node1", "node2", "node3", "node4");

  /** The service that falls sick. Only this one has a monitor. */
  static final DemoService SICK = new DemoService("orders", "node3");

  static final List<DemoService> ALL =
      List.of(
          new DemoService("billing", "node2"),
          new DemoService("ledger", "node1"),
          new DemoService("mailer", "node4"),
          SICK,
          new DemoService("reports", "node1"),
          new DemoService("search", "node2"));

  /** Returns the file that makes the monitor fail on a node, relative to the demo's folder. */
  static Path brokenFile(String node) {
    return Path.of(node + ".broken");
  }
}
