package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The due times of a job. Equal schedules have the same {@code toString}. */
public sealed interface Schedule permits CronSchedule, Schedule.Rate, Schedule.Delay {
  /**
   * Returns the first due time after a moment.
   *
   * @param known any due time, from which a fixed rate counts
   */
  Instant after(Instant moment, Instant known);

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

  /** Returns the schedule of a job that has so far had the one with this text. */
  default Schedule following(String stored) {
    return this;
  }

  /** Due at equal distances. */
  record Rate(Duration period) implements Schedule {
    private static final String EVERY = "every ";

    public Rate {
      period = checked("fixedRate", period);
    }

    @Override
    public Instant after(Instant moment, Instant known) {
      long millis = period.toMillis();
      long passed = Math.floorDiv(moment.toEpochMilli() - known.toEpochMilli(), millis);
      return known.plusMillis((passed + 1) * millis);
    }

    @Override
    public String toString() {
      return EVERY + Durations.format(period);
    }
  }

  /** Due some time after the end of the last run. */
  record Delay(Duration pause) implements Schedule {
    public Delay {
      pause = checked("fixedDelay", pause);
    }

    @Override
    public Instant after(Instant moment, Instant known) {
      return moment.plus(pause);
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
