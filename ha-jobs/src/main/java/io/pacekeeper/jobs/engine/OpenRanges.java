package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.HaException;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobLedger.Span;
import io.pacekeeper.jobs.status.JobLedger.Unlisted;
import io.pacekeeper.jobs.status.JobStatus.Withheld;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The open due times of a job: past due times that lack a successful run, and that run only on an
 * administrator's request. Consecutive due times that are open for the same reason form one range.
 * For example, an hourly job has missed 03:00 to 05:00. A request to run 04:00 splits that range
 * into three.
 *
 * <p>If there are too many ranges, the oldest become {@code unlisted}: only their count and their
 * first and last time are kept. They cannot be merged into one range, because that range would
 * include due times that have succeeded, and {@code pk job run --open} would run those again.
 */
record OpenRanges(List<OpenTimes> ranges, @Nullable Unlisted unlisted) {
  /**
   * The most ranges of open due times that a job stores. Of older ranges, the job keeps only the
   * count of due times and the first and last time.
   */
  static final int MAX_RANGES = 200;

  /**
   * The most ranges of due times that the list may have after an administrator's request; a request
   * that needs more is refused. A request to run one due time splits its range into up to three, so
   * this limit leaves room above the usual {@link #MAX_RANGES}.
   */
  private static final int MAX_RANGES_BY_REQUESTS = MAX_RANGES + 50;

  /** The most due times in one range, because finding a due time means iterating over its range. */
  private static final int MAX_TIMES_PER_RANGE = 10_000;

  /**
   * The most missed due times that {@link #plusAll} lists for an administrator to run. Of older
   * missed due times only the count is kept, so they can no longer be run.
   */
  private static final int MAX_LISTED_AT_ONCE = MAX_TIMES_PER_RANGE * MAX_RANGES / 2;

  static final OpenRanges NONE = new OpenRanges(List.of(), null);

  static OpenRanges of(JobLedger ledger) {
    return new OpenRanges(ledger.open(), ledger.unlisted());
  }

  /**
   * Returns a copy that lists one more due time as lacking a successful run. The due time must not
   * be listed yet.
   */
  OpenRanges plus(Instant due, Reason reason, int attempts, Schedule schedule) {
    return plus(new OpenTimes(due, due, 1, reason, attempts, false, schedule.toString()), schedule);
  }

  private OpenRanges plus(OpenTimes one, Schedule schedule) {
    List<OpenTimes> all = new ArrayList<>(ranges);
    int at = all.size();
    while (at > 0 && all.get(at - 1).first().isAfter(one.first())) {
      at--;
    }
    OpenTimes before = at == 0 ? null : all.get(at - 1);
    if (before != null && isContinued(before, one, schedule)) {
      all.set(at - 1, part(before, before.first(), one.last(), before.count() + one.count()));
    } else {
      all.add(at, one);
    }
    Unlisted counted = unlisted;
    while (all.size() > Math.max(MAX_RANGES, ranges.size())) {
      counted = including(counted, all.remove(0));
    }
    return new OpenRanges(all, counted);
  }

  /**
   * Returns a copy that also lists consecutive due times for which no run was attempted, such as
   * those that a job has missed while it was down.
   */
  OpenRanges plusAll(Span times, Reason reason, Schedule schedule) {
    OpenTimes whole =
        new OpenTimes(
            times.first(), times.last(), times.count(), reason, 0, false, schedule.toString());
    OpenRanges all = this;
    Instant due = schedule.oldestOfLatest(MAX_LISTED_AT_ONCE, times.first(), times.last());
    if (due.isAfter(times.first())) {
      Instant last = schedule.oldestOfLatest(1, times.first(), due.minusMillis(1));
      all =
          new OpenRanges(
              ranges,
              including(
                  unlisted, part(whole, times.first(), last, times.count() - MAX_LISTED_AT_ONCE)));
    }
    // Some of the new due times may be listed already, by a node whose clock was ahead. So up to
    // the latest listed time, add the due times one by one and skip the duplicates.
    Instant listed = ranges.stream().map(OpenTimes::last).reduce(Instant.MIN, JobRules::later);
    for (; !due.isAfter(JobRules.earlier(listed, times.last())); due = schedule.after(due, due)) {
      all = all.contains(due) ? all : all.plus(due, reason, 0, schedule);
    }
    while (!due.isAfter(times.last())) {
      Instant first = due;
      Instant last = due;
      int count = 0;
      for (; count < MAX_TIMES_PER_RANGE && !due.isAfter(times.last()); count++) {
        last = due;
        due = schedule.after(due, due);
      }
      all = all.plus(part(whole, first, last, count), schedule);
    }
    return all;
  }

