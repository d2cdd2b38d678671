package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.api.internal.RunWatch;
import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.Entry;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the runs that one request of an administrator causes, by reading the job's stored history
 * repeatedly. For example, three due times are open, which means that they have no successful run,
 * and an administrator calls {@code pk job run --open}. Each reading then adds the attempts that
 * are new, until all three due times have a result. The results are remembered here, because the
 * history keeps only the latest runs.
 *
 * <p>A due time that is no longer open has not necessarily succeeded: {@code pk resource cleanup},
 * or the success of a later due time, may have taken it off the list.
 */
public final class AwaitedRuns implements RunWatch {
  /**
   * Creates an {@link AwaitedRuns} for an administrator's request: either to run the job now, or to
   * run past due times that have no successful run.
   */
  public static final class Watches implements Provider {
    @Override
    public RunWatch ofTrigger(SavedCheckpoints before) {
      return new AwaitedRuns(before, null, 1);
    }

    @Override
    public RunWatch ofOpen(SavedCheckpoints before, @Nullable Instant dueTime) {
      if (dueTime != null) {
        return new AwaitedRuns(before, new Span(dueTime, dueTime), 1);
      }
      List<OpenTimes> open = Stored.of(before).ledger().open();
      Instant last = open.stream().map(OpenTimes::last).max(Instant::compareTo).orElse(Instant.MAX);
      return new AwaitedRuns(
          before,
          new Span(Instant.MIN, last),
          Math.max(1, open.stream().mapToLong(OpenTimes::count).sum()));
    }

    @Override
    public @Nullable Instant failedDue(SavedCheckpoints before) {
      Stored stored = Stored.of(before);
      return JobOverview.failedDue(stored.status(), stored.ledger());
    }

    @Override
    public @Nullable Interruption interruption(
        SavedCheckpoints after, String node, @Nullable Instant since) {
      JobLedger ledger;
      try {
        ledger = JobLedger.of(after).orElse(JobLedger.EMPTY);
      } catch (IllegalArgumentException damaged) {
        return null; // The job's status reports the damage.
      }
      // The ledger has only ten runs, and a frequent job may have had more since.
      return Stream.concat(ledger.runs().stream(), Stream.ofNullable(ledger.lastFailure()))
          .filter(run -> run.node().equals(node) && run.result() == Result.INTERRUPTED)
          .filter(run -> since == null || !isEarlier(run, since))
          .findFirst()
          .map(run -> new Interruption(run.dueTime(), isOpen(ledger, run.dueTime())))
          .orElse(null);
    }

    /**
     * A run may begin just before the start of its job has returned, so only the end tells. The end
     * of a crashed run is when its successor has found it.
     */
    private static boolean isEarlier(Entry run, Instant since) {
      return run.duration().isPresent()
          ? !run.began().plus(run.duration().get()).isAfter(since)
          : run.began().plusSeconds(1).isBefore(since);
    }

    private static boolean isOpen(JobLedger ledger, Instant dueTime) {
      return ledger.open().stream()
          .anyMatch(open -> !dueTime.isBefore(open.first()) && !dueTime.isAfter(open.last()));
    }
  }

  private record Span(Instant first, Instant last) {
    boolean overlaps(Instant from, Instant to) {
      return !from.isAfter(last) && !to.isBefore(first);
    }
  }

  private record Attempt(Instant dueTime, int number, Instant began) {
    static Attempt of(Entry run) {
      return new Attempt(run.dueTime(), run.attempt(), run.began());
    }
  }

  private record Stored(JobStatus status, JobLedger ledger) {
    static Stored of(SavedCheckpoints saved) {
      try {
        return new Stored(
            JobStatus.of(saved.values())
                .orElseThrow(() -> new IllegalArgumentException("see pk job list")),
            JobLedger.of(saved).orElseThrow());
      } catch (IllegalArgumentException e) {
        throw new HaException(
            "the runs of %s cannot be read: %s"
                .formatted(saved.resource(), UserText.line(String.valueOf(e.getMessage()))),
            e);
      }
    }
  }

  private final String job;

  /**
   * The range of past due times that the administrator has asked to run; null if the administrator
   * has only asked to run the job now, which names no due time.
   */
  private final @Nullable Span requestedRange;

  private final long expected;

  /**
   * The attempts to leave out of the progress report: those that began before the administrator
   * asked for the runs, and those whose result is already reported.
   */
  private final Set<Attempt> known = new HashSet<>();

  /**
   * The latest attempt for each due time of the request, in the order in which the due times were
   * first seen.
   */
  private final Map<Instant, Entry> runs = new LinkedHashMap<>();

  private final List<String> lines = new ArrayList<>();

  private AwaitedRuns(SavedCheckpoints before, @Nullable Span requestedRange, long expected) {
    this.job = before.resource();
    this.requestedRange = requestedRange;
    this.expected = expected;
    Stored.of(before).ledger().runs().forEach(run -> known.add(Attempt.of(run)));
  }

