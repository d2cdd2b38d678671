package io.pacekeeper.cli.resource;

import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk resource status}: resources, groups and clones with their state. */
@Command(
    name = "status",
    sortOptions = false,
    description = "Shows resources, groups and clones, and where they run.")
final class ResourceList implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @ParentCommand private ResourceCommand parent;

  @Parameters(
      arity = "0..*",
      paramLabel = "RESOURCE",
      description = "The resources or groups; by default all.")
  private @Nullable List<String> resources;

  @Override
  public Integer call() {
    try (ClusterClient client = parent.connect()) {
      ClusterView view = client.store().shown();
      PrintWriter out = spec.commandLine().getOut();
      List<ResourceTarget> targets = targets(view, resources);
      Map<String, String> states =
          view.status().resources().stream()
              .collect(Collectors.toMap(ResourceStatus::id, ResourceStatus::state));
      for (InstanceCount count : view.status().instances()) {
        if (count.numbered() && !count.promoted()) {
          states.putIfAbsent(
              count.resource(), count.active() + " of " + count.wanted() + " started");
        }
      }
      int width = width(targets.stream().filter(target -> !target.isGroup()));
      for (ResourceTarget target : targets) {
        show(target, target.isGroup() ? width(Stream.of(target)) : width, states, out);
        if (resources != null) {
          showInstances(target, view, out);
        }
      }
      if (targets.isEmpty()) {
        out.println("There are no resources: code declares them when its node joins.");
      }
      out.flush();
    }
    return ExitStatus.DONE;
  }

  /** Returns the named targets, or by default all groups and all ungrouped resources. */
  static List<ResourceTarget> targets(ClusterView view, @Nullable List<String> named) {
    Set<String> names = new LinkedHashSet<>();
    if (named != null) {
      names.addAll(named);
    } else {
      for (ResourceDefinition definition : view.cib().resources().values()) {
        GroupMembership group = definition.group();
        names.add(group == null ? definition.id() : group.name());
      }
    }
    return names.stream().map(name -> ResourceTarget.of(view, name)).toList();
  }

  private static void showInstances(ResourceTarget target, ClusterView view, PrintWriter out) {
    List<String> ids = target.ids();
    view.status().resources().stream()
        .filter(one -> InstanceName.isNumbered(one.id()) && InstanceName.isOfAny(one.id(), ids))
        .sorted(Comparator.comparingInt(one -> InstanceName.instance(one.id())))
        .forEach(one -> out.println("    * " + one.id() + "  " + one.state()));
  }

  private static int width(Stream<ResourceTarget> targets) {
    return targets.flatMap(one -> one.ids().stream()).mapToInt(String::length).max().orElse(0);
  }

  private static void show(
      ResourceTarget target, int width, Map<String, String> states, PrintWriter out) {
    boolean cloned = target.first().cloning() != null;
    String kind = target.first().isSharded() ? " (shards)" : " (clone)";
    String indent = "  * ";
    if (target.isGroup()) {
      out.println(
          "  * %s: %s:".formatted(cloned ? "Cloned Group" : "Resource Group", target.name()));
      indent = "    * ";
    }
    for (String id : target.ids()) {
      String state = states.getOrDefault(id, "UNKNOWN");
      out.println(
          "%s%s%s  %s%s"
              .formatted(
                  indent,
                  id,
                  " ".repeat(width - id.length()),
                  state,
                  cloned && !target.isGroup() ? kind : ""));
    }
  }
}
