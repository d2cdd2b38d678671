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
 * The open due times of a ledger, and how they change. Most jobs have none, which costs nothing.
 */
record OpenRanges(List<OpenTimes> ranges, @Nullable Unlisted unlisted) {
  /** Beyond so many, the oldest are only counted. */
  static final int MAX_RANGES = 200;

  /** Requests split ranges, and must not push others out. */
  private static final int MAX_RANGES_BY_REQUESTS = MAX_RANGES + 50;

  /** A range is walked to find a time in it. */
  private static final int MAX_COUNT = 10_000;

  /** Of the times that are missed at once, the older are only counted. */
  private static final int MAX_AT_ONCE = MAX_COUNT * MAX_RANGES / 2;

  static final OpenRanges NONE = new OpenRanges(List.of(), null);

  static OpenRanges of(JobLedger ledger) {
    return new OpenRanges(ledger.open(), ledger.unlisted());
  }

  /** Returns the same with a due time that is not among them yet. */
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

  /** Returns the same with due times that follow each other, and have had no attempt. */
  OpenRanges plusAll(Span times, Reason reason, Schedule schedule) {
    OpenTimes whole =
        new OpenTimes(
            times.first(), times.last(), times.count(), reason, 0, false, schedule.toString());
    OpenRanges all = this;
    Instant due = schedule.oldestOfLatest(MAX_AT_ONCE, times.first(), times.last());
    if (due.isAfter(times.first())) {
      Instant last = schedule.oldestOfLatest(1, times.first(), due.minusMillis(1));
      all =
          new OpenRanges(
              ranges,
              including(unlisted, part(whole, times.first(), last, times.count() - MAX_AT_ONCE)));
    }
    // A faster clock may have opened some of them, and none may be listed twice.
    Instant listed = ranges.stream().map(OpenTimes::last).reduce(Instant.MIN, JobRules::later);
    for (; !due.isAfter(JobRules.earlier(listed, times.last())); due = schedule.after(due, due)) {
      all = all.contains(due) ? all : all.plus(due, reason, 0, schedule);
    }
    while (!due.isAfter(times.last())) {
      Instant first = due;
      Instant last = due;
      int count = 0;
      for (; count < MAX_COUNT && !due.isAfter(times.last()); count++) {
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

  /** Returns all of them as one span, or null if there are none. */
  @Nullable Span span() {
    Unlisted all = unlisted;
    for (OpenTimes range : ranges) {
      all = including(all, range);
    }
    return all == null ? null : new Span(all.first(), all.last(), all.count());
  }

  private static boolean isContinued(OpenTimes range, OpenTimes next, Schedule schedule) {
    return range.count() + next.count() <= MAX_COUNT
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

  /** Returns the same with a due time that may have succeeded, and so is only counted. */
  OpenRanges plusUnlisted(Instant due) {
    return new OpenRanges(
        ranges, including(unlisted, new OpenTimes(due, due, 1, Reason.WITHHELD, 0, false, "")));
  }

  OpenRanges withoutWithheldFrom(Instant moment) {
    return isolating(moment)
        .without(range -> range.reason() == Reason.WITHHELD && !range.first().isBefore(moment));
  }

  /** Returns the same without one due time. */
  OpenRanges without(Instant due) {
    return ranges.isEmpty() ? this : isolating(due).without(range -> range.first().equals(due));
  }

  /** Returns the same without a due time and all before it, unless they are requested. */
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

  /** Returns what {@link #withoutAllUntil} takes away. */
  OpenRanges allUntil(Instant due) {
    return new OpenRanges(
        isolating(due).without(range -> range.last().isAfter(due) || range.requested()).ranges,
        unlisted != null && unlisted.last().isAfter(due) ? null : unlisted);
  }

  OpenRanges without(Predicate<OpenTimes> closed) {
    return new OpenRanges(ranges.stream().filter(closed.negate()).toList(), unlisted);
  }

  /** Returns the same in which no range reaches across a moment, and that is a range by itself. */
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
      // New rules of a time zone may have moved the times.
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
   * Returns the same in which one due time is requested, or all.
   *
   * @throws HaException if that is not open
   */
  OpenRanges requesting(@Nullable Instant due) {
    OpenRanges parts = due == null ? this : isolating(due);
    Predicate<OpenTimes> meant = range -> due == null || range.first().equals(due);
    if (parts.ranges.stream().noneMatch(meant)) {
      throw new HaException(whyNot(due));
    }
    if (parts.ranges.size() > MAX_RANGES_BY_REQUESTS) {
      throw new HaException(
          "its open due times are split into too many ranges: run the oldest first, or all with --open");
    }
    return parts.changing(meant, range -> as(range, range.reason(), true));
  }

  private String whyNot(@Nullable Instant due) {
    if (unlisted != null
        && (due == null || !(due.isBefore(unlisted.first()) || due.isAfter(unlisted.last())))) {
      return "it no longer knows which due times from %s to %s are open: make up for them with your own code, and run pk resource cleanup with its name"
          .formatted(unlisted.first(), unlisted.last());
    }
    return due == null
        ? "it has no open due time, so there is nothing to run"
        : "it has no open due time " + due + ": take one from pk job history";
  }

  /** Returns the same after a restore, before which each of them may have been made up for. */
  OpenRanges withheldUntil(Instant restoredAt) {
    return changing(
        range -> !range.first().isAfter(restoredAt), range -> as(range, Reason.WITHHELD, false));
  }

  private OpenRanges changing(Predicate<OpenTimes> which, UnaryOperator<OpenTimes> change) {
    return new OpenRanges(
        ranges.stream().map(range -> which.test(range) ? change.apply(range) : range).toList(),
        unlisted);
  }

  /** Returns the oldest range that an administrator has requested, or null. */
  @Nullable OpenTimes requested() {
    for (OpenTimes range : ranges) {
      if (range.requested()) {
        return range;
      }
    }
    return null;
  }

  /** Returns the oldest withheld range from a moment on, or null. */
  @Nullable OpenTimes withheldFrom(Instant moment) {
    return isolating(moment).ranges.stream()
        .filter(range -> range.reason() == Reason.WITHHELD && !range.first().isBefore(moment))
        .findFirst()
        .orElse(null);
  }

  /** Returns the first and the last withheld time, or null. */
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

  private static OpenTimes as(OpenTimes range, Reason reason, boolean requested) {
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
