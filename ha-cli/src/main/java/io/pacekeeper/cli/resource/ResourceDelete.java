package io.pacekeeper.cli.resource;

import io.pacekeeper.api.ClusterStatus.Phase;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.cli.agents.ResourceGroups;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.Activities;
import io.pacekeeper.core.admin.ConfigChecks;
import io.pacekeeper.core.admin.Goal;
import io.pacekeeper.core.admin.Plan;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.cib.FailedProbes;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.scheduler.Inspection.Held;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code pk resource delete}. */
@Command(
    name = "delete",
    aliases = "remove",
    sortOptions = false,
    description = {
      "Stops and deletes resources that administrators have made, with their constraints."
    })
final class ResourceDelete implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(
      index = "0..*",
      arity = "1..*",
      paramLabel = "RESOURCE",
      description = "The resources or groups.")
  private List<String> resources = new ArrayList<>();

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      defaultValue = "5m",
      description = "How long to wait for the stops. Default: 5m.")
  private String wait;

  @Override
  public Integer call() {
    Duration limit = CommandInput.duration("--wait", wait);
    try (ClusterClient client = ConfigEdit.connect(spec)) {
      ClusterView view = client.view();
      List<String> ids =
          resources.stream()
              .flatMap(name -> ResourceTarget.of(view, name).ids().stream())
              .distinct()
              .toList();
      String names = String.join(", ", ids);
      ConfigEdit.apply(
          spec,
          "stopping " + names,
          (edit, now) -> {
            // Try the deletion first, so that nothing is stopped that cannot be deleted.
            ConfigEdit trial = new ConfigEdit(edit.config());
            delete(trial, now, ids);
            ConfigChecks.withoutNewWarnings(edit.config(), trial.config());
            ids.forEach(id -> edit.set(id, Map.of("target-role", "Stopped")));
            requireStoppable(now, ids);
          });
      Goal stopped =
          Goal.of(
              ids,
              limit,
              now -> ids.stream().allMatch(id -> isEnded(now, id)),
              now ->
                  names
                      + " did not stop within "
                      + wait
                      + ", so nothing was deleted: see pk status");
      new VerbRunner(spec).run(client, (now, caller) -> Plan.saying().awaiting(stopped, null));
      ConfigEdit.apply(spec, "deleted " + names, (edit, now) -> delete(edit, now, ids));
      for (String id : ids) {
        client.change(
            DocumentKey.DIRECTIVES,
            DirectivesDocument.EMPTY,
            before -> before.without(id, CommandAuthor.note(spec, "deleted " + id)));
      }
    }
    return ExitStatus.DONE;
  }

  /** Throws if the cluster would not stop a resource, because the wait could only time out. */
  private static void requireStoppable(ClusterView view, List<String> ids) {
    SortedMap<String, ResourceDefinition> stopped = new TreeMap<>(view.cib().resources());
    stopped.replaceAll(
        (id, one) -> ids.contains(id) ? Overrides.apply(one, "target-role", "Stopped") : one);
    Map<String, Held> held = Scheduler.held(view.cib().withResources(stopped), view.now());
    for (String id : ids) {
      Held hold = held.get(id);
      if (hold != null && !hold.unsure() && !isEnded(view, id)) {
        throw new HaException(
            "%s is not deleted, because it %s and cannot be stopped: see pk resource explain %1$s"
                .formatted(id, hold.reason()));
      }
    }
  }

  /**
   * Returns whether a resource has stopped. A failed probe counts as stopped: it may fail forever,
   * and deleting the resource is one way to end that.
   */
  private static boolean isEnded(ClusterView view, String id) {
    return Activities.of(view, id).stream()
        .allMatch(activity -> {
          NodeState node = view.cib().nodes().get(activity.node());
          return activity.phase() == Phase.UNKNOWN
              && node != null
              && FailedProbes.find(node.resources(), id) != null;
        });
  }

  /**
   * Throws if the cluster once started the resource and may have left it running. Its probe then
   * does not fail because of a typing error, and nothing would stop it after the deletion.
   */
  private static void requireNotLeftRunning(ClusterView view, String id) {
    for (NodeState node : view.cib().nodes().values()) {
      Failure probe = FailedProbes.find(node.resources(), id);
      if (probe != null && node.resource(id).leftRunning()) {
        throw new HaException(
            "%s is not deleted, because an earlier JVM of %s may have left it running: %s: %s"
                .formatted(id, node.name(), probe.reason(), FailedProbes.remedy(id, node.name())));
      }
    }
  }

  private static void delete(ConfigEdit edit, ClusterView view, List<String> ids) {
    for (String id : ids) {
      edit.administered(id);
      requireNotLeftRunning(view, id);
      ResourceGroups.leave(edit, ResourceTarget.of(view, id).whole(view), ids);
      edit.removeConstraintsOn(id);
      edit.update(config -> config.without(id));
    }
  }
}
