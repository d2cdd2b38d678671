package io.pacekeeper.cli.node;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.Confirmations;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/**
 * A command that sets named values of a node, and shows them.
 *
 * @param <V> the values
 */
abstract class NodeSettings<V> implements Callable<Integer> {
  /** How many values an administrator may set for one node. */
  private static final int MAX_VALUES = 100;

  private final String kind;

  @Spec private CommandSpec spec;
  @ParentCommand private NodeCommand parent;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NODE",
      description = "The node; by default all nodes are shown.")
  private @Nullable String node;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "NAME=VALUE",
      description = "The values to set; NAME= removes one.")
  private @Nullable List<String> settings;

  /**
   * Creates the command.
   *
   * @param kind what the values are, in the plural
   */
  NodeSettings(String kind) {
    this.kind = kind;
  }

  @Override
  public final Integer call() {
    SortedMap<String, String> wanted = CommandInput.pairs(settings == null ? List.of() : settings);
    // A name is checked even if its value is only removed.
    wanted.forEach(this::parse);
    try (ClusterClient client = parent.connect()) {
      String name = node;
      if (name != null) {
        ClusterLookup.requireNode(client.documents(), name);
        if (!wanted.isEmpty()) {
          set(client, name, wanted);
          Confirmations.await(spec, client, List.of(name)); // A rule may ban by an attribute.
        }
      }
      PrintWriter out = spec.commandLine().getOut();
      show(client.view(), out);
      out.flush();
    }
    return ExitStatus.DONE;
  }

  private void set(ClusterClient client, String name, Map<String, String> wanted) {
    ChangeNote note =
        CommandAuthor.note(
            spec, "%s of %s: %s".formatted(kind, name, DisplayText.settings(wanted)));
    client.change(
        DocumentKey.node(name),
        NodeDocument.EMPTY,
        before -> {
          SortedMap<String, V> after = new TreeMap<>(values(before));
          wanted.forEach((key, value) -> {
            V parsed = parse(key, value);
            if (value.isEmpty()) {
              after.remove(key);
            } else {
              after.put(key, parsed);
            }
          });
          if (after.size() > MAX_VALUES) {
            throw new HaException("a node can have at most %s %s set".formatted(MAX_VALUES, kind));
          }
          return after.equals(values(before)) ? before : with(before, after, note);
        });
  }

  /** Returns whether a node is to be shown. */
  final boolean isSelected(String name) {
    return node == null || node.equals(name);
  }

  /**
   * Returns a value as it is stored.
   *
   * @param value the value, or the empty string if it is to be removed
   * @throws HaException if the name or the value is not valid
   */
  abstract V parse(String name, String value);

  abstract SortedMap<String, V> values(NodeDocument document);

  abstract NodeDocument with(NodeDocument document, SortedMap<String, V> values, ChangeNote note);

  abstract void show(ClusterView view, PrintWriter out);
}
