package io.pacekeeper.core.document;

import com.google.common.collect.Ordering;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.api.internal.ToolApi;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * Records that the store has lost data, because it was restored from a backup or has dropped
 * committed writes. The mark causes two waits. First, the election of a DC waits until the lost
 * leases have expired, because nodes may still be running on them. Then jobs wait until any run
 * that the store has forgotten must have ended.
 *
 * <p>The mark is part of {@code dc/term}, and each election copies it into the next term. Jobs look
 * for it there, because a restore cannot mark thousands of job histories in one transaction.
 *
 * @param at when the loss was recorded. Jobs that were due until then may have run without a record
 * @param term the term that was written with the mark. No DC has that term
 * @param hold how long the election of a DC waits for the lost leases to expire. Zero if it is
 *     known that no node runs on such a lease
 * @param timeline set if the application's tables were restored together with the store; null if
 *     the store may have been restored alone
 * @param afterLoss true if jobs must do their wait even though {@code hold} is zero. Normally a
 *     zero {@code hold} means that they need not wait either
 * @param waited how much of {@code hold} had passed when the mark was last stored
 * @param jobsWaited how long jobs had waited after the end of {@code hold} when the mark was last
 *     stored
 * @param waitsEndedAt when an administrator ended both waits, or null. Jobs use this time so that a
 *     run which was held up by the waits is not skipped as too late, even with {@code catchUp = 0}
 * @param wipedAt when a node found that the store had lost the whole cluster; null if the loss was
 *     only partial, or if an administrator has raised the fencing tokens since
 */
