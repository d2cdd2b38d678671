package io.pacekeeper.jobs.engine;

import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.Entry;
import io.pacekeeper.jobs.status.JobLedger.Span;
import io.pacekeeper.jobs.status.JobLedger.TurnedOff;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes copies of a job's immutable history ({@link JobLedger}) in which one part is changed. */
final class Ledgers {
  /**
   * How many ranges of skipped due times a job's history lists at most, and how many ranges of
   * discarded due times. Beyond this limit the two oldest ranges are merged, so that the total
   * count stays right.
   */
  private static final int MAX_SPANS = 10;

  private Ledgers() {}

  static JobLedger withRuns(JobLedger old, List<Entry> runs, @Nullable Entry failure) {
    return new JobLedger(
        runs, failure, old.open(), old.unlisted(), old.turnedOff(), old.skipped(), old.dropped());
  }

  static JobLedger withOpen(JobLedger old, OpenRanges open) {
    return new JobLedger(
        old.runs(),
        old.lastFailure(),
        open.ranges(),
        open.unlisted(),
        old.turnedOff(),
        old.skipped(),
        old.dropped());
  }

  static JobLedger withTurnedOff(JobLedger old, List<TurnedOff> off) {
    return new JobLedger(
        old.runs(),
        old.lastFailure(),
        old.open(),
        old.unlisted(),
        off,
        old.skipped(),
        old.dropped());
  }

  static JobLedger plusSkipped(JobLedger old, Span times) {
    return withClosed(old, plus(old.skipped(), times), old.dropped());
  }

  static JobLedger plusDropped(JobLedger old, Span times) {
    return withClosed(old, old.skipped(), plus(old.dropped(), times));
  }

  private static JobLedger withClosed(JobLedger old, List<Span> skipped, List<Span> dropped) {
    return new JobLedger(
        old.runs(),
        old.lastFailure(),
        old.open(),
        old.unlisted(),
        old.turnedOff(),
        skipped,
        dropped);
  }

  private static List<Span> plus(List<Span> spans, Span times) {
    List<Span> all = new ArrayList<>(spans);
    all.add(times);
    if (all.size() > MAX_SPANS) {
      Span oldest = all.remove(0);
      all.set(0, joined(oldest, all.get(0)));
    }
    return all;
  }

  static Span joined(Span one, Span other) {
    return new Span(
        JobRules.earlier(one.first(), other.first()),
        JobRules.later(one.last(), other.last()),
        one.count() + other.count());
  }
}
