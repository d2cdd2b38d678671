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
 * The open due times in a job's ledger: due times that have not succeeded, and that run only on an
 * administrator's request. Consecutive due times with the same reason form one range, which is
 * split when one of them changes. For example, a request for 04:00 splits the missed range from
 * 03:00 to 05:00 into three. If there are too many ranges, the oldest become {@code unlisted}: only
 * their count and their first and last time are kept.
 */
record OpenRanges(List<OpenTimes> ranges, @Nullable Unlisted unlisted) {
  /**
   * The most ranges of open due times that a ledger lists. Of older ranges, the ledger keeps only
   * the count of due times.
   */
  static final int MAX_RANGES = 200;

  /**
   * The most ranges that requests for single due times may create by splitting ranges. The limit is
   * above {@link #MAX_RANGES}, so that a request need not push older ranges off the list.
   */
  private static final int MAX_RANGES_BY_REQUESTS = MAX_RANGES + 50;

  /** The most due times in one range, because finding a due time means iterating over its range. */
  private static final int MAX_TIMES_PER_RANGE = 10_000;

  /**
   * The most missed due times that one call adds to the list. Older missed due times are only
   * counted.
   */
  private static final int MAX_LISTED_AT_ONCE = MAX_TIMES_PER_RANGE * MAX_RANGES / 2;

  static final OpenRanges NONE = new OpenRanges(List.of(), null);

  static OpenRanges of(JobLedger ledger) {
    return new OpenRanges(ledger.open(), ledger.unlisted());
  }

  /** Returns a copy with one more open due time, which must not be open yet. */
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
   * Returns a copy that also has a span of consecutive due times, for which no run was attempted.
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
    // A node whose clock was ahead may already have listed some of these due times as open. So add
    // them singly up to the last listed time, and skip the duplicates.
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
   * Returns the first time, the last time and the count of all open due times, or null if no due
   * time is open.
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
   * Returns a copy in which a due time is counted but not listed. The due time may have succeeded,
   * so nobody must be able to request it.
   */
  OpenRanges plusUnlisted(Instant due) {
    return new OpenRanges(
        ranges, including(unlisted, new OpenTimes(due, due, 1, Reason.WITHHELD, 0, false, "")));
  }

  OpenRanges withoutWithheldFrom(Instant moment) {
    return isolating(moment)
        .without(range -> range.reason() == Reason.WITHHELD && !range.first().isBefore(moment));
  }

  /** Returns a copy in which the given due time is no longer open. */
  OpenRanges without(Instant due) {
    return ranges.isEmpty() ? this : isolating(due).without(range -> range.first().equals(due));
  }

  /**
   * Returns a copy without the open due times up to and including {@code due}. Due times that an
   * administrator has requested stay open.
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
   * Returns the open due times up to and including {@code due} that are not requested, which {@link
   * #withoutAllUntil} removes.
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
   * Returns a copy in which the range that spans {@code moment} is split there. If {@code moment}
   * is an open due time, it becomes a range of its own.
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
      // The stored count may no longer fit the schedule, because new rules of a time zone can move
      // due times. So the rest of the range counts at least its first and last time.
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
   * Returns a copy in which the given due time is marked as requested by an administrator; all
   * listed due times if {@code due} is null.
   *
   * @throws HaException if the due time is not listed as open, or there would be too many ranges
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
   * Returns a copy in which the ranges that begin by the time of a restore of the store are
   * withheld and no longer requested. Their due times may have run after the backup was taken.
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

  /**
   * Returns the oldest range of open due times that an administrator has requested to run, or null.
   */
  @Nullable OpenTimes requested() {
    for (OpenTimes range : ranges) {
      if (range.requested()) {
        return range;
      }
    }
    return null;
  }

  /** Returns the oldest range of withheld due times at or after {@code moment}, or null. */
  @Nullable OpenTimes withheldFrom(Instant moment) {
    return isolating(moment).ranges.stream()
        .filter(range -> range.reason() == Reason.WITHHELD && !range.first().isBefore(moment))
        .findFirst()
        .orElse(null);
  }

  /** Returns the first and the last withheld due time, or null if no due time is withheld. */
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
