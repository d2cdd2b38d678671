package io.pacekeeper.cli.resource;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.ClaimOptions;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.ReleaseOptions;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code pk job}: scheduled jobs. */
@Command(
    name = "job",
    description = "Shows, runs and pauses scheduled jobs.",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      JobList.class,
      JobHistoryCommand.class,
      JobRunCommand.class,
      JobCommand.Pause.class,
      JobCommand.Resume.class
    })
public final class JobCommand extends CommandGroup {
  @ParentCommand private RootCommand pk;

  JobCommand() {
    super("list");
  }

  ClusterClient connect() {
    return pk.connect();
  }

  /** A command that names a job. */
  abstract static class OfOneJob implements Callable<Integer> {
    @Spec CommandSpec spec;
    @ParentCommand JobCommand parent;

    @Parameters(paramLabel = "JOB", description = "The job.")
    String job;

    int run(Verb verb, @Nullable String wait) {
      VerbRunner runner = new VerbRunner(spec, wait);
      try (ClusterClient client = parent.connect()) {
        requireJob(client.view());
        return runner.run(client, verb);
      }
    }

    void requireJob(ClusterView view) {
      // Not by its checkpoints: a job that is paused for their reset has none.
      ResourceTarget target = ResourceTarget.of(view, job);
      if (target.isGroup() || !target.first().handling().job()) {
        throw new HaException(job + " is no job: use pk resource for it");
      }
    }
  }

  /** {@code pk job pause}. */
  @Command(
      name = "pause",
      sortOptions = false,
      description = "Stops a job until it is resumed. A run is interrupted after its stop timeout.")
  static final class Pause extends OfOneJob {
    @Mixin private ClaimOptions options;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        arity = "0..1",
        fallbackValue = ResourceMove.TIMEOUT,
        description = "Waits until it has stopped, for 2m by default.")
    private @Nullable String timeout;

    @Override
    public Integer call() {
      return run(options.verb(Claimable.DISABLED, List.of(job)), timeout);
    }
  }

  /** {@code pk job resume}. */
  @Command(
      name = "resume",
      sortOptions = false,
      description = "Lets a job run again, unless somebody else still wants it paused.")
  static final class Resume extends OfOneJob {
    @Mixin private ReleaseOptions options;

    @Option(
        names = "--wait",
        paramLabel = "DURATION",
        arity = "0..1",
        fallbackValue = ResourceMove.TIMEOUT,
        description = "Waits until it has started, for 2m by default.")
    private @Nullable String timeout;

    @Override
    public Integer call() {
      return run(options.verb(Claimable.DISABLED, List.of(job)), timeout);
    }

    /**
     * Checks that the resource is a job. Skips the check for a paused resource that is no longer
     * declared: it has no definition to check, but the user must still be able to end the pause.
     */
    @Override
    void requireJob(ClusterView view) {
      if (!view.status().droppedClaims().containsKey(job)) {
        super.requireJob(view);
      }
    }
  }
}
