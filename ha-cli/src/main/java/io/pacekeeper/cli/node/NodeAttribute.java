package io.pacekeeper.cli.node;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.core.cib.NodeHealth;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.status.ClusterView;
import java.io.PrintWriter;
import java.util.SortedMap;
import picocli.CommandLine.Command;

/** {@code pk node attribute}: attributes for the rules of location constraints, and health. */
@Command(
    name = "attribute",
    sortOptions = false,
    description = {
      "Shows the attributes of nodes, and sets them.",
      "A value set here replaces the one that the node reports. Attributes that begin with #health"
          + " are green, yellow, red or a score; node-health-strategy decides what follows."
    })
final class NodeAttribute extends NodeSettings<String> {
  NodeAttribute() {
    super("attributes");
  }

  @Override
  String parse(String name, String value) {
    if (name.isBlank() || name.contains(" ")) {
      throw new HaException("invalid attribute name '" + name + "': it must not contain spaces");
    }
    return CommandInput.checked(() -> {
      NodeHealth.requirePossible(name, value.isEmpty() ? "green" : value);
      return value;
    });
  }

  @Override
  SortedMap<String, String> values(NodeDocument document) {
    return document.attributes();
  }

  @Override
  NodeDocument with(NodeDocument document, SortedMap<String, String> values, ChangeNote note) {
    return document.withAttributes(values, note);
  }

  @Override
  void show(ClusterView view, PrintWriter out) {
    out.println("Node Attributes:");
    for (NodeState state : view.cib().nodes().values()) {
      if (isSelected(state.name())) {
        out.println("  " + state.name() + ":");
        state
            .attributes()
            .forEach((name, value) -> out.println("    " + DisplayText.setting(name, value)));
      }
    }
  }
}
