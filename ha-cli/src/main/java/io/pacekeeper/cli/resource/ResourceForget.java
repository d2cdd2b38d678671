package io.pacekeeper.cli.resource;

import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.cli.shared.ConfigEdit.Checks;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.admin.Activities;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk resource forget}: removes resources that no node has code for any more. */
@Command(
    name = "forget",
    sortOptions = false,
    description = {
      "Removes resources that no node has code for any more, and what was set for them.",
      "The cluster drops a resource by itself when no node declares it, but keeps those settings.",
      "A node that comes back with the code declares it again."
    })
final class ResourceForget implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @ParentCommand private ResourceCommand parent;

  @Parameters(arity = "1..*", paramLabel = "RESOURCE", description = "The resources or groups.")
  private List<String> resources;

  @Override
  public Integer call() {
    try (ClusterClient client = parent.connect()) {
      ClusterView view = client.view();
      // Check that all of them are unused before changing anything.
      ClusterLookup.config(view);
      Set<String> groups = view.groups().names();
      List<String> names = new ArrayList<>();
      for (String name : resources) {
        ClusterLookup.requireNoDevice(view, name);
        ResourceTarget target = ResourceTarget.orNull(view, name);
        names.addAll(target != null && target.isGroup() ? target.ids() : List.of(name));
        if (target != null && groups.contains(target.name())) {
          names.add(target.name());
        }
      }
      names.forEach(resource -> requireUnused(view, resource));
      for (String resource : names) {
        // This is no error, because the cluster may have dropped the resource before a script does.
        String result =
            forget(client, resource) || groups.contains(resource)
                ? " is forgotten"
                : " is not in the cluster";
        spec.commandLine().getOut().println(resource + result);
      }
    }
    return ExitStatus.DONE;
  }

  /** Returns whether there was anything to remove. */
  private boolean forget(ClusterClient client, String resource) {
    ChangeNote note = CommandAuthor.note(spec, "forget " + resource);
    // A removal is never refused for the rest, and no node has the code, so none is awaited.
    boolean configured =
        ConfigEdit.write(
            client,
            note,
            Checks.NONE,
            before -> {
              // A node may have joined meanwhile.
              requireUnused(client.view(), resource);
              return before.without(resource);
            });
    boolean requested =
        client.change(
            DocumentKey.DIRECTIVES,
            DirectivesDocument.EMPTY,
            before -> before.without(resource, note));
    return configured || requested;
  }

  private static void requireUnused(ClusterView view, String resource) {
    for (String node : view.cib().nodes().keySet()) {
      ReportDocument.Spared spared = view.sparedOn(node);
      if (spared != null && spared.resources().contains(resource)) {
        throw new HaException(
            "%s is not forgotten, because a lost JVM of %s may still run it; if that is gone, run pk fence confirm %s"
                .formatted(resource, node, node));
      }
    }
    List<String> having =
        view.cib().nodes().values().stream()
            .filter(node -> node.agents().contains(resource))
            .map(NodeState::name)
            .toList();
    if (!having.isEmpty()) {
      throw new HaException(
          "%s is not forgotten, because %s %s code for it; to stop it, run pk resource disable %s"
              .formatted(
                  resource,
                  String.join(", ", having),
                  having.size() == 1 ? "has" : "have",
                  resource));
    }
    List<String> places = Activities.of(view, resource).stream().map(Activity::node).toList();
    if (!places.isEmpty()) {
      throw new HaException(
          "%s is not forgotten, because it may be active on %s; wait until pk status shows it as stopped"
              .formatted(resource, String.join(", ", places)));
    }
  }
}
