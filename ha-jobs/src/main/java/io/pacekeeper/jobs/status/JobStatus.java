package io.pacekeeper.jobs.status;

import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.api.internal.JobStatusKey;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The status of a job, which the cluster keeps in the job's checkpoints. Each time is from the
 * clock of the node that ran the job then.
 *
 * <p>To read it, take {@code saved = admin.checkpoints(id).get(0)}, and call {@code
 * JobStatus.of(saved.values())}. {@code JobLedger.of(saved)} returns the job's history.
 *
 * @param schedule the schedule, as text for people
 * @param nextDue the first due time that has neither begun nor been skipped; 9999-01-01 for a job
 *     that runs only on request
 * @param retryAt when the last run is tried again, or null if it is not
 * @param last the run that began last, or null if there was none
 * @param lastSuccess when the last successful run ended, or null if there was none
 * @param failures how many attempts have failed or were interrupted since the last success
 * @param setbacks what has gone wrong since the last success
 */
public record JobStatus(
    String schedule,
    Instant nextDue,
    @Nullable Instant retryAt,
    @Nullable Run last,
    @Nullable Instant lastSuccess,
    long failures,
    Setbacks setbacks) {
  /** Creates a status without setbacks. */
  public JobStatus(
      String schedule,
      Instant nextDue,
      @Nullable Instant retryAt,
      @Nullable Run last,
      @Nullable Instant lastSuccess,
      long failures) {
    this(schedule, nextDue, retryAt, last, lastSuccess, failures, Setbacks.NONE);
  }

  /** Why a run ended without a success. Later versions may add causes. */
  public enum Cause {
    /** It threw an exception, and had neither timed out nor given up. */
    THREW,
    /** It threw after its timeout. */
    TIMED_OUT,
    /**
     * The run was cut short because its job had to stop. It threw, returned with work that may be
     * incomplete, or was abandoned.
     */
    GAVE_UP,
    /** Its end was never stored, because its JVM or its lease ended first. */
    CRASHED
  }

  /**
   * How many runs have failed or crashed. Runs that gave up because the cluster asked them to end
   * do not count.
   *
   * @param thrown the runs that failed
   * @param crashed the runs whose end was never stored
   */
  public record Count(long thrown, long crashed) {
    /** No run. */
    public static final Count ZERO = new Count(0, 0);
  }

  /**
   * What has gone wrong since the last success. A node of version 0.4 does not keep it.
   *
   * @param cause why the last run ended, or null if it runs or has succeeded
   * @param ofDueTime the failed and crashed attempts for the last due time
   * @param inARow all failed and crashed attempts since the last success or cleanup
   * @param heldUntil the time until which no run begins because of crashes, or null
   * @param abandoned the last due time whose retries or repetitions ran out, or null
   * @param withheld the due times that may have run before a restore, or null. A success does not
   *     clear them
   */
  public record Setbacks(
      @Nullable Cause cause,
      Count ofDueTime,
      Count inARow,
      @Nullable Instant heldUntil,
      @Nullable Instant abandoned,
      @Nullable Withheld withheld) {
    /** Nothing has gone wrong. */
    public static final Setbacks NONE =
        new Setbacks(null, Count.ZERO, Count.ZERO, null, null, null);

    /** Returns a copy with other withheld due times. */
    public Setbacks withholding(@Nullable Withheld times) {
      return new Setbacks(cause, ofDueTime, inARow, heldUntil, abandoned, times);
    }
  }

  /**
   * Due times that run only on request. The store went back to an older state, as after a restore,
   * so they may have run already.
   *
   * @param first the oldest
   * @param last the latest
   */
  public record Withheld(Instant first, Instant last) {}

  /** The result of a run. */
  public enum Result {
    /**
     * Its end is not stored yet. After a crash, a run keeps this result until the job has started
     * again.
     */
    RUNNING,
    /** The job's method returned normally, and did not cut its work short for a stop of the job. */
    SUCCEEDED,
    /** It threw. */
    FAILED,
    /** A crash or a stop has cut it short, or has kept its end from being stored. */
    INTERRUPTED
  }

  /**
   * An attempt for a due time.
   *
   * @param dueTime the time for which it is scheduled
   * @param attempt its number, from 1
   * @param began when it began
   * @param ended when it ended or was found interrupted, or null while it runs
   * @param result its result
   * @param failure why it did not succeed; otherwise empty
   */
  public record Run(
      Instant dueTime,
      int attempt,
      Instant began,
      @Nullable Instant ended,
      Result result,
      String failure) {}

  /** Returns when the next run or retry should begin. */
  public Instant nextRun() {
    Instant next = retryAt == null ? nextDue : retryAt;
    Instant held = setbacks.heldUntil();
    return held != null && held.isAfter(next) ? held : next;
  }

  /**
   * Returns for how long the next run has been due, or zero. If a wrong clock has put the last due
   * time in the future, this method returns the time until that moment, because the job does not
   * run before it.
   */
  public Duration overdue(Instant now) {
    if (last != null && last.dueTime().isAfter(now)) {
      return Duration.between(now, last.dueTime());
    }
    return nextRun().isBefore(now) ? Duration.between(nextRun(), now) : Duration.ZERO;
  }

  /** Returns whether a run has begun whose end is not stored. */
  public boolean isRunning() {
    return last != null && last.result() == Result.RUNNING;
  }

  /** Returns whether these are the checkpoints of a job. */
  public static boolean isIn(Map<String, String> checkpoints) {
    return JobRecord.isIn(checkpoints);
  }

  /**
   * Reads the checkpoints of a resource. Returns nothing if it has never started as a job.
   *
   * @throws IllegalArgumentException if they are damaged
   */
  public static Optional<JobStatus> of(Map<String, String> checkpoints) {
    if (!isIn(checkpoints)) {
      return Optional.empty();
    }
    Instant due = time(checkpoints, JobStatusKey.DUE);
    Run last =
        due == null
            ? null
            : new Run(
                due,
                read(checkpoints, JobStatusKey.ATTEMPT, Integer::valueOf),
                read(checkpoints, JobStatusKey.BEGAN, Instant::parse),
                time(checkpoints, JobStatusKey.ENDED),
                read(checkpoints, JobStatusKey.RESULT, Result::valueOf),
                read(checkpoints, JobStatusKey.FAILURE, FailureText::message));
    return Optional.of(
        new JobStatus(
            JobStatusKey.SCHEDULE.in(checkpoints),
            read(checkpoints, JobStatusKey.NEXT, Instant::parse),
            time(checkpoints, JobStatusKey.RETRY),
            last,
            time(checkpoints, JobStatusKey.SUCCESS),
            read(checkpoints, JobStatusKey.FAILURES, Long::valueOf),
            read(checkpoints, JobStatusKey.FAILURE, FailureText::setbacks)));
  }

  private static @Nullable Instant time(Map<String, String> checkpoints, JobStatusKey key) {
    return key.in(checkpoints).isEmpty() ? null : read(checkpoints, key, Instant::parse);
  }

  private static <T> T read(
      Map<String, String> checkpoints, JobStatusKey key, Function<String, T> parser) {
    String text = key.in(checkpoints);
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException | DateTimeException e) {
      throw damaged("the checkpoint " + key.text(), text, e);
    }
  }

  static IllegalArgumentException damaged(String what, String text, RuntimeException cause) {
    return new IllegalArgumentException(
        "%s is '%s', which a job cannot read: if it may forget which due times have run or are open, if its due times may run again, pause the job, and run pk checkpoint reset JOB"
            .formatted(what, text),
        cause);
  }

  /**
   * Returns the checkpoints that {@link #of} reads. The key of an absent field has an empty value.
   */
  public Map<String, String> toCheckpoints() {
    Map<String, String> values = new TreeMap<>();
    values.put(JobStatusKey.SCHEDULE.text(), schedule);
    values.put(JobStatusKey.NEXT.text(), nextDue.toString());
    values.put(JobStatusKey.RETRY.text(), text(retryAt));
    values.put(JobStatusKey.SUCCESS.text(), text(lastSuccess));
    values.put(JobStatusKey.FAILURES.text(), Long.toString(failures));
    values.put(JobStatusKey.DUE.text(), last == null ? "" : text(last.dueTime()));
    values.put(JobStatusKey.ATTEMPT.text(), last == null ? "" : text(last.attempt()));
    values.put(JobStatusKey.BEGAN.text(), last == null ? "" : text(last.began()));
    values.put(JobStatusKey.ENDED.text(), last == null ? "" : text(last.ended()));
    values.put(JobStatusKey.RESULT.text(), last == null ? "" : last.result().name());
    values.put(
        JobStatusKey.FAILURE.text(), FailureText.of(last == null ? "" : last.failure(), setbacks));
    return values;
  }

  private static String text(@Nullable Object value) {
    return value == null ? "" : value.toString();
  }
}
