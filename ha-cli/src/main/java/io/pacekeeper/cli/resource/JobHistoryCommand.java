package io.pacekeeper.cli.resource;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.jobs.engine.CronSchedule;
import io.pacekeeper.jobs.engine.JobHistory;
import io.pacekeeper.jobs.engine.JobOverview;
import io.pacekeeper.jobs.engine.RunText;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.Entry;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.StatusJson;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code pk job history}. */
@Command(
    name = "history",
    sortOptions = false,
    description = "Shows the last runs of a job, and its open due times.")
final class JobHistoryCommand extends JobCommand.OfOneJob {
  @Option(names = "--json", description = "Prints JSON.")
  private boolean json;

  /**
   * The JSON of the command, on which scripts rely.
   *
   * @param runs newest first. Each has {@code dueTime}, {@code attempt}, {@code node}, {@code
   *     began}, {@code ended}, {@code durationMillis} (null during a run and after a crash), {@code
   *     result}, {@code cause}, {@code requested}, and {@code causes} down to the innermost
   * @param lastFailure a run
   * @param openCount the number of open due times, including unlisted ones
   * @param open oldest first. Each has {@code first}, {@code last}, {@code count}, {@code reason}
   *     (failed, interrupted, withheld or missed), {@code attempts}, {@code requested} and {@code
   *     schedule}
   * @param unlisted {@code first}, {@code last} and {@code count} of older open due times that did
   *     not fit into the history. The skipped and dropped due times have the same fields
   * @param turnedOff each with {@code from} and {@code until}
   */
  record Shown(
      int schema,
      String cluster,
      String id,
      List<JsonObject> runs,
      @Nullable JsonObject lastFailure,
      long openCount,
      List<OpenTimes> open,
      JobLedger.@Nullable Unlisted unlisted,
      List<JobLedger.TurnedOff> turnedOff,
      List<JobLedger.Span> skipped,
      List<JobLedger.Span> dropped) {
    static Shown of(String cluster, String id, JobLedger ledger) {
      Entry failure = ledger.lastFailure();
      return new Shown(
          1,
          cluster,
          id,
          ledger.runs().stream().map(Shown::run).toList(),
          failure == null ? null : run(failure),
          ledger.openCount(),
          ledger.open(),
          ledger.unlisted(),
          ledger.turnedOff(),
          ledger.skipped(),
          ledger.dropped());
    }

    private static JsonObject run(Entry entry) {
      return StatusJson.fields(entry)
          .put("durationMillis", entry.duration().map(Duration::toMillis).orElse(null));
    }
  }

  @Override
  public Integer call() {
    try (ClusterClient client = parent.connect()) {
      ClusterView view = client.store().shown();
      requireJob(view);
      JobHistory history =
          JobOverview.histories(
                  view.status(), view.cib().resources(), () -> client.store().checkpoints(job))
              .stream()
              .findFirst()
              .orElseThrow(() ->
                  new HaException(
                      "%s has not started yet: pk resource explain %1$s says why".formatted(job)));
      JobStatus status = history.job().status();
      if (status == null) {
        throw new HaException(
            "the runs of %s cannot be read: %s"
                .formatted(job, UserText.line(String.valueOf(history.job().problem()))));
      }
      PrintWriter out = spec.commandLine().getOut();
      if (json) {
        out.println(StatusJson.pretty(Shown.of(client.cluster(), job, history.ledger())));
      } else {
        boolean paused = JobList.isPaused(history.job(), view.status());
        out.println(JobList.heading(history.job(), paused));
        out.println("  schedule: " + CronSchedule.shown(status.schedule()));
        out.println("  next run: " + JobList.nextRun(history.job(), status, paused));
        showRuns(history.ledger(), out);
        showOpen(history.ledger(), status, out);
        if (paused && history.ledger().openCount() > 0) {
          out.println("  A paused job runs and drops nothing, so first run pk job resume " + job);
        }
        showSpans("Skipped:", history.ledger().skipped(), out);
        showSpans("Dropped by a cleanup or a later success:", history.ledger().dropped(), out);
        showTurnedOff(history.ledger(), out);
      }
      out.flush();
    }
    return ExitStatus.DONE;
  }

