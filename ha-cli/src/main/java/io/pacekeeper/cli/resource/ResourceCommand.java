package io.pacekeeper.cli.resource;

import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.agents.AgentCommands;
import io.pacekeeper.cli.agents.ResourceClones;
import io.pacekeeper.cli.agents.ResourceCreate;
import io.pacekeeper.cli.agents.ResourceDefaults;
import io.pacekeeper.cli.agents.ResourceGroups;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.ExplanationOutput;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.core.admin.Activities;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoredLocations;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk resource}: shows, moves, stops, changes and repairs resources. */
@Command(
    name = "resource",
    description = "Shows where resources run and why, and moves, stops, changes and repairs them.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      ResourceList.class,
      ResourceConfig.class,
      ResourceCommand.Explain.class,
      ResourceCommand.Locate.class,
      ResourceMove.Move.class,
      ResourceMove.Ban.class,
      ResourceMove.Clear.class,
      ResourceSwitch.Enable.class,
      ResourceSwitch.Disable.class,
      ResourceSwitch.Restart.class,
      ResourceSwitch.Maintenance.class,
      ResourceSwitch.Unmaintenance.class,
      ResourceEdit.Manage.class,
      ResourceEdit.Unmanage.class,
      ResourceFailcount.class,
      ResourceRepair.Cleanup.class,
      ResourceRepair.Refresh.class,
      ResourceRepair.Debug.class,
      ResourceEdit.Meta.class,
      ResourceEdit.Update.class,
      ResourceEdit.Utilization.class,
      ResourceForget.class,
      ResourceCreate.class,
      ResourceDelete.class,
      ResourceGroups.class,
      ResourceClones.Clone.class,
      ResourceClones.Promotable.class,
      ResourceClones.Unclone.class,
      ResourceDefaults.class,
      ResourceDefaults.Operations.class,
      AgentCommands.Agents.class,
      AgentCommands.Describe.class
    })
public final class ResourceCommand extends CommandGroup {
  @ParentCommand private RootCommand pk;

  ResourceCommand() {
    super("status");
  }

  ClusterClient connect() {
    return pk.connect();
  }

  /** {@code pk resource locate}. */
  @Command(
      name = "locate",
      sortOptions = false,
      description = "Shows where a resource is running, and what it has published.")
  static final class Locate implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private ResourceCommand parent;

    @Parameters(paramLabel = "RESOURCE", description = "The resource or group.")
    private String resource;

    @Override
    public Integer call() {
      try (ClusterClient client = parent.pk.connect()) {
        ClusterView view = client.store().shown();
        PrintWriter out = spec.commandLine().getOut();
        StoredLocations locations = StoredLocations.of(view.stored(), Map.of(), view.now());
        for (String id : ResourceTarget.of(view, resource).ids()) {
          show(view, id, out);
          locations.find(id).instances().forEach(one -> showValues(one, out));
        }
        out.flush();
      }
      return ExitStatus.DONE;
    }

    private static void showValues(ActiveInstance one, PrintWriter out) {
      String who = one.instance() == 0 ? one.node() : one.node() + ", instance " + one.instance();
      one.published()
          .forEach(
              (key, value) -> out.println("  " + who + ": " + DisplayText.setting(key, value)));
    }

    private static void show(ClusterView view, String id, PrintWriter out) {
      List<Activity> places = Activities.of(view, id);
      for (Activity place : places) {
        boolean certain = Activities.isStarted(place);
        out.println(
            certain
                ? "resource %s is running on: %s".formatted(id, place.node())
                : "resource %s may be active on: %s (%s)"
                    .formatted(id, place.node(), DisplayText.word(place.phase())));
      }
      if (places.isEmpty()) {
        out.println("resource " + id + " is NOT running");
      }
    }
  }

  /** {@code pk resource explain}. */
  @Command(
      name = "explain",
      description = "Shows why a resource runs where it does, and the score of each node.")
  static final class Explain implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private ResourceCommand parent;

    @Parameters(index = "0", paramLabel = "RESOURCE", description = "The resource, group or shard.")
    private String resource;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NODE", description = "Only this node.")
    private @Nullable String node;

    @Option(names = "--json", description = "Shows it as JSON.")
    private boolean json;

    @Override
    public Integer call() {
      try (ClusterClient client = parent.pk.connect()) {
        ClusterView view = client.store().shown();
        ResourceTarget target = target(view);
        String first = target == null ? resource : target.firstId();
        Explanation explanation = ExplanationOutput.on(explain(view, first), node);
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
          out.println(ExplanationOutput.json(explanation));
        } else {
          if (target != null && target.isGroup()) {
            out.println(
                "%s is a group: %s. Its first member decides where it runs."
                    .formatted(target.name(), String.join(", ", target.ids())));
          }
          out.print(explanation.toText());
          ActivationLines.of(view.status(), first).forEach(out::println);
          if (target != null) {
            target.ids().stream()
                .skip(1)
                .forEach(member -> out.println(explain(view, member).summary()));
          }
        }
        out.flush();
      }
      return ExitStatus.DONE;
    }

    /**
     * Returns the resource or group to explain, or null if the configuration is empty or
     * unreadable.
     */
    private @Nullable ResourceTarget target(ClusterView view) {
      return view.cib().resources().isEmpty() ? null : ResourceTarget.orShard(view, resource);
    }

    private static Explanation explain(ClusterView view, String id) {
      try {
        return view.explain(id);
      } catch (IllegalArgumentException e) {
        throw new HaException(String.valueOf(e.getMessage()), e);
      }
    }
  }
}
