package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * The due times of a job. Equal schedules have the same {@code toString}.
 *
 * <p>An initial delay applies only once: it determines the first due time, which is then stored. If
 * the delay applied after each start, frequent deployments could keep it from ever running.
 */
public sealed interface Schedule permits CronSchedule, Schedule.Rate, Schedule.Delay {
  /**
   * Returns the first due time after a moment.
   *
   * @param known any due time of this schedule; a fixed rate counts its periods from that time
   */
  Instant after(Instant moment, Instant known);

  /** Returns the very first due time of a job that starts at this moment. */
  default Instant first(Instant start) {
    return after(start, start);
  }

  /**
   * Returns the number of due times from the due time {@code first} up to and including {@code
   * until}.
   */
  long count(Instant first, Instant until);

  /**
   * Returns the due time at which a job resumes if it makes up for only the latest {@code count} of
   * the due times from {@code first} to {@code until}. For example, with hourly due times from
   * 01:00 to 05:00 and a count of 2, the result is 04:00. A count of 0 is treated as 1.
   */
  default Instant oldestOfLatest(int count, Instant first, Instant until) {
    int wanted = Math.max(1, count);
    if (count(first, until) <= wanted) {
      return first;
    }
    // Use a binary search, because a job may have missed millions of due times.
    long tooEarly = first.toEpochMilli() - 1;
    long lateEnough = until.toEpochMilli();
    while (lateEnough - tooEarly > 1) {
      long middle = tooEarly + (lateEnough - tooEarly) / 2;
      if (count(after(Instant.ofEpochMilli(middle), first), until) > wanted) {
        tooEarly = middle;
      } else {
        lateEnough = middle;
      }
    }
    return after(Instant.ofEpochMilli(lateEnough), first);
  }

  /**
   * Returns the period of this schedule, but at most {@code limit}. The gaps between the due times
   * of a cron schedule vary, so this method takes the longest of four consecutive gaps. It begins
   * at a fixed date, so that all nodes get the same result.
   */
  default Duration periodUpTo(Duration limit) {
    Instant anyDate = Instant.parse("2001-01-01T00:00:00Z");
    Duration period = Duration.ZERO;
    Instant due = after(anyDate, anyDate);
    for (int gaps = 0; gaps < 4; gaps++) {
      Instant next = after(due, due);
      Duration gap = Duration.between(due, next);
      if (gap.compareTo(limit) >= 0) {
        return limit;
      }
      period = gap.compareTo(period) > 0 ? gap : period;
      due = next;
    }
    return period;
  }

  /**
   * Parses the {@code toString} of a fixed rate or of a cron schedule.
   *
   * @throws IllegalArgumentException if the text is neither, as for a fixed delay
   */
  static Schedule parse(String text) {
    return text.startsWith(Rate.EVERY)
        ? new Rate(Durations.parse(text.substring(Rate.EVERY.length())))
        : CronSchedule.parse(text);
  }

  /**
   * Parses the text of a schedule like {@link #parse}, but returns null for a fixed delay, whose
   * due times cannot be computed in advance.
   */
  static @Nullable Schedule parseOrNull(String text) {
    try {
      return parse(text);
    } catch (IllegalArgumentException fixedDelay) {
      return null;
    }
  }

  /**
   * Returns this schedule with the time zone of the job's stored schedule, if this is a cron
   * schedule that names no zone. Otherwise returns this schedule unchanged.
   *
   * @param stored the {@code toString} of the stored schedule
   */
  default Schedule following(String stored) {
    return this;
  }

  /** A fixed rate: the due times are {@code period} apart, however long the runs take. */
  record Rate(Duration period, Duration initialDelay) implements Schedule {
    private static final String EVERY = "every ";

    public Rate {
      period = checked("fixedRate", period);
      initialDelay = JobRules.checked("initialDelay", initialDelay);
    }

    public Rate(Duration period) {
      this(period, Duration.ZERO);
    }

    @Override
    public Instant first(Instant start) {
      return start.plus(initialDelay);
    }

    @Override
    public Instant after(Instant moment, Instant known) {
      long millis = period.toMillis();
      long passed = Math.floorDiv(moment.toEpochMilli() - known.toEpochMilli(), millis);
      return known.plusMillis((passed + 1) * millis);
    }

    @Override
    public long count(Instant first, Instant until) {
      return first.isAfter(until)
          ? 0
          : 1 + (until.toEpochMilli() - first.toEpochMilli()) / period.toMillis();
    }

    @Override
    public String toString() {
      return EVERY + Durations.format(period);
    }
  }

  /** A fixed delay: the job is due {@code pause} after the end of its last run. */
  record Delay(Duration pause, Duration initialDelay) implements Schedule {
    public Delay {
      pause = checked("fixedDelay", pause);
      initialDelay = JobRules.checked("initialDelay", initialDelay);
    }

    @Override
    public Instant first(Instant start) {
      return start.plus(initialDelay);
    }

    @Override
    public Instant after(Instant moment, Instant known) {
      return moment.plus(pause);
    }

    @Override
    public long count(Instant first, Instant until) {
      return first.isAfter(until) ? 0 : 1;
    }

    @Override
    public String toString() {
      return Durations.format(pause) + " after each run";
    }
  }

  /**
   * Returns a rate or delay in whole milliseconds, or throws if it is below 250 ms. Each run needs
   * two writes to the store, and a job may write only ten times a second.
   */
  private static Duration checked(String name, Duration time) {
    if (time.compareTo(Duration.ofMillis(250)) < 0) {
      throw new IllegalArgumentException(
          "%s is %s, but each run is stored: make it 250ms or longer, or loop in Resource.whileRunning"
              .formatted(name, Durations.format(time)));
    }
    return Durations.atMostTenYears(time).truncatedTo(ChronoUnit.MILLIS);
  }
}