  private static void showRuns(JobLedger ledger, PrintWriter out) {
    out.println(ledger.runs().isEmpty() ? "Runs: none" : "Runs, newest first:");
    ledger.runs().forEach(run -> show(run, out));
    Entry failure = ledger.lastFailure();
    if (failure != null && !ledger.runs().contains(failure)) {
      out.println("Last failure:");
      show(failure, out);
    }
  }

  private static void show(Entry run, PrintWriter out) {
    out.println(
        "  due %s, attempt %s%s, began %s, %s"
            .formatted(
                DueTimeText.of(run.dueTime()),
                run.attempt(),
                run.requested() ? " on request" : "",
                DisplayText.time(run.began()),
                RunText.result(run)));
    List<String> causes = run.causes();
    for (int i = 0; i < causes.size(); i++) {
      out.println("      " + (i == 0 ? "" : "caused by ") + UserText.line(causes.get(i)));
    }
  }

  private void showOpen(JobLedger ledger, JobStatus status, PrintWriter out) {
    out.println("Open due times: " + (ledger.openCount() == 0 ? "none" : ledger.openCount()));
    Entry last = ledger.runs().isEmpty() ? null : ledger.runs().get(0);
    if (last != null && status.isRunning() && last.result() == JobStatus.Result.INTERRUPTED) {
      out.println(
          "  %s is not counted yet: when the job starts again, it is repeated or becomes open"
              .formatted(DueTimeText.of(last.dueTime())));
    }
    JobLedger.Unlisted unlisted = ledger.unlisted();
    if (unlisted != null) {
      out.println(
          "  %s: no longer listed, so only your own code can make up for them"
              .formatted(range(unlisted.first(), unlisted.last(), unlisted.count())));
    }
    for (OpenTimes times : ledger.open()) {
      out.println(
          "  %s: %s%s%s"
              .formatted(
                  range(times.first(), times.last(), times.count()),
                  reason(times),
                  times.count() == 1 || times.schedule().equals(status.schedule())
                      ? ""
                      : "; the schedule was " + CronSchedule.shown(times.schedule()),
                  times.requested() ? "; requested, yet to begin" : ""));
    }
    if (ledger.open().stream().anyMatch(times -> times.reason() == Reason.WITHHELD)) {
      out.println("  First look up in your own data whether the withheld ones have run.");
    }
    List<OpenTimes> toRun = ledger.open().stream().filter(times -> !times.requested()).toList();
    if (toRun.stream().anyMatch(times -> times.attempts() > 0)) {
      out.println(
          "  Without exactlyOnce, an earlier attempt may have done some or all of the work, so check that first.");
    }
    if (toRun.stream().anyMatch(times -> times.reason() == Reason.MISSED)) {
      out.println("  A job with another id may have done the missed ones, so check that first.");
    }
    if (!toRun.isEmpty()) {
      out.println("  to run all:  pk job run %s --open".formatted(job));
      out.println("  to run one:  pk job run %s --due TIME".formatted(job));
    }
    if (ledger.openCount() > 0) {
      out.println("  to drop all: pk resource cleanup " + job);
    }
  }

  private static String range(Instant first, Instant last, long count) {
    return first.equals(last)
        ? DueTimeText.of(first)
        : "%s from %s to %s".formatted(count, DueTimeText.of(first), DueTimeText.of(last));
  }

  private static String reason(OpenTimes times) {
    return switch (times.reason()) {
      case WITHHELD -> "withheld, may have run already";
      case MISSED -> "missed, and not caught up";
      case FAILED, INTERRUPTED ->
          DisplayText.word(times.reason()) + " in attempt " + times.attempts();
    };
  }

  private static void showSpans(String heading, List<JobLedger.Span> spans, PrintWriter out) {
    if (!spans.isEmpty()) {
      out.println(heading);
    }
    spans.forEach(span -> out.println("  " + range(span.first(), span.last(), span.count())));
  }

  private static void showTurnedOff(JobLedger ledger, PrintWriter out) {
    if (!ledger.turnedOff().isEmpty()) {
      out.println("Turned off:");
    }
    for (JobLedger.TurnedOff off : ledger.turnedOff()) {
      out.println(
          "  from %s until %s"
              .formatted(DisplayText.time(off.from()), DisplayText.time(off.until())));
    }
  }
}
