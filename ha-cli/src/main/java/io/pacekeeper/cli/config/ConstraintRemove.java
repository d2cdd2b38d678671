package io.pacekeeper.cli.config;

import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.cli.shared.ConfigEdit.Checks;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.MoveConstraints;
import io.pacekeeper.core.cib.AddedConstraint;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code pk constraint remove}, and the {@code remove} command of each kind of constraint. */
@Command(
    name = "remove",
    aliases = "delete",
    sortOptions = false,
    description = "Removes constraints by their ids, including those from moves and bans.")
final class ConstraintRemove implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(arity = "1..*", paramLabel = "ID", description = "Their ids.")
  private List<String> ids;

  @Override
  public Integer call() {
    ChangeNote note = CommandAuthor.note(spec, "constraints removed: " + String.join(", ", ids));
    RootCommand pk = (RootCommand) spec.root().userObject();
    try (ClusterClient client = pk.connect()) {
      ClusterView view = client.view();
      ConfigDocument config = ClusterLookup.config(view);
      requireKnown(ConstraintEntry.of(view));
      if (!without(config).equals(config)) {
        // A removal is the way out of a faulty configuration, so nothing refuses it.
        ConfigEdit.write(client, note, Checks.NONE, this::without);
      }
      if (MoveConstraints.directives(view).locations().stream()
          .anyMatch(of -> ids.contains(of.id()))) {
        client.change(
            DocumentKey.DIRECTIVES,
            DirectivesDocument.EMPTY,
            before -> MoveConstraints.without(before, of -> ids.contains(of.id()), note));
      }
      spec.commandLine().getOut().println("removed " + String.join(", ", ids));
      // Only the ids tell of a set, and somebody may have chosen such an id for another purpose.
      List<String> rest =
          ConstraintEntry.of(view).stream()
              .map(ConstraintEntry::id)
              .filter(Objects::nonNull)
              .filter(id -> !ids.contains(id) && ids.contains(id.replaceFirst("-\\d+$", "")))
              .toList();
      if (!rest.isEmpty()) {
        spec.commandLine()
            .getOut()
            .println(
                "Warning: if that was part of a set, the rest still holds: run pk constraint remove "
                    + String.join(" ", rest));
      }
    }
    return ExitStatus.DONE;
  }

  private void requireKnown(List<ConstraintEntry> all) {
    List<String> known = new ArrayList<>();
    for (ConstraintEntry one : all) {
      if (one.id() != null) {
        known.add(one.id());
      }
    }
    for (String id : ids) {
      if (!known.contains(id)) {
        throw ClusterLookup.unknown("constraint", id, known);
      }
    }
  }

  private ConfigDocument without(ConfigDocument config) {
    List<ResourceLocation> locations = new ArrayList<>(config.constraints());
    locations.removeIf(of -> ids.contains(of.id()));
    SortedMap<String, SortedMap<String, String>> overrides = new TreeMap<>();
    config
        .overrides()
        .forEach((resource, settings) -> {
          SortedMap<String, String> left = new TreeMap<>(settings);
          ids.forEach(id -> left.remove(AddedConstraint.PREFIX + id));
          if (!left.isEmpty()) {
            overrides.put(resource, left);
          }
        });
    return config.withConstraints(locations).withOverrides(overrides);
  }
}