  @Override
  public Progress look(SavedCheckpoints saved) {
    Stored now = Stored.of(saved);
    List<Entry> newestFirst = now.ledger().runs();
    List<Entry> news = new ArrayList<>();
    for (Entry run : newestFirst.reversed()) {
      if (recordAttempt(run)) {
        news.add(run);
      }
    }
    String pending = pending(now);
    // The summary gives the causes of the last failure, so its line does not repeat them.
    Entry summarized = pending != null || failed().isEmpty() ? null : failed().getLast();
    news.forEach(run -> lines.add(line(run) + (run.equals(summarized) ? "" : RunText.causes(run))));
    return pending == null ? ended(now.ledger()) : progress(State.UNDER_WAY, pending);
  }

  /** Returns whether the attempt has a result that is yet to be reported. */
  private boolean recordAttempt(Entry run) {
    // The result of a reported attempt can change: after a crash, the job's next node may find that
    // the attempt has committed after all.
    Entry seen = runs.get(run.dueTime());
    boolean corrected =
        seen != null && Attempt.of(seen).equals(Attempt.of(run)) && seen.result() != run.result();
    if ((known.contains(Attempt.of(run)) && !corrected) || !belongsToRequest(run)) {
      return false;
    }
    runs.put(run.dueTime(), run);
    if (run.result() == Result.RUNNING) {
      return false;
    }
    known.add(Attempt.of(run));
    return true;
  }

  private static String line(Entry run) {
    return "the run for %s%s: %s"
        .formatted(
            run.dueTime(),
            run.attempt() == 1 ? "" : ", attempt " + run.attempt(),
            RunText.result(run));
  }

  private List<Entry> failed() {
    return runs.values().stream()
        .filter(run -> run.result() != Result.RUNNING && run.result() != Result.SUCCEEDED)
        .toList();
  }

  private boolean belongsToRequest(Entry run) {
    if (runs.containsKey(run.dueTime())) {
      return true;
    }
    // Without a range, the request was "run the job now". Its run is the first new run that has the
    // flag "requested". Older versions of Pacekeeper store neither that flag nor a node name, so a
    // run without a node name is accepted, too.
    return requestedRange == null
        ? runs.isEmpty() && (run.requested() || run.node().isEmpty())
        : run.requested() && requestedRange.overlaps(run.dueTime(), run.dueTime());
  }

  /**
   * Returns a sentence that names the run that the request still waits for, or null if all its runs
   * have ended.
   */
  private @Nullable String pending(Stored now) {
    JobStatus.Run last = now.status().last();
    if (last != null && runs.containsKey(last.dueTime())) {
      if (now.status().isRunning()) {
        return "the run of %s for %s has no result yet".formatted(job, last.dueTime());
      } else if (now.status().retryAt() != null) {
        return "the run of %s for %s will be tried again".formatted(job, last.dueTime());
      }
    }
    Predicate<OpenTimes> awaited =
        times ->
            requestedRange != null
                && times.requested()
                && requestedRange.overlaps(times.first(), times.last());
    return now.ledger().open().stream().anyMatch(awaited)
        ? "a run of %s has yet to begin".formatted(job)
        : null;
  }

  private Progress ended(JobLedger ledger) {
    List<Entry> ended =
        runs.values().stream().filter(run -> run.result() != Result.RUNNING).toList();
    List<Entry> failed = failed();
    long all = Math.max(expected, runs.size());
    long unknown = all - ended.size();
    long failures = failed.size();
    if (unknown > 0
        && requestedRange != null
        && ended.stream().map(Entry::dueTime).anyMatch(requestedRange.last()::equals)) {
      // The results of some requested runs are unknown, because the history keeps only the latest
      // runs. These runs must have ended: due times run oldest first, and the newest has ended. To
      // count the failures, use the job's open due times.
      unknown = 0;
      failures = Math.max(failures, openAmong(requestedRange, ledger));
    }
    String history = "; see pk job history " + job;
    if (failures > 0) {
      Entry last = failed.isEmpty() ? null : failed.getLast();
      String summary = describeCount(failures, all) + " did not succeed";
      return progress(
          State.FAILED,
          last == null
              ? summary + history
              : summary
                  + (failures == 1 ? " for " : ", among them that for ")
                  + last.dueTime()
                  + RunText.causes(last));
    }
    if (requestedRange != null
        && requestedRange.first().equals(Instant.MIN)
        && ledger.unlisted() != null) {
      return progress(
          State.FAILED,
          "%s older due times of %s are only counted, and have not run%s"
              .formatted(ledger.unlisted().count(), job, history));
    }
    return unknown == 0
        ? progress(State.SUCCEEDED, "")
        : progress(
            State.FAILED,
            describeCount(unknown, all)
                + " left no result: a cleanup has ended the request, or newer runs have replaced the record"
                + history);
  }

  private static long openAmong(Span requestedRange, JobLedger ledger) {
    return ledger.open().stream()
        .filter(times -> requestedRange.overlaps(times.first(), times.last()))
        .mapToLong(OpenTimes::count)
        .sum();
  }

  private String describeCount(long count, long all) {
    return (all == 1 ? "the run" : "%s of %s runs".formatted(Math.min(count, all), all))
        + " of "
        + job;
  }

  private Progress progress(State state, String summary) {
    return new Progress(List.copyOf(lines), state, summary);
  }
}
