package io.pacekeeper.cli.resource;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.cli.shared.ClaimEditor;
import io.pacekeeper.cli.shared.ClaimOptions;
import io.pacekeeper.cli.shared.ClusterLookup;
import io.pacekeeper.cli.shared.CommandAuthor;
import io.pacekeeper.cli.shared.CommandInput;
import io.pacekeeper.cli.shared.ConfigEdit;
import io.pacekeeper.cli.shared.Confirmations;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.Interruption;
import io.pacekeeper.cli.shared.ReleaseOptions;
import io.pacekeeper.cli.shared.ResourceTarget;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** The commands that stop resources, start them, and have them left alone. */
final class ResourceSwitch {
  private ResourceSwitch() {}

  /** A command for one or more resources. */
  private abstract static class ResourcesCommand implements Callable<Integer> {
    @Spec CommandSpec spec;
    @ParentCommand ResourceCommand parent;

    @Parameters(arity = "1..*", paramLabel = "RESOURCE", description = "The resources or groups.")
    List<String> resources;

    interface Change {
      String of(String resource, ChangeNote note);
    }

    final void claim(
        ZooKeeperClusterClient client,
        Claim claim,
        Function<String, ClaimEditor<DirectivesDocument>> claims) {
      change(client, (resource, note) -> claims.apply(resource).claim(client, claim, note));
      Confirmations.await(spec, client);
    }

    final void release(
        ZooKeeperClusterClient client,
        ReleaseOptions options,
        Function<String, ClaimEditor<DirectivesDocument>> claims) {
      change(client, (resource, note) -> claims.apply(resource).release(client, options, note));
    }

    /** Returns the resources, with the members of each group. */
    final List<String> ids(ClusterView view) {
      return resources.stream()
          .flatMap(resource -> ResourceTarget.of(view, resource).ids().stream())
          .distinct()
          .toList();
    }

    final void change(ZooKeeperClusterClient client, Change change) {
      // All of them are known before anything is changed.
      for (String resource : ids(client.view())) {
        ChangeNote note = CommandAuthor.note(spec, spec.name() + " of " + resource);
        spec.commandLine().getOut().println(change.of(resource, note));
      }
    }

    /** Waits until all of them are as they were to become; not at all without a limit. */
    final void await(
        ZooKeeperClusterClient client,
        @Nullable Duration limit,
        String state,
        String complaint,
        BiPredicate<ClusterView, String> reached)
        throws InterruptedException {
      if (limit == null) {
        return;
      }
      ResourceProgress waiting = new ResourceProgress(client, spec.commandLine().getOut());
      for (String resource : ids(client.view())) {
        if (!waiting.await(List.of(resource), limit, view -> reached.test(view, resource))) {
          throw new HaException(
              "%s is not %s after %s ms%s; to see why, run pk resource explain %s"
                  .formatted(resource, state, limit.toMillis(), complaint, resource));
        }
        spec.commandLine().getOut().println(resource + " is " + state);
      }
    }
  }

  private static @Nullable Duration limit(@Nullable String patience) {
    return patience == null ? null : CommandInput.duration("--wait", patience);
  }

  private static boolean isStopped(ClusterView view, String resource) {
    return ResourceProgress.activities(view, resource).isEmpty();
  }

  private static boolean isStarted(ClusterView view, String resource) {
    return ResourceProgress.activities(view, resource).stream()
        .anyMatch(ResourceProgress::isStarted);
  }

  /** {@code pk resource disable}. */
  @Command(
      name = "disable",
      sortOptions = false,
      description = "Stops resources until they are enabled again.")
  static final class Disable extends ResourcesCommand {
    @Mixin private ClaimOptions options;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        arity = "0..1",
        fallbackValue = ResourceMove.PATIENCE,
        description = "Waits until they have stopped, for 2m by default.")
    private @Nullable String patience;

    @Option(
        names = "--safe",
        description = "Changes nothing if other resources would stop, move or be demoted.")
    private boolean safe;

