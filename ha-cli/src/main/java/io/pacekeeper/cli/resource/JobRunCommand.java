package io.pacekeeper.cli.resource;

import io.pacekeeper.core.admin.RunJob;
import io.pacekeeper.jobs.engine.AwaitedRuns;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code pk job run}. */
@Command(
    name = "run",
    sortOptions = false,
    description = {
      "Begins a run now, unless the job is running or paused. Or runs its open due times.",
      "If the due time of the last run is open, the run is for that due time.",
      "Without exactlyOnce, an earlier attempt may have done some or all of its work."
    })
final class JobRunCommand extends JobCommand.OfOneJob {
  @Option(
      names = "--due",
      paramLabel = "TIME",
      preprocessor = DueTimeText.Words.class,
      description = "Runs this open due time, as pk job history shows it.")
  private @Nullable String due;

  @Option(names = "--open", description = "Runs all open due times, oldest first.")
  private boolean open;

  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      arity = "0..1",
      fallbackValue = ResourceMove.TIMEOUT,
      description = "Waits for the result, for 2m by default. Fails unless each run succeeds.")
  private @Nullable String timeout;

  @Override
  public Integer call() {
    RunJob now = new RunJob(job, new AwaitedRuns.Watches());
    if (due == null) {
      return run(open ? now.ofOpen(null) : now.orFailedRun(), timeout);
    } else if (open) {
      throw new ParameterException(
          spec.commandLine(), "give either --due for one due time, or --open for all");
    }
    return run(now.ofOpen(DueTimeText.parse(due, ZoneId.systemDefault())), timeout);
  }
}