  boolean contains(Instant due) {
    return isolating(due).ranges.stream().anyMatch(range -> range.first().equals(due));
  }

  /**
   * Returns the first time, the last time and the count of all open due times, or null if there are
   * none.
   */
  @Nullable Span span() {
    Unlisted all = unlisted;
    for (OpenTimes range : ranges) {
      all = including(all, range);
    }
    return all == null ? null : new Span(all.first(), all.last(), all.count());
  }

  private static boolean isContinued(OpenTimes range, OpenTimes next, Schedule schedule) {
    return range.count() + next.count() <= MAX_TIMES_PER_RANGE
        && part(range, next.first(), next.last(), next.count()).equals(next)
        && !(schedule instanceof Schedule.Delay)
        && schedule.after(range.last(), range.last()).equals(next.first());
  }

  private static Unlisted including(@Nullable Unlisted counted, OpenTimes range) {
    return counted == null
        ? new Unlisted(range.first(), range.last(), range.count())
        : new Unlisted(
            JobRules.earlier(counted.first(), range.first()),
            JobRules.later(counted.last(), range.last()),
            counted.count() + range.count());
  }

  /**
   * Returns a copy that adds a due time to the count of those without a known success, but not to
   * the list from which an administrator can run them. Used if the due time may have succeeded, so
   * that running it could do the work twice.
   */
  OpenRanges plusUnlisted(Instant due) {
    return new OpenRanges(
        ranges, including(unlisted, new OpenTimes(due, due, 1, Reason.WITHHELD, 0, false, "")));
  }

  OpenRanges withoutWithheldFrom(Instant moment) {
    return isolating(moment)
        .without(range -> range.reason() == Reason.WITHHELD && !range.first().isBefore(moment));
  }

  OpenRanges without(Instant due) {
    return ranges.isEmpty() ? this : isolating(due).without(range -> range.first().equals(due));
  }

  /**
   * Returns a copy without the due times up to and including {@code due}, except for those that an
   * administrator has asked to run.
   */
  OpenRanges withoutAllUntil(Instant due) {
    List<OpenTimes> later =
        ranges.isEmpty()
            ? ranges
            : isolating(due)
                .without(range -> !range.last().isAfter(due) && !range.requested())
                .ranges;
    return new OpenRanges(
        later, unlisted != null && unlisted.last().isAfter(due) ? unlisted : null);
  }

  /**
   * Returns the due times that {@link #withoutAllUntil} removes: those up to and including {@code
   * due} that no administrator has asked to run.
   */
  OpenRanges allUntil(Instant due) {
    return new OpenRanges(
        isolating(due).without(range -> range.last().isAfter(due) || range.requested()).ranges,
        unlisted != null && unlisted.last().isAfter(due) ? null : unlisted);
  }

  OpenRanges without(Predicate<OpenTimes> closed) {
    return new OpenRanges(ranges.stream().filter(closed.negate()).toList(), unlisted);
  }

  /**
   * Returns a copy in which the range of due times that spans {@code moment} is split there. If
   * {@code moment} is itself a listed due time, it becomes a range of its own, which can then be
   * changed or removed alone.
   */
  private OpenRanges isolating(Instant moment) {
    return new OpenRanges(
        ranges.stream().flatMap(range -> split(range, moment)).toList(), unlisted);
  }

