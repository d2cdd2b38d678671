package io.pacekeeper.cli.agents;

import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.cib.AddedConstraint;
import io.pacekeeper.core.cib.DefinitionChanges;
import io.pacekeeper.core.cib.GroupTickets;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.status.ClusterView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code pk resource group}. */
@Command(
    name = "group",
    description = "Puts resources into groups, and takes them out.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {ResourceGroups.Add.class, ResourceGroups.Remove.class})
public final class ResourceGroups extends CommandGroup {
  /** Where in a group new members go; by default to its end. */
  static final class Position {
    @Option(
        names = "--before",
        paramLabel = "MEMBER",
        description = "Before this member of the group.")
    private @Nullable String before;

    @Option(
        names = "--after",
        paramLabel = "MEMBER",
        description = "After this member of the group.")
    private @Nullable String after;

    boolean isGiven() {
      return before != null || after != null;
    }

    private int in(String group, List<String> members) {
      String member = before == null ? after : before;
      if (member == null) {
        return members.size();
      } else if (before != null && after != null) {
        throw new HaException("give either --before or --after");
      } else if (!members.contains(member)) {
        throw new HaException(
            member + " is not in the group " + group + ": name one of its other members");
      }
      return members.indexOf(member) + (after == null ? 0 : 1);
    }
  }

  /** Adds members to a group. */
  static void add(
      ConfigEdit edit, ClusterView view, String group, List<String> ids, Position where) {
    ResourceTarget existing = ResourceTarget.orNull(view, group);
    if (existing != null && !(existing.isGroup() && existing.name().equals(group))) {
      throw new HaException(group + " is a resource: give the group another name");
    }
    List<String> members = new ArrayList<>(existing == null ? List.of() : existing.ids());
    members.removeAll(ids);
    members.addAll(where.in(group, members), ids);
    for (String id : ids) {
      ResourceTarget moved = ResourceTarget.orNull(view, id);
      ResourceTarget former = moved == null ? null : moved.whole(view);
      if (former != null && former.isGroup() && !former.name().equals(group)) {
        keepTickets(edit, former, ids);
      }
    }
    int position = -1;
    for (String id : members) {
      ResourceDefinition known = view.cib().resources().get(id);
      GroupMembership place = known == null || ids.contains(id) ? null : known.group();
      // Members keep their positions where they can, because code may have declared them.
      if (place != null && place.position() > position) {
        position = place.position();
      } else {
        edit.put(
            DefinitionChanges.withGroup(
                edit.administered(id), new GroupMembership(group, ++position)));
      }
    }
  }

  /**
   * Prepares a group for the removal of members. Imports and older versions store its constraints
   * with its first member, so they move to the next one, or are deleted if no member is left.
   */
  public static void leave(ConfigEdit edit, ResourceTarget group, Collection<String> leaving) {
    keepTickets(edit, group, leaving);
    String first = group.first().id();
    String next = firstThatStays(group, leaving);
    if (next == null) {
      edit.removeConstraintsOn(group.name());
    } else if (!next.equals(first)) {
      edit.settings(first)
          .forEach((name, value) -> {
            if (name.startsWith(AddedConstraint.PREFIX)) {
              edit.set(first, Map.of(name, ""));
              edit.set(next, Map.of(name, value));
            }
          });
      edit.update(config ->
          config.withConstraints(
              config.constraints().stream()
                  .map(one ->
                      one.resource().equals(first)
                          ? new ResourceLocation(one.id(), next, one.location(), one.until())
                          : one)
                  .toList()));
    }
  }

  /** Passes the tickets of a group from the members that leave to one that stays. */
  private static void keepTickets(
      ConfigEdit edit, ResourceTarget group, Collection<String> leaving) {
    String next = firstThatStays(group, leaving);
    if (next == null) {
      return;
    }
    for (String id : leaving) {
      edit.settings(id)
          .forEach((name, value) -> {
            if (GroupTickets.of(group.name(), name, value) != null) {
              edit.set(id, Map.of(name, ""));
              edit.set(next, Map.of(name, value));
            }
          });
    }
  }

  private static @Nullable String firstThatStays(ResourceTarget group, Collection<String> leaving) {
    return group.ids().stream().filter(id -> !leaving.contains(id)).findFirst().orElse(null);
  }

  /** {@code pk resource group add}. */
  @Command(
      name = "add",
      sortOptions = false,
      description = {"Adds resources to a group: they run on one node, and start in this order."})
  static final class Add implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "GROUP", description = "A new or an existing group.")
    private String group;

    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "RESOURCE",
        description = "The resources.")
    private List<String> resources = new ArrayList<>();

    @Mixin private Position position;

    @Override
    public Integer call() {
      return ConfigEdit.apply(
          spec,
          "added " + String.join(", ", resources) + " to the group " + group,
          (edit, view) -> {
            resources.forEach(id -> ClusterLookup.resource(view, id));
            add(edit, view, group, resources, position);
          });
    }
  }

  /** {@code pk resource group remove}. */
  @Command(
      name = "remove",
      aliases = "delete",
      sortOptions = false,
      description = {"Takes resources out of a group. They stay in the cluster."})
  static final class Remove implements Callable<Integer> {
    @Spec private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "GROUP", description = "The group.")
    private String group;

    @Parameters(
        index = "1..*",
        arity = "0..*",
        paramLabel = "RESOURCE",
        description = "The members; by default all.")
    private List<String> resources = new ArrayList<>();

    @Override
    public Integer call() {
      return ConfigEdit.apply(
          spec,
          "changed the group " + group,
          (edit, view) -> {
            ResourceTarget target = ResourceTarget.of(view, group);
            List<String> leaving = resources.isEmpty() ? target.ids() : resources;
            for (String id : leaving) {
              if (!target.isGroup() || !target.ids().contains(id)) {
                ClusterLookup.requireNoDevice(view, id);
                throw new HaException(
                    id + " is not in a group " + group + ": see pk resource config");
              }
              edit.put(DefinitionChanges.withGroup(edit.administered(id), null));
            }
            leave(edit, target, leaving);
          });
    }
  }
}
