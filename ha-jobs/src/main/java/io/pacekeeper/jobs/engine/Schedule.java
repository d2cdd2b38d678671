package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** The due times of a job. Equal schedules have the same {@code toString}. */
public sealed interface Schedule permits CronSchedule, Schedule.Rate, Schedule.Delay {
  /**
   * Returns the first due time after a moment.
   *
   * @param known any due time, from which a fixed rate counts
   */
  Instant after(Instant moment, Instant known);

  /** Returns the very first due time of a job that starts at this moment. */
  default Instant first(Instant start) {
    return after(start, start);
  }

  /** Returns how many due times there are from one of them up to and including a moment. */
  long count(Instant first, Instant until);

  /** Returns the oldest of the latest so many due times from one until a moment; at least one. */
  default Instant oldestOfLatest(int count, Instant first, Instant until) {
    int wanted = Math.max(1, count);
    if (count(first, until) <= wanted) {
      return first;
    }
    // By halves, because millions may have been missed.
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
   * Returns the schedule with this {@code toString}, for a rate or a cron expression.
   *
   * @throws IllegalArgumentException if there is none
   */
  static Schedule parse(String text) {
    return text.startsWith(Rate.EVERY)
        ? new Rate(Durations.parse(text.substring(Rate.EVERY.length())))
        : CronSchedule.parse(text);
  }

  /** Like {@link #parse}, but returns null for a fixed delay, whose times are not known. */
  static @Nullable Schedule parseOrNull(String text) {
    try {
      return parse(text);
    } catch (IllegalArgumentException fixedDelay) {
      return null;
    }
  }

  /** Returns the schedule of a job that has so far had the one with this text. */
  default Schedule following(String stored) {
    return this;
  }

  /** Due at equal distances. */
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

  /** Due some time after the end of the last run. */
  record Delay(Duration pause, Duration initialDelay) implements Schedule {
    public Delay {
      pause = checked("fixedDelay", pause);
      initialDelay = JobRules.checked("initialDelay", initialDelay);
    }

    public Delay(Duration pause) {
      this(pause, Duration.ZERO);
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

  /** A run needs two of the ten checkpoints that an activation may save in a second. */
  private static Duration checked(String name, Duration time) {
    if (time.compareTo(Duration.ofMillis(250)) < 0) {
      throw new IllegalArgumentException(
          "%s is %s, but each run is stored: make it 250ms or longer, or loop in Resource.whileRunning"
              .formatted(name, Durations.format(time)));
    }
    return Durations.atMostTenYears(time).truncatedTo(ChronoUnit.MILLIS);
  }
}
