package io.pacekeeper.cli.config;

import io.pacekeeper.cli.config.ConstraintEntry.Kind;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.json.JsonArray;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.StatusJson;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk constraint list}. */
@Command(
    name = "list",
    aliases = "config",
    sortOptions = false,
    description =
        "Shows locations, colocations and orders from code, from administrators, and from moves and"
            + " bans.")
final class ConstraintList implements Callable<Integer> {
  /** Increment this if a JSON field changes its name or meaning. */
  private static final int SCHEMA = 1;

  @Spec private CommandSpec spec;
  @ParentCommand private ConstraintCommand parent;

  @Parameters(
      arity = "0..1",
      paramLabel = "RESOURCE",
      description = "Only constraints of this resource or group.")
  private @Nullable String resource;

  @Option(names = "--full", description = "Also shows where each comes from.")
  private boolean full;

  @Option(names = "--json", description = "Prints JSON. See docs/json.md.")
  private boolean json;

  @Override
  public Integer call() {
    try (ClusterClient client = parent.connect()) {
      ClusterView view = client.view();
      List<ConstraintEntry> all = selected(view);
      PrintWriter out = spec.commandLine().getOut();
      if (json) {
        JsonObject root = new JsonObject().put("schema", SCHEMA);
        JsonArray array = root.putArray("constraints");
        all.forEach(one -> array.add(one.toJson()));
        out.println(StatusJson.pretty(root));
      } else {
        for (Kind kind : Kind.values()) {
          List<ConstraintEntry> some = all.stream().filter(one -> one.kind() == kind).toList();
          if (kind == Kind.LOCATION || !some.isEmpty()) {
            out.println(kind.title + " Constraints:");
          }
          some.forEach(one -> out.println("  " + one.line(view.now(), full)));
        }
      }
      out.flush();
    }
    return ExitStatus.DONE;
  }

  private List<ConstraintEntry> selected(ClusterView view) {
    List<ConstraintEntry> all = ConstraintEntry.of(view);
    if (resource == null) {
      return all;
    }
    ResourceTarget target = ResourceTarget.of(view, resource);
    Set<String> names = new HashSet<>(target.ids());
    names.add(target.name());
    String group = target.whole(view).name();
    return all.stream()
        .filter(one ->
            InstanceName.isOfAny(one.resource(), names)
                || group.equals(one.resource())
                || one.others().stream().anyMatch(names::contains))
        .toList();
  }
}
