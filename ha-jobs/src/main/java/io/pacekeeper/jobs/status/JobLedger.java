package io.pacekeeper.jobs.status;

import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.jobs.status.JobStatus.Cause;
import io.pacekeeper.jobs.status.JobStatus.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last runs of a job, and its open due times. A due time is a moment for which a run is
 * scheduled. It is <em>open</em> if it has not succeeded and has no attempt left.
 *
 * @param runs the last ten runs, newest first
 * @param lastFailure the last run that has failed since the last success, or else the last that was
 *     interrupted; null if there is none
 * @param open the open due times, oldest first
 * @param unlisted older open due times, for which the ledger had no room; null if there are none
 * @param turnedOff the last periods in which all nodes had the job turned off, oldest first
 * @param skipped the missed due times that the job has neither run nor opened, oldest first
 * @param dropped the open due times that a cleanup or a later success has closed, in that order
 */
public record JobLedger(
    List<Entry> runs,
    @Nullable Entry lastFailure,
    List<OpenTimes> open,
    @Nullable Unlisted unlisted,
    List<TurnedOff> turnedOff,
    List<Span> skipped,
    List<Span> dropped) {
  /** The ledger of a job that has never run. */
  public static final JobLedger EMPTY = new JobLedger(List.of(), null, List.of(), null, List.of());

  private static final int MAX_RUNS = 10;

  /**
   * An attempt for a due time. Its times are from the clock of its node.
   *
   * @param node where it ran; empty if a node of version 0.5 or older ran it
   * @param ended when it ended or was found interrupted, or null while it runs
   * @param cause why it ended without a success, or null
   * @param requested whether an administrator has asked for it
   * @param causes the exception that it threw, and then each cause down to the innermost. After a
   *     success it is empty, or says that the run has met its timeout
   */
  public record Entry(
      Instant dueTime,
      int attempt,
      String node,
      Instant began,
      @Nullable Instant ended,
      Result result,
      @Nullable Cause cause,
      boolean requested,
      List<String> causes) {
    public Entry {
      causes = List.copyOf(causes);
    }

    /**
     * Returns how long it took. That is not known while it runs, after a crash, or if the clock was
     * set back to before its beginning.
     */
    public Optional<Duration> duration() {
      return Optional.ofNullable(ended)
          .filter(end -> cause != Cause.CRASHED && !end.isBefore(began))
          .map(end -> Duration.between(began, end));
    }
  }

  /** Why a due time is open. Later versions may add reasons. */
  public enum Reason {
    /** Its last attempt threw. */
    FAILED,
    /** A crash or a stop has cut its last attempt short, or has kept its end from being stored. */
    INTERRUPTED,
    /** It may have run, but the store has lost the record of the run, as after a restore. */
    WITHHELD,
    /**
     * No run has ever begun for the due time. Only a job that has {@code exactlyOnce} or calls
     * {@code dueTime()} keeps missed due times open.
     */
    MISSED
  }

  /**
   * Open due times that follow each other in a schedule.
   *
   * @param first the oldest
   * @param last the latest
   * @param count how many there are
   * @param attempts how many attempts each is known to have had
   * @param requested whether they run next, because an administrator has asked for that
   * @param schedule the schedule that the job had then
   */
  public record OpenTimes(
      Instant first,
      Instant last,
      long count,
      Reason reason,
      int attempts,
      boolean requested,
      String schedule) {}

  /**
   * Older open due times, of which only the number and the range are known: {@code count} of the
   * due times from {@code first} to {@code last} are open.
   */
  public record Unlisted(Instant first, Instant last, long count) {}

  /** A period in which the job was turned off, and so had no due times. */
  public record TurnedOff(Instant from, Instant until) {}

  /**
   * {@code count} of the due times from {@code first} to {@code last}. A ledger joins its oldest
   * spans, so others may lie between them.
   */
  public record Span(Instant first, Instant last, long count) {}

  public JobLedger {
    runs = List.copyOf(runs.subList(0, Math.min(runs.size(), MAX_RUNS)));
    open = List.copyOf(open);
    turnedOff = List.copyOf(turnedOff);
    skipped = List.copyOf(skipped);
    dropped = List.copyOf(dropped);
  }

  /** Creates a ledger in which nothing was skipped or dropped. */
  public JobLedger(
      List<Entry> runs,
      @Nullable Entry lastFailure,
      List<OpenTimes> open,
      @Nullable Unlisted unlisted,
      List<TurnedOff> turnedOff) {
    this(runs, lastFailure, open, unlisted, turnedOff, List.of(), List.of());
  }

  /**
   * Reads the ledger among the checkpoints of a resource. Returns nothing if it has never started
   * as a job.
   *
   * @throws IllegalArgumentException if they are damaged
   */
  public static Optional<JobLedger> of(SavedCheckpoints saved) {
    return JobStatus.of(saved.values())
        .map(status -> LedgerRuns.including(LedgerText.parse(saved.ledger()), status));
  }

  /** Returns how many due times the job has skipped. */
  public long skippedCount() {
    return skipped.stream().mapToLong(Span::count).sum();
  }

  /** Returns how many due times are open, including the unlisted ones. */
  public long openCount() {
    long count = unlisted == null ? 0 : unlisted.count();
    for (OpenTimes times : open) {
      count += times.count();
    }
    return count;
  }
}
