package io.pacekeeper.cli.resource;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.ClaimOptions;
import io.pacekeeper.cli.shared.CommandGroup;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.cli.shared.ReleaseOptions;
import io.pacekeeper.cli.shared.RootCommand;
import io.pacekeeper.cli.shared.VerbRunner;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.ResourceTarget;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.jobs.engine.JobOverview;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.json.StatusJson;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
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
      JobCommand.Show.class,
      JobCommand.RunNow.class,
      JobCommand.Pause.class,
      JobCommand.Resume.class
    })
public final class JobCommand extends CommandGroup {
  @ParentCommand private RootCommand pk;

  JobCommand() {
    super("list");
  }

  record Listing(int schema, String cluster, List<JobOverview> jobs) {}

  private static List<JobOverview> jobs(ClusterClient client) {
    ClusterView view = client.view();
    // What cannot be read would show no job at all.
    ClusterLookup.config(view);
    return JobOverview.all(
        view.status(), view.cib().resources(), () -> client.store().checkpoints(null));
  }

  /** {@code pk job list}. */
  @Command(
      name = "list",
      sortOptions = false,
      description = "Shows the last and the next run of each job.")
  static final class Show implements Callable<Integer> {
    @Spec private CommandSpec spec;
    @ParentCommand private JobCommand parent;

    @Option(names = "--json", description = "Prints JSON.")
    private boolean json;

    @Override
    public Integer call() {
      try (ClusterClient client = parent.pk.connect()) {
        List<JobOverview> jobs = jobs(client);
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
          out.println(StatusJson.pretty(new Listing(1, client.cluster(), jobs)));
        } else if (jobs.isEmpty()) {
          out.println("No job has started yet.");
        } else {
          jobs.forEach(job -> show(job, out));
        }
        out.flush();
      }
      return ExitStatus.DONE;
    }

    private static void show(JobOverview job, PrintWriter out) {
      out.println(
          job.id()
              + ": "
              + DisplayText.word(job.state())
              + (job.node() == null ? "" : " on " + job.node()));
      JobStatus status = job.status();
      if (status == null) {
        out.println("  " + job.problem());
        return;
      }
      JobStatus.Run last = status.last();
      out.println("  schedule: " + status.schedule());
      out.println("  last run: " + (last == null ? "none" : text(last, job.node() != null)));
      if (last != null) {
        out.println("  its due time: " + DisplayText.time(last.dueTime()));
      }
      out.println(
          "  next run: "
              + DisplayText.time(status.nextRun())
              + (status.retryAt() == null ? "" : ", a retry")
              + (job.state() == JobOverview.State.PAUSED ? ", if it is resumed" : ""));
      JobStatus.Count inARow = status.setbacks().inARow();
      if (!inARow.equals(JobStatus.Count.ZERO)) {
        out.println(
            "  in a row: %s failed, %s crashed".formatted(inARow.thrown(), inARow.crashed()));
      }
      Instant abandoned = status.setbacks().abandoned();
      if (abandoned != null) {
        out.println("  no attempt left for: " + DisplayText.time(abandoned));
      }
      JobStatus.Withheld withheld = status.setbacks().withheld();
      if (withheld != null) {
        out.println(
            "  may have run already: "
                + DisplayText.time(withheld.first())
                + (withheld.last().equals(withheld.first())
                    ? ""
                    : " to " + DisplayText.time(withheld.last())));
        boolean open =
            last == null
                || withheld.first().equals(last.dueTime())
                || withheld.last().isAfter(last.dueTime());
        out.println(
            "  to accept that: pk resource cleanup "
                + job.id()
                + (open ? "; to make up for it: pk job run " + job.id() : ""));
      }
    }

    private static String text(JobStatus.Run run, boolean active) {
      Instant ended = run.ended();
      return DisplayText.time(run.began())
          + (run.attempt() == 1 ? "" : ", attempt " + run.attempt())
          + ", "
          + (ended != null
              ? DisplayText.word(run.result())
              : active ? "no result yet" : "interrupted")
          + (ended == null || run.result() == JobStatus.Result.INTERRUPTED
              ? ""
              : " after " + Durations.format(Duration.between(run.began(), ended)))
          + (run.failure().isEmpty() ? "" : ": " + run.failure());
    }
  }

  private abstract static class OfOneJob implements Callable<Integer> {
    @Spec CommandSpec spec;
    @ParentCommand JobCommand parent;

    @Parameters(paramLabel = "JOB", description = "The job.")
    String job;

    int run(Verb verb, @Nullable String wait) {
      VerbRunner runner = new VerbRunner(spec, wait);
      try (ClusterClient client = parent.pk.connect()) {
        // Not by its checkpoints: a job that is paused for their reset has none.
        ResourceTarget target = ResourceTarget.of(client.view(), job);
        if (target.isGroup() || !target.first().handling().job()) {
          throw new HaException(job + " is no job: use pk resource for it");
        }
        return runner.run(client, verb);
      }
    }
  }

  /** {@code pk job run}. */
  @Command(
      name = "run",
      sortOptions = false,
      description = "Begins a run now, unless the job is running or paused.")
  static final class RunNow extends OfOneJob {

    @Override
    public Integer call() {
      return run(new AskNodes.Trigger(job), null);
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
  }
}