@ToolApi
public record StoreRollback(
    Instant at,
    long term,
    Duration hold,
    @Nullable NewTimeline timeline,
    boolean afterLoss,
    Duration waited,
    Duration jobsWaited,
    @Nullable Instant waitsEndedAt,
    @Nullable Instant wipedAt) {
  /**
   * The database went on from an earlier state of itself, as after the promotion of a replica.
   *
   * @param apartAt the {@link StoreRollback#lastDueTime} of the last mark of the other kind, or
   *     null
   */
  public record NewTimeline(@Nullable Instant apartAt) {}

  private static final Instant FIRST_SECOND = Instant.parse("2020-01-01T00:00:00Z");

  /** A term that is further ahead of the date does not come from the date. */
  private static final long MAX_LEAD = 3_600;

  private static final long TERMS_WITHOUT_DATE = 1_000_000;

  private static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

  /** How far the wall clock of a JVM that has not seen a mark being written may be ahead. */
  private static final Duration AGE_TOLERANCE = Duration.ofHours(1);

  /** The longest wait of a job, and a minute in which the run that has waited is on time. */
  private static final Duration CONCERNS_JOBS =
      JobRecord.withMargin(JobRecord.MAX_GRACE).plusMinutes(1);

  private static final Duration WARNS_OF_WIPE = Duration.ofDays(1);

  public StoreRollback {
    TermDocument.requireTerm(term);
    at = at.truncatedTo(ChronoUnit.MILLIS);
    waitsEndedAt = waitsEndedAt == null ? null : waitsEndedAt.truncatedTo(ChronoUnit.MILLIS);
    wipedAt = wipedAt == null ? null : wipedAt.truncatedTo(ChronoUnit.MILLIS);
    hold = Durations.atMostTenYears(hold);
    waited =
        waited.isNegative()
            ? Duration.ZERO
            : Ordering.natural().min(waited.truncatedTo(ChronoUnit.MILLIS), hold);
    jobsWaited =
        jobsWaited.isNegative()
            ? Duration.ZERO
            : Ordering.natural().min(jobsWaited.truncatedTo(ChronoUnit.MILLIS), CONCERNS_JOBS);
  }

  /** Creates a mark whose hold begins now. */
  public StoreRollback(
      Instant at, long term, Duration hold, @Nullable NewTimeline timeline, boolean afterLoss) {
    this(at, term, hold, timeline, afterLoss, Duration.ZERO, Duration.ZERO, null, null);
  }

  /** Creates the mark of a new loss. */
  public StoreRollback(Instant at, long term, Duration hold, @Nullable NewTimeline timeline) {
    this(at, term, hold, timeline, false);
  }

  /** Creates the mark of a store that may have gone back apart from the application's tables. */
  public StoreRollback(Instant at, long term, Duration hold) {
    this(at, term, hold, null);
  }

  /**
   * Returns the mark for a wipe that only an election notices. The election need not wait, because
   * the node has already waited for any deleted leases to expire before it joined. Jobs do wait,
   * because a run from before the loss may still be in its grace period.
   */
  public static StoreRollback ofWipe(long knownTerm, Instant now) {
    long term = Math.min(termAbove(knownTerm, now), TermDocument.MAX_TERM - 1);
    return new StoreRollback(now, term, Duration.ZERO, null, /* afterLoss= */ true)
        .withWipedAt(now);
  }

  /**
   * Returns a term that is higher than {@code known}, and higher than any term that the store may
   * have lost. The lost terms are unknown, so the result is normally the number of seconds since
   * 2020, which grows faster than elections raise the term. If {@code known} is already far above
   * that number, the clock is of no use, and the result is {@code known} plus a million.
   */
  public static long termAbove(long known, Instant now) {
    long floor = Duration.between(FIRST_SECOND, now).toSeconds();
    boolean fits = known <= floor + MAX_LEAD && floor <= TermDocument.MAX_TERM - TERMS_WITHOUT_DATE;
    return fits ? Math.max(floor, known + 1) : known + TERMS_WITHOUT_DATE;
  }

  /**
   * Returns the last due time that may have run. A node marks a loss at once, when a faster clock
   * may be past that time already.
   */
  public Instant lastDueTime() {
    return hold.isZero() ? at : at.plus(CLOCK_SKEW);
  }

  /** Returns the {@link #lastDueTime} of the last mark that was not for a new timeline, or null. */
  public @Nullable Instant apartAt() {
    return timeline == null ? lastDueTime() : timeline.apartAt();
  }

  /**
   * Returns for how long the count or the date shows that the lost leases are over. Null if the
   * runs under those leases have used up their graces, or there were none.
   */
  public @Nullable Duration sinceLostLeases(Instant now) {
    Duration since =
        Ordering.natural()
            .max(jobsWaited, Duration.between(at.plus(hold).plus(AGE_TOLERANCE), now));
    return (hold.isZero() && !afterLoss) || since.compareTo(CONCERNS_JOBS) >= 0 ? null : since;
  }

  public StoreRollback withJobsWaited(Duration time) {
    return new StoreRollback(
        at, term, hold, timeline, afterLoss, waited, time, waitsEndedAt, wipedAt);
  }

  /**
   * Returns a mark for the same loss with all waits ended, as by {@code pk token raise
   * --confirm-stopped}. Jobs withhold the runs that were due until a mark's {@code at}. So the new
   * {@code at} is this mark's {@link #lastDueTime}, and not {@code now}. That lets a job carry out
   * a run that became due during the waits.
   */
  public StoreRollback withoutWaits(long newTerm, Instant now) {
    return new StoreRollback(
        lastDueTime(),
        newTerm,
        /* hold= */ Duration.ZERO,
        timeline,
        /* afterLoss= */ false,
        /* waited= */ Duration.ZERO,
        /* jobsWaited= */ Duration.ZERO,
        now,
        /* wipedAt= */ null);
  }

  public StoreRollback withWaited(Duration time) {
    return new StoreRollback(
        at, term, hold, timeline, afterLoss, time, jobsWaited, waitsEndedAt, wipedAt);
  }

  public StoreRollback withWipedAt(@Nullable Instant time) {
    return new StoreRollback(
        at, term, hold, timeline, afterLoss, waited, jobsWaited, waitsEndedAt, time);
  }

  /** Returns how long a node waits that reads this now. */
  public Duration holdLeft() {
    return hold.minus(waited);
  }

  /**
   * Returns the warning that the store has lost all its data, which the status shows for a day.
   * Returns null if there was no such loss in the last day.
   */
  public @Nullable Problem warningOfWipe(Instant now) {
    return wipedAt == null || !now.isBefore(wipedAt.plus(WARNS_OF_WIPE))
        ? null
        : Problem.of(
            "the store has lost its data, including the checkpoints, the records of jobs and the administrators' settings, so the cluster was created anew at "
                + wipedAt.truncatedTo(ChronoUnit.SECONDS),
            "restore a backup, or check what the services have repeated and make the settings again; then, if every node has joined again or is dead, end this warning with pk token raise --confirm-stopped");
  }

  /** Returns what the log and the status say during the hold. Only running nodes count it down. */
  public Problem warning(Instant now) {
    return Problem.of(
        "the store went back to an earlier state at %s%s, so nothing starts until about %s, when running nodes have waited for its lost leases"
            .formatted(
                at.truncatedTo(ChronoUnit.SECONDS),
                timeline == null ? "" : ", or its nodes could not rule that out after a promotion",
                now.plus(holdLeft()).truncatedTo(ChronoUnit.SECONDS)),
        "if every node has joined again or is dead, run pk token raise --confirm-stopped");
  }
}
