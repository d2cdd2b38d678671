package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.jobs.status.JobLedger.TurnedOff;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Cause;
import io.pacekeeper.jobs.status.JobStatus.Count;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.jobs.status.JobStatus.Run;
import io.pacekeeper.jobs.status.JobStatus.Setbacks;
import io.pacekeeper.jobs.status.JobStatus.Withheld;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a job, and the functions that compute the job's next status from them when a run
 * begins or ends. All times are whole milliseconds.
 *
 * <p>See {@code docs/design/jobs.md#failures-crashes-and-stops}.
 *
 * @param moveAfter after how many failures in a row the job moves to another node; 0 for the
 *     default
 * @param timeout how long a run may take; null for no limit
 */
public record JobRules(
    Schedule schedule,
    int catchUp,
    boolean repeatInterrupted,
    int retries,
    Duration retryDelay,
    Duration stopTimeout,
    boolean mayOverlap,
    int moveAfter,
    @Nullable Duration timeout,
    boolean exactlyOnce,
    boolean makesUpForEarlier) {
  /**
   * The number of failures in a row after which, by default, the status warns of a job and the job
   * tries another node.
   */
  public static final int REPEATED_FAILURES = 3;

  /**
   * How late a run may begin if the job makes up for no missed runs ({@code catchUp = 0}); a later
   * run is skipped. An ordinary failover takes less than this time.
   */
  static final Duration ON_TIME = Duration.ofMinutes(1);

  /**
   * After this many crashes during runs for one due time, the job gives that due time up, so that
   * the later due times do not wait forever.
   */
  private static final int MAX_CRASHES = 5;

  /**
   * After this many crashes in a row, the job delays its next run and warns. A single crash is an
   * ordinary failover, and no sign that the job has caused it.
   */
  private static final int SUSPECT_CRASHES = 2;

  private static final Duration FIRST_CRASH_DELAY = Duration.ofSeconds(30);
  private static final int MAX_DOUBLINGS = 4;

  /**
   * The shortest period at which a job leaves missed due times open for an administrator. A more
   * frequent job skips them, because it would get new open ones in every failover. Jobs with {@code
   * exactlyOnce} leave them open at any period.
   */
  private static final Duration MIN_OPEN_PERIOD = Duration.ofMinutes(5);

  static final int MAX_CATCH_UP = 1000;
  private static final int MAX_FAILURE_LENGTH = 200;

  public JobRules {
    if (catchUp < 0 || catchUp > MAX_CATCH_UP) {
      throw new IllegalArgumentException(
          "catchUp is " + catchUp + ": make it 0 to " + MAX_CATCH_UP);
    }
    if (catchUp != 1 && schedule instanceof Schedule.Delay) {
      throw new IllegalArgumentException("a fixed delay misses no runs: leave catchUp out");
    }
    if (makesUpForEarlier && exactlyOnce) {
      throw new IllegalArgumentException(
          "with exactlyOnce each due time needs its own run: leave makesUpForEarlier out");
    }
    if (retries < 0) {
      throw new IllegalArgumentException("retries is " + retries + ": make it 0 or more");
    }
    if (timeout != null && timeout.compareTo(Duration.ofMillis(1)) < 0) {
      throw new IllegalArgumentException(
          "timeout is " + Durations.format(timeout) + ": make it 1ms or longer, or leave it out");
    }
    timeout = timeout == null ? null : checked("timeout", timeout);
    retryDelay = checked("retryDelay", retryDelay);
    stopTimeout = checked("stopTimeout", stopTimeout);
  }

  /** Returns a duration in whole milliseconds, or throws if it is negative. */
  public static Duration checked(String name, Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException(
          name + " is " + Durations.format(time) + ": make it zero or longer");
    }
    return Durations.atMostTenYears(time).truncatedTo(ChronoUnit.MILLIS);
  }

  /**
   * Returns these rules adapted to the job's stored status: a cron schedule that names no time zone
   * takes the stored zone.
   */
  public JobRules following(@Nullable JobStatus stored) {
    return stored == null ? this : with(schedule.following(stored.schedule()));
  }

  JobRules with(Schedule other) {
    return new JobRules(
        other,
        catchUp,
        repeatInterrupted,
        retries,
        retryDelay,
        stopTimeout,
        mayOverlap,
        moveAfter,
        timeout,
        exactlyOnce,
        makesUpForEarlier);
  }

  /** Returns a copy of these rules with {@code repeatInterrupted} turned on. */
  JobRules repeating() {
    return new JobRules(
        schedule,
        catchUp,
        true,
        retries,
        retryDelay,
        stopTimeout,
        mayOverlap,
        moveAfter,
        timeout,
        exactlyOnce,
        makesUpForEarlier);
  }

  /**
   * Returns whether a call of {@code dueTime()} changes how this job treats its due times. Normally
   * it does: the call suggests that each run handles only its own day, say, so a failed Monday must
   * stay open after Tuesday's success. The call is ignored if the job never catches up, or has
   * {@code makesUpForEarlier} or {@code exactlyOnce}.
   */
  boolean dependsOnReading() {
    return catchesUp() && !makesUpForEarlier && !exactlyOnce;
  }

  /**
   * Returns whether a run may return after its timeout and still succeed, because the next run goes
   * on with its work.
   */
  public boolean timeoutIsABudget() {
    return !exactlyOnce && (makesUpForEarlier || !catchesUp());
  }

  private boolean worksOnPeriods(JobBookkeeping bookkeeping) {
    return bookkeeping.readsDueTime() && dependsOnReading();
  }

  private boolean catchesUp() {
    return catchUp > 0 && !(schedule instanceof Schedule.Delay);
  }

  /**
   * Returns whether each due time needs its own successful run, as for a job that bills each day.
   * Otherwise a successful run also makes up for the earlier due times that have failed.
   */
  boolean requiresEachDueTime(JobBookkeeping bookkeeping) {
    return exactlyOnce || catchUp > 1 || worksOnPeriods(bookkeeping);
  }

  /**
   * Returns whether a missed due time that is too old to be caught up automatically is kept for an
   * administrator to run. Otherwise such a due time is recorded as skipped.
   *
   * @param ofMissed the schedule to which the due time belongs
   */
  boolean opensMissed(JobBookkeeping bookkeeping, Schedule ofMissed) {
    return exactlyOnce
        ? catchesUp()
        : worksOnPeriods(bookkeeping)
            && ofMissed.periodUpTo(MIN_OPEN_PERIOD).equals(MIN_OPEN_PERIOD);
  }

  /**
   * Returns the status with which a job starts on a node, given the stored status, which is null
   * for a new job. A run that is stored as in progress counts as crashed.
   */
  JobStatus resumed(@Nullable JobStatus status, Instant now) {
    if (status == null) {
      return new JobStatus(schedule.toString(), schedule.first(now), null, null, null, 0);
    }
    Run last = status.last();
    if (last != null && last.result() == Result.FAILED && status.setbacks().equals(Setbacks.NONE)) {
      // Version 0.4 stored a failed run without the counts of failures. Derive the counts from the
      // attempt's number, so that the job does not get all its retries again.
      Count used = new Count(last.attempt(), 0);
      return with(status, new Setbacks(Cause.THREW, used, used, null, null, null));
    }
    return status.isRunning()
        ? ended(status, Cause.CRASHED, "its node did not store its end", now)
        : status;
  }

  /**
   * Returns the first due time after a job's schedule has changed.
   *
   * @param latest the latest due time for which a run has begun, or null if no run has
   */
  Instant firstOfNewSchedule(JobStatus stored, @Nullable Instant latest, Instant now) {
    // Find the moment from which the new schedule applies. Normally that is now. If a run of the
    // old schedule is overdue, it is that run's due time, so that the job can still catch up.
    Instant from = earlier(stored.nextDue(), now);
    Run last = stored.last();
    if (schedule instanceof CronSchedule) {
      return schedule.after(after(latest, from).minusMillis(1), from);
    } else if (last == null || latest == null) {
      return earlier(stored.nextDue(), schedule.first(now));
    }
    Instant ended = last.ended();
    Instant since =
        schedule instanceof Schedule.Delay && ended != null ? later(ended, latest) : latest;
    return later(from, schedule.after(since, since));
  }

  /**
   * Corrects a status that a node has stored while its clock was ahead, so that the job does not
   * wait too long. The next due time, the time of a retry and the end of the pause after crashes
   * are moved earlier if they are too far in the future.
   *
   * @param latest the latest due time for which a run has begun, or null. The next due time stays
   *     after that time, so that no due time runs twice
   */
  JobStatus corrected(JobStatus status, @Nullable Instant latest, Instant now) {
    Instant next = status.nextDue();
    if (next.isAfter(now)) {
      next =
          latest == null
              ? later(schedule.first(now), schedule.after(now, next))
              : schedule.after(later(now, latest), next);
    }
    Instant retryAt = status.retryAt();
    Setbacks setbacks = status.setbacks();
    Instant held = setbacks.heldUntil();
    return new JobStatus(
        status.schedule(),
        earlier(next, status.nextDue()),
        retryAt == null ? null : earlier(retryAt, now.plus(retryDelay)),
        status.last(),
        status.lastSuccess(),
        status.failures(),
        new Setbacks(
            setbacks.cause(),
            setbacks.ofDueTime(),
            setbacks.inARow(),
            held == null ? null : earlier(held, now.plus(crashDelay(setbacks.inARow()))),
            setbacks.abandoned(),
            setbacks.withheld()));
  }

  /**
   * Returns the first due time that the job will run automatically. Earlier due times are passed
   * over: the job makes up only for the latest {@code catchUp} missed runs, and for none from a
   * period in which it was turned off.
   *
   * @param excused how long Pacekeeper itself has kept the run waiting, which does not count as
   *     lateness
   */
  Instant firstToRun(JobStatus status, List<TurnedOff> turnedOff, Instant now, Duration excused) {
    Instant next = status.nextDue();
    if (next.isAfter(now)) {
      return next;
    }
    for (TurnedOff off : turnedOff) {
      // A run that was missed before the job was turned off may still be made up for. With catchUp
      // = 1 it must be the latest missed run: no due time may have passed since the job was turned
      // on again. Due times while the job was off do not count.
      boolean isLatest = catchUp == 1 && firstAfter(off, next).isAfter(now);
      if (next.isBefore(off.from())
          && (catchUp > 1 || isLatest || schedule instanceof Schedule.Delay)) {
        return schedule.oldestOfLatest(catchUp, next, off.from().minusMillis(1));
      }
      next = next.isBefore(off.until()) ? firstAfter(off, next) : next;
    }
    next = schedule.oldestOfLatest(catchUp, next, now);
    boolean missed =
        catchUp == 0
            && (isTooLate(status, next, now.minus(excused)) || fellIntoRun(status, next, now));
    return missed ? schedule.after(now, next) : next;
  }

  /**
   * Returns whether the run for a due time is over a minute ({@link #ON_TIME}) late. The pause that
   * a job takes after repeated crashes does not count as lateness.
   */
  private static boolean isTooLate(JobStatus status, Instant due, Instant now) {
    Instant held = status.setbacks().heldUntil();
    Instant allowed =
        held == null
            ? due
            : earlier(later(due, held), due.plus(crashDelay(status.setbacks().inARow())));
    return allowed.plus(ON_TIME).isBefore(now);
  }

  private Instant firstAfter(TurnedOff off, Instant known) {
    return schedule instanceof Schedule.Delay
        ? off.until()
        : schedule.after(off.until().minusMillis(1), known);
  }

  /**
   * Returns the due times of the range that the job would make up for if it had missed them all:
   * the latest {@code catchUp} of them, but at least one, oldest first. For hourly due times from
   * 01:00 to 05:00 and a {@code catchUp} of 2, these are 04:00 and 05:00.
   */
  List<Instant> caughtUp(Withheld times) {
    List<Instant> all = new ArrayList<>();
    Instant first = schedule.after(times.first().minusMillis(1), times.last());
    for (Instant due = schedule.oldestOfLatest(catchUp, first, times.last());
        due.isBefore(times.last());
        due = schedule.after(due, first)) {
      all.add(due);
    }
    all.add(times.last());
    return all;
  }

  private static boolean fellIntoRun(JobStatus status, Instant due, Instant now) {
    Run last = status.last();
    Instant ended = last == null || last.result() == Result.INTERRUPTED ? null : last.ended();
    return ended != null && due.isBefore(ended) && !ended.isAfter(now);
  }

  static JobStatus withoutRetry(JobStatus status) {
    return new JobStatus(
        status.schedule(),
        status.nextDue(),
        null,
        status.last(),
        status.lastSuccess(),
        status.failures(),
        status.setbacks());
  }

  /**
   * Returns the status with a run that begins now: a pending retry, else the run for the next due
   * time if that time has come, else an extra run outside the schedule.
   */
  JobStatus begun(JobStatus status, @Nullable Instant latest, Instant now) {
    Run last = status.last();
    return last != null && status.retryAt() != null
        ? begun(status, last.dueTime(), last.attempt() + 1, status.setbacks().ofDueTime(), now)
        : begunFor(status, after(latest, earlier(status.nextDue(), now)), 1, now);
  }

  /**
   * Returns the status with a run that begins now for the given due time, and has used none of its
   * retries.
   */
  JobStatus begunFor(JobStatus status, Instant due, int attempt, Instant now) {
    return begun(status, due, attempt, Count.ZERO, now);
  }

  private JobStatus begun(JobStatus status, Instant due, int attempt, Count used, Instant now) {
    Instant next = status.nextDue();
    if (schedule instanceof Schedule.Delay) {
      next = schedule.after(later(now, due), next);
    } else if (!next.isAfter(due)) {
      next = schedule.after(due, next);
    }
    Setbacks setbacks = status.setbacks();
    return new JobStatus(
        status.schedule(),
        next,
        null,
        new Run(due, attempt, now, null, Result.RUNNING, ""),
        status.lastSuccess(),
        status.failures(),
        new Setbacks(
            null, used, setbacks.inARow(), null, setbacks.abandoned(), setbacks.withheld()));
  }

  /** Returns the job's status after the current run has succeeded. */
  JobStatus succeeded(JobStatus status, Instant now) {
    return succeeded(status, dueAfter(status, Objects.requireNonNull(status.last()), now), now);
  }

  static JobStatus succeeded(JobStatus status, Instant nextDue, Instant now) {
    Run run = Objects.requireNonNull(status.last());
    return new JobStatus(
        status.schedule(),
        nextDue,
        null,
        new Run(run.dueTime(), run.attempt(), run.began(), now, Result.SUCCEEDED, ""),
        now,
        0,
        Setbacks.NONE.withholding(status.setbacks().withheld()));
  }

  /**
   * Returns the job's status after the current run has failed or was interrupted, with the time of
   * a retry if the rules allow a retry.
   */
  JobStatus ended(JobStatus status, Cause cause, String failure, Instant now) {
    Run run = Objects.requireNonNull(status.last());
    Count ofDueTime = plus(status.setbacks().ofDueTime(), cause);
    Count inARow = plus(status.setbacks().inARow(), cause);
    Result result =
        cause == Cause.GAVE_UP || cause == Cause.CRASHED ? Result.INTERRUPTED : Result.FAILED;
    boolean wanted = result == Result.FAILED ? retries > 0 : repeatInterrupted || exactlyOnce;
    boolean allowed =
        switch (cause) {
          case THREW, TIMED_OUT -> ofDueTime.thrown() <= retries;
          case CRASHED -> ofDueTime.crashed() < MAX_CRASHES;
          case GAVE_UP -> true;
        };
    Instant again = result == Result.FAILED ? now.plus(retryDelay) : now;
    Duration crashDelay = cause == Cause.CRASHED ? crashDelay(inARow) : Duration.ZERO;
    return new JobStatus(
        status.schedule(),
        dueAfter(status, run, now),
        wanted && allowed ? again : null,
        new Run(
            run.dueTime(),
            run.attempt(),
            run.began(),
            now,
            result,
            UserText.line(failure, MAX_FAILURE_LENGTH)),
        status.lastSuccess(),
        status.failures() + 1,
        new Setbacks(
            cause,
            ofDueTime,
            inARow,
            crashDelay.isZero() ? null : now.plus(crashDelay),
            wanted && !allowed ? run.dueTime() : status.setbacks().abandoned(),
            status.setbacks().withheld()));
  }

  /**
   * Schedules a retry that does not count towards the job's {@code retries}, and returns the new
   * status. Used when a run has failed through a fault of the database.
   *
   * @param before the job's status during the run
   * @param failed the job's status after the run, as {@link #ended} returns it
   */
  JobStatus withFreeRetry(JobStatus before, JobStatus failed, Instant now) {
    Setbacks setbacks = before.setbacks();
    return new JobStatus(
        failed.schedule(),
        failed.nextDue(),
        now.plus(retryDelay),
        failed.last(),
        failed.lastSuccess(),
        failed.failures(),
        new Setbacks(
            Cause.THREW,
            setbacks.ofDueTime(),
            failed.setbacks().inARow(),
            null,
            setbacks.abandoned(),
            setbacks.withheld()));
  }

  private Instant dueAfter(JobStatus status, Run run, Instant now) {
    return schedule instanceof Schedule.Delay
        ? schedule.after(later(now, run.dueTime()), now)
        : status.nextDue();
  }

  private static Count plus(Count count, Cause cause) {
    return switch (cause) {
      case THREW, TIMED_OUT -> new Count(count.thrown() + 1, count.crashed());
      case CRASHED -> new Count(count.thrown(), count.crashed() + 1);
      case GAVE_UP -> count;
    };
  }

  private static Duration crashDelay(Count inARow) {
    long doublings = Math.min(inARow.crashed() - SUSPECT_CRASHES, MAX_DOUBLINGS);
    return doublings < 0 ? Duration.ZERO : FIRST_CRASH_DELAY.multipliedBy(1L << doublings);
  }

  /**
   * Returns the job's status after an administrator's {@code pk resource cleanup}, which resets the
   * counts of consecutive failures and ends the pause after crashes. The current due time does not
   * get back the retries that it has used.
   */
  static JobStatus cleanedUp(JobStatus status) {
    Setbacks setbacks = status.setbacks();
    return with(
        status,
        new Setbacks(
            setbacks.cause(), setbacks.ofDueTime(), Count.ZERO, null, null, setbacks.withheld()));
  }

  /**
   * Returns the warnings for the cluster's status if several runs in a row have crashed or failed.
   */
  List<String> warnings(JobStatus status) {
    Count inARow = status.setbacks().inARow();
    List<String> all = new ArrayList<>();
    if (inARow.crashed() >= SUSPECT_CRASHES) {
      all.add("is delayed because its JVM or lease ended in several runs");
    }
    if (inARow.thrown()
        >= (moveAfter == 0 ? REPEATED_FAILURES : Math.min(moveAfter, REPEATED_FAILURES))) {
      all.add("keeps failing");
    }
    return all;
  }

  static JobStatus with(JobStatus status, Setbacks setbacks) {
    return new JobStatus(
        status.schedule(),
        status.nextDue(),
        status.retryAt(),
        status.last(),
        status.lastSuccess(),
        status.failures(),
        setbacks);
  }

  /**
   * Returns {@code wanted}, but at least a millisecond after the latest due time that has begun. So
   * new due times always increase, even if the clock goes back.
   */
  private static Instant after(@Nullable Instant latest, Instant wanted) {
    return latest == null ? wanted : later(wanted, latest.plusMillis(1));
  }

  static Instant inMillis(Instant time) {
    return time.truncatedTo(ChronoUnit.MILLIS);
  }

  static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }
}
