package io.pacekeeper.cli.node;

import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.ResourceNeeds;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.status.ClusterView;
import java.io.PrintWriter;
import java.util.SortedMap;
import picocli.CommandLine.Command;

/** {@code pk node utilization}: the capacity of nodes, such as memory. */
@Command(
    name = "utilization",
    sortOptions = false,
    description = {
      "Shows the capacity of nodes, and sets it.",
      "A value set here replaces the one that the node reports. Capacity counts only with a"
          + " placement-strategy other than default: pk property set placement-strategy=balanced"
    })
final class NodeUtilization extends NodeSettings<Integer> {
  NodeUtilization() {
    super("capacities");
  }

  @Override
  Integer parse(String name, String value) {
    return CommandInput.checked(() -> {
      try {
        int amount = value.isEmpty() ? 0 : AttributeValue.number(value);
        return ResourceNeeds.requireAmount(name, amount);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException(
            "invalid value %s=%s: %s".formatted(name, value, e.getMessage()), e);
      }
    });
  }

  @Override
  SortedMap<String, Integer> values(NodeDocument document) {
    return document.capacity();
  }

  @Override
  NodeDocument with(NodeDocument document, SortedMap<String, Integer> values, ChangeNote note) {
    return document.withCapacity(values, note);
  }

  @Override
  void show(ClusterView view, PrintWriter out) {
    out.println("Node Utilization:");
    for (NodeStatus status : view.status().nodes()) {
      if (isSelected(status.name())) {
        out.println("  " + status.name() + ":");
        status
            .details()
            .capacity()
            .forEach((name, amount) ->
                out.println("    %s=%s (%s used)".formatted(name, amount.total(), amount.taken())));
      }
    }
    if (!view.cib().options().placement().countsCapacity()) {
      out.println("Capacity is not taken into account, because placement-strategy is default.");
    }
  }
}