    @Override
    public Integer call() throws InterruptedException {
      Duration limit = limit(patience);
      Claim claim = options.claim();
      try (ZooKeeperClusterClient client = parent.connect()) {
        if (safe) {
          ClusterView view = client.view();
          StopEffects.requireNone(view, ids(view), claim, CommandAuthor.note(spec, "question"));
        }
        claim(client, claim, ClaimEditor::disabled);
        await(client, limit, "stopped", "; the request stays in force", ResourceSwitch::isStopped);
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk resource enable}. */
  @Command(
      name = "enable",
      sortOptions = false,
      description =
          "Lets the cluster run resources again, unless somebody else still wants them stopped.")
  static final class Enable extends ResourcesCommand {
    @Mixin private ReleaseOptions options;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        arity = "0..1",
        fallbackValue = ResourceMove.PATIENCE,
        description = "Waits until they have started, for 2m by default.")
    private @Nullable String patience;

    @Override
    public Integer call() throws InterruptedException {
      Duration limit = limit(patience);
      try (ZooKeeperClusterClient client = parent.connect()) {
        change(
            client,
            (id, note) ->
                ClaimEditor.disabled(id)
                    .release(client, options, note, () -> endTargetRole(client, id)));
        ClusterView view = client.view();
        ids(view).forEach(resource -> requireWanted(view, resource));
        await(client, limit, "started", "", ResourceSwitch::isStarted);
      }
      return ExitStatus.DONE;
    }

    /** Ends the target role of what was created or imported as disabled, if it has that. */
    private boolean endTargetRole(ZooKeeperClusterClient client, String id) {
      ConfigEdit known = new ConfigEdit(ClusterLookup.config(client.view()));
      boolean stopped =
          known.config().administered().resources().containsKey(id)
              && "stopped".equalsIgnoreCase(known.settings(id).get("target-role"));
      if (stopped) {
        ConfigEdit.apply(
            spec,
            id + " has the target role Started",
            (edit, now) -> edit.set(id, Map.of("target-role", "Started")));
      }
      return stopped;
    }

    private static void requireWanted(ClusterView view, String resource) {
      boolean stopped = ClusterLookup.resource(view, resource).targetRole() == TargetRole.STOPPED;
      boolean claimed =
          !DirectivesDocument.of(MoveConstraints.directives(view).stopped(), resource).isEmpty();
      if (stopped && !claimed) {
        throw new HaException(
            "%s stays stopped because of its target-role; run pk resource meta %s target-role=Started"
                .formatted(resource, resource));
      }
    }
  }

  /** {@code pk resource maintenance}. */
  @Command(
      name = "maintenance",
      sortOptions = false,
      description = "Does not start, stop or monitor these resources. Running ones keep running.")
  static final class Maintenance extends ResourcesCommand {
    @Mixin private ClaimOptions options;

