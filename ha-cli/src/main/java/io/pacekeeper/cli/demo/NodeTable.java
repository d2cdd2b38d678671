package io.pacekeeper.cli.demo;

import static java.util.stream.Collectors.joining;

import io.pacekeeper.api.ClusterStatus;
import java.util.List;

/** The table after a step: a line for each node, with its services and their gaps. */
final class NodeTable {
  private NodeTable() {}

  static List<String> lines(ClusterStatus status, List<ServiceMove> moves) {
    return status.nodes().stream()
        .map(node ->
            "  %s  %-15s  %s"
                .formatted(node.name(), node.state(), services(status, node.name(), moves))
                .stripTrailing())
        .toList();
  }

  private static String services(ClusterStatus status, String node, List<ServiceMove> moves) {
    return status.resources().stream()
        .filter(service -> service.active().stream().anyMatch(on -> on.node().equals(node)))
        .map(service -> withGap(service.id(), moves))
        .collect(joining(", "));
  }

  private static String withGap(String service, List<ServiceMove> moves) {
    return moves.stream()
        .filter(move -> move.service().equals(service))
        .map(ServiceMove::describe)
        .findFirst()
        .orElse(service);
  }
}