  private static Stream<OpenTimes> split(OpenTimes range, Instant moment) {
    if (moment.isBefore(range.first()) || moment.isAfter(range.last()) || range.count() == 1) {
      return Stream.of(range);
    }
    Schedule schedule = Schedule.parse(range.schedule());
    List<OpenTimes> parts = new ArrayList<>();
    Instant due = range.first();
    Instant previous = due;
    long passed = 0;
    for (; due.isBefore(moment); due = schedule.after(due, due), passed++) {
      previous = due;
    }
    if (passed > 0) {
      parts.add(part(range, range.first(), previous, passed));
    }
    if (due.equals(moment)) {
      parts.add(part(range, due, due, 1));
      due = schedule.after(due, due);
      passed++;
    }
    if (!due.isAfter(range.last())) {
      // Add the due times after the split point as the last part. Their count is the range's count
      // minus the earlier parts, but at least 2 (or 1 if the part is a single time). The minimum
      // matters if the time zone's rules have changed since the range was counted.
      parts.add(
          part(
              range,
              due,
              range.last(),
              Math.max(due.equals(range.last()) ? 1 : 2, range.count() - passed)));
    }
    return parts.stream();
  }

  /**
   * Returns a copy that records an administrator's request to run the given due time, or all listed
   * due times if {@code due} is null.
   *
   * @throws HaException if the due time is not listed, or there would be too many ranges
   */
  OpenRanges requesting(@Nullable Instant due) {
    OpenRanges parts = due == null ? this : isolating(due);
    Predicate<OpenTimes> selected = range -> due == null || range.first().equals(due);
    if (parts.ranges.stream().noneMatch(selected)) {
      throw new HaException(notOpenMessage(due));
    }
    if (parts.ranges.size() > MAX_RANGES_BY_REQUESTS) {
      throw new HaException(
          "its open due times are split into too many ranges: run the oldest first, or all with --open");
    }
    return parts.changing(selected, range -> withState(range, range.reason(), true));
  }

  private String notOpenMessage(@Nullable Instant due) {
    if (unlisted != null
        && (due == null || !(due.isBefore(unlisted.first()) || due.isAfter(unlisted.last())))) {
      return "it no longer knows which due times from %s to %s are open: make up for them with your own code, and run pk resource cleanup with its name"
          .formatted(unlisted.first(), unlisted.last());
    }
    return due == null
        ? "it has no open due time, so there is nothing to run"
        : "it has no open due time " + due + ": take one from pk job history";
  }

  /**
   * Returns a copy for use after a restore of the store. Each range that begins by {@code
   * restoredAt} is flagged as "may have run since the backup". Requests to run those ranges are
   * cancelled, so that an administrator checks the due times first.
   */
  OpenRanges withheldUntil(Instant restoredAt) {
    return changing(
        range -> !range.first().isAfter(restoredAt),
        range -> withState(range, Reason.WITHHELD, false));
  }

  private OpenRanges changing(Predicate<OpenTimes> which, UnaryOperator<OpenTimes> change) {
    return new OpenRanges(
        ranges.stream().map(range -> which.test(range) ? change.apply(range) : range).toList(),
        unlisted);
  }

  /** Returns the oldest range of due times that an administrator has asked to run, or null. */
  @Nullable OpenTimes requested() {
    for (OpenTimes range : ranges) {
      if (range.requested()) {
        return range;
      }
    }
    return null;
  }

  /**
   * Returns the oldest range at or after {@code moment} whose due times are held back because they
   * may have run already, as after a restore of the store; null if there is none.
   */
  @Nullable OpenTimes withheldFrom(Instant moment) {
    return isolating(moment).ranges.stream()
        .filter(range -> range.reason() == Reason.WITHHELD && !range.first().isBefore(moment))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the first and the last of the due times that are held back because they may have run
   * already, as after a restore of the store; null if there are none.
   */
  @Nullable Withheld withheld() {
    Withheld all = null;
    for (OpenTimes range : ranges) {
      if (range.reason() == Reason.WITHHELD) {
        all = new Withheld(all == null ? range.first() : all.first(), range.last());
      }
    }
    return all;
  }

  private static OpenTimes part(OpenTimes range, Instant first, Instant last, long count) {
    return new OpenTimes(
        first, last, count, range.reason(), range.attempts(), range.requested(), range.schedule());
  }

  private static OpenTimes withState(OpenTimes range, Reason reason, boolean requested) {
    return new OpenTimes(
        range.first(),
        range.last(),
        range.count(),
        reason,
        range.attempts(),
        requested,
        range.schedule());
  }
}