    @Override
    public Integer call() {
      Claim claim = options.claim();
      try (ZooKeeperClusterClient client = parent.connect()) {
        claim(client, claim, ClaimEditor::resourceMaintenance);
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk resource unmaintenance}. */
  @Command(
      name = "unmaintenance",
      sortOptions = false,
      description =
          "Manages resources again, unless somebody else still wants them in maintenance.")
  static final class Unmaintenance extends ResourcesCommand {
    @Mixin private ReleaseOptions options;

    @Override
    public Integer call() {
      try (ZooKeeperClusterClient client = parent.connect()) {
        release(client, options, ClaimEditor::resourceMaintenance);
      }
      return ExitStatus.DONE;
    }
  }

  /** {@code pk resource restart}. */
  @Command(
      name = "restart",
      sortOptions = false,
      description = {
        "Stops a resource or group and starts it again, in order with its dependents, and waits"
            + " until it has started.",
        "If this is interrupted, the cluster starts it again."
      })
  static final class Restart implements Callable<Integer> {
    /** How much longer it stays stopped at most if this command dies. */
    private static final Duration GRACE = Duration.ofMinutes(1);

    @Spec private CommandSpec spec;
    @ParentCommand private ResourceCommand parent;

    @Parameters(paramLabel = "RESOURCE", description = "The resource or group.")
    private String resource;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        defaultValue = ResourceMove.PATIENCE,
        description = "How long to wait for the stop, and again for the start; by default 2m.")
    private String patience;

    @Override
    public Integer call() throws InterruptedException {
      Duration limit = CommandInput.duration("--wait", patience);
      try (ZooKeeperClusterClient client = parent.connect()) {
        ClusterView view = client.view();
        ResourceTarget target = ResourceTarget.of(view, resource);
        MoveConstraints.requireWanted(target);
        // What is not active now need not be afterwards.
        List<String> active = target.ids().stream().filter(id -> isStarted(view, id)).toList();
        if (active.isEmpty()) {
          throw new HaException(resource + " is not active, so it cannot be restarted");
        }
        PrintWriter out = spec.commandLine().getOut();
        ResourceProgress waiting = new ResourceProgress(client, out);
        waiting.begin(view, active);
        try (Interruption interruption = new Interruption()) {
          stop(client, waiting, active, limit);
        }
        out.println(resource + ": stopped");
        out.flush();
        boolean started =
            waiting.await(
                active,
                limit,
                later -> {
                  requirePlace(later, active.get(0));
                  return active.stream().allMatch(id -> isStarted(later, id));
                });
        if (!started) {
          throw new HaException(
              "%s was stopped, and has not started again after %s ms; to see why, run pk resource explain %s"
                  .formatted(resource, limit.toMillis(), resource));
        }
        out.println(resource + " was restarted");
      }
      return ExitStatus.DONE;
    }

    private void requirePlace(ClusterView view, String id) {
      if (isStopped(view, id) && view.forecast().nodeOf(id) == null) {
        throw new HaException(
            "%s was stopped, and cannot run on any node now; to see why, run pk resource explain %s"
                .formatted(resource, resource));
      }
    }

    /** Stops the first member of a group, and with it all that start after it. */
    private void stop(
        ZooKeeperClusterClient client,
        ResourceProgress waiting,
        List<String> active,
        Duration limit)
        throws InterruptedException {
      ChangeNote note = CommandAuthor.note(spec, "restart of " + resource);
      String owner = "restart by " + CommandAuthor.name();
      ClaimEditor<DirectivesDocument> stopped = ClaimEditor.disabled(active.get(0));
      boolean done;
      try {
        stopped.claim(
            client, new Claim(owner, "", note.at(), note.at().plus(limit).plus(GRACE)), note);
        done =
            waiting.await(
                active, limit, view -> active.stream().allMatch(id -> isStopped(view, id)));
      } catch (InterruptedException | RuntimeException e) {
        boolean interrupted = Interruption.isRequested();
        letStart(client, stopped, owner);
        if (interrupted) {
          throw new HaException("interrupted: the cluster starts " + resource + " again", e);
        }
        throw e;
      }
      letStart(client, stopped, owner);
      if (!done) {
        throw new HaException(
            "%s has not stopped after %s ms, so the restart was cancelled; to see why, run pk resource explain %s"
                .formatted(resource, limit.toMillis(), resource));
      }
    }

    private void letStart(
        ZooKeeperClusterClient client, ClaimEditor<DirectivesDocument> stopped, String owner) {
      try {
        stopped.releaseOwn(client, owner, CommandAuthor.note(spec, "restart of " + resource));
      } catch (HaException e) {
        throw new HaException(
            "%s; %s stays stopped for up to %s: start it with pk resource enable %s --everybody"
                .formatted(
                    e.getMessage(),
                    resource,
                    AttributeValue.durationOf(
                        CommandInput.duration("--wait", patience).plus(GRACE)),
                    resource),
            e);
      }
    }
  }
}
