package io.pacekeeper.jobs.engine;

import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.Entry;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The warning that the cluster's status shows for a job. The text has no number or time that
 * changes from run to run. Each new text would be sent to the DC, and make it run the scheduler
 * again.
 *
 * @param problem the words that follow the job's name, such as "is overdue"; empty if there is no
 *     warning
 * @param remedy a format with {@code %1$s} for the job's name, and {@code %2$s} for the job's node
 * @param failedOn the node of the last run if that run has failed; else empty
 * @param error what that run has thrown; else empty
 * @param ofLateRun whether the warning is about a run that should have ended by now
 */
public record JobWarning(
    String problem, String remedy, String failedOn, String error, boolean ofLateRun) {
  /**
   * A time that is too short to warn about. A job is reported as overdue only if its run is later
   * than this. A single failed run is not reported if the next run makes up for it within this
   * time.
   */
  static final Duration SOON = Duration.ofMinutes(5);

  static final JobWarning NONE = new JobWarning("", "", "", "", false);

  static final JobWarning LOST_RUN =
      new JobWarning(
          "waits, because the store went back and may have lost a run that still goes on",
          "that ends within 11m; if every node has joined again or is dead, run pk token raise --confirm-stopped",
          "",
          "",
          false);

  /**
   * The advice for a run that hangs in a {@code CompletionStage}. The usual advice, to pause the
   * job, would not help, because a pause only interrupts the run.
   */
  private static final String FOR_STAGE =
      "; an interrupt does not end a stage, so if it never completes and all other work of that JVM may be cut off, halt it with pk fence node %2$s, then give the job a timeout, and complete the stage in run.onCancel";

  /**
   * Returns the warning for a job in this state, or {@link #NONE}.
   *
   * @param overdue whether the job is more than {@link #SOON} late; always false during a run that
   *     has a timeout and has not reached it
   * @param overtime what the job does about a run that goes on after its timeout
   * @param awaitsStage whether the run waits for the stage that its method has returned
   */
  static JobWarning of(
      JobRules rules,
      JobState state,
      Instant now,
      boolean overdue,
      Overtime overtime,
      boolean awaitsStage) {
    JobStatus status = state.status();
    Run last = status.last();
    List<String> all = new ArrayList<>(rules.warnings(status));
    Entry failure = status.setbacks().inARow().thrown() > 0 ? state.ledger().lastFailure() : null;
    String remedy = "see pk job history %1$s";
    boolean hangs =
        overdue && last != null && status.isRunning() && last.began().plus(SOON).isBefore(now);
    Instant latest = state.bookkeeping().latest();
    boolean pastTimeout = overtime != Overtime.NONE;
    if (pastTimeout) {
      all.add("has a run that goes on after its timeout");
      if (overtime == Overtime.AT_BOUND) {
        all.add("has left too many runs behind");
        remedy +=
            "; no other run begins until one of these runs ends, so end what they wait for, or restart the application on %2$s, and give the job's blocking calls a timeout";
      } else if (overtime == Overtime.RESTARTS) {
        remedy +=
            "; the job restarts and leaves that run behind, unless the job is unmanaged or in maintenance";
      } else if (awaitsStage) {
        remedy += FOR_STAGE;
      } else {
        remedy +=
            "; no other run begins until it ends, so end what it waits for or, if all other work of that JVM may be cut off, halt it with pk fence node %2$s";
      }
    } else if (hangs && last != null) {
      all.add("is overdue, because its run since " + last.began() + " has not ended");
      remedy +=
          awaitsStage && !rules.mayOverlap()
              ? FOR_STAGE
              : "; if that run hangs, end it with pk job pause %1$s --wait, go on with pk job resume %1$s, and give the job a timeout";
    } else if (overdue && latest != null && latest.isAfter(now)) {
      all.add(
          "is overdue, because it has already run for "
              + latest
              + ", which its node's clock has yet to reach");
      remedy = remedyForClock(rules, "%1$s");
    } else if (overdue) {
      all.add("is overdue");
    } else if (status.retryAt() != null && status.nextDue().plus(SOON).isBefore(now)) {
      all.add("holds due times back for a retry");
      remedy += "; pk job run %1$s begins that retry now, and a shorter retryDelay avoids the wait";
    }
    if (state.ledger().openCount() > 0 && !isClosedSoon(rules, state)) {
      boolean withholds = status.setbacks().withheld() != null;
      all.add(withholds ? "withholds due times that may have run already" : "has open due times");
      // Omit the advice to rerun due times while a run hangs past its timeout, because no other run
      // can begin then.
      remedy +=
          pastTimeout
              ? ""
              : "; "
                  + cautionForOpen(rules, state.ledger())
                  + remedyForOpen(rules, state, withholds, now)
                  + remedyForInterrupts(rules, state.ledger());
    }
    String problem = String.join(", and ", all);
    if (all.isEmpty() || failure == null || pastTimeout || hangs) {
      return all.isEmpty() ? NONE : new JobWarning(problem, remedy, "", "", pastTimeout || hangs);
    }
    String error = failure.causes().stream().findFirst().orElse("");
    return new JobWarning(problem, "remove the cause, and " + remedy, failure.node(), error, false);
  }

  /** Returns whether two warnings differ at most in the numbers, times and ids of their errors. */
  boolean isLike(JobWarning other) {
    return withoutNumbers().equals(other.withoutNumbers());
  }

  private JobWarning withoutNumbers() {
    return new JobWarning(
        problem, remedy, failedOn, error.replaceAll("\\w*\\d\\w*", ""), ofLateRun);
  }

  /**
   * Returns advice for an administrator when a clock is or was wrong: for example, the job has
   * already run for 04:00, but its node's clock shows 03:00.
   */
  public static String remedyForClock(JobRules rules, String job) {
    // Do not advise pk checkpoint reset for a job with exactlyOnce: that command erases the record
    // of which due times have run, so their work would be committed twice.
    String ifAhead =
        rules.exactlyOnce()
            ? "let the job wait, so that no due time commits twice, and see pk job history %1$s"
            : "if its due times until then may run a second time, run pk job pause %1$s --wait, pk checkpoint reset %1$s, and pk job resume %1$s";
    return "if the node's clock is behind, correct it; otherwise, " + ifAhead.formatted(job);
  }

  /**
   * Returns the advice on what to check before running open due times, whose work may already be
   * done. With {@code exactlyOnce}, the advice does not mention earlier attempts, because a failed
   * or abandoned attempt commits nothing.
   */
  private static String cautionForOpen(JobRules rules, JobLedger ledger) {
    String caution = "";
    if (!rules.exactlyOnce() && ledger.open().stream().anyMatch(times -> times.attempts() > 0)) {
      caution += "an earlier attempt may have done some or all of the work, so check that first; ";
    }
    if (!rules.exactlyOnce() && rules.mayOverlap()) {
      caution +=
          "a run that was left behind may still do its work, so first look for its end in its node's log; ";
    }
    if (hasMissed(ledger)) {
      caution += "a job with another id may have done the missed ones, so check that first; ";
    }
    return caution;
  }

  private static String remedyForInterrupts(JobRules rules, JobLedger ledger) {
    return !rules.repeatInterrupted()
            && !rules.exactlyOnce()
            && ledger.open().stream().anyMatch(one -> one.reason() == JobLedger.Reason.INTERRUPTED)
        ? "; if the job is idempotent, set repeatInterrupted, so that it repeats interrupted runs by itself"
        : "";
  }

  private static boolean hasMissed(JobLedger ledger) {
    return ledger.open().stream().anyMatch(times -> times.reason() == JobLedger.Reason.MISSED);
  }

  private static String remedyForOpen(
      JobRules rules, JobState state, boolean withholds, Instant now) {
    JobLedger ledger = state.ledger();
    if (withholds) {
      return "look them up in your own data, run those that are missing with pk job run %1$s --due TIME, wait for those runs, and then drop the rest with pk resource cleanup %1$s";
    }
    if (ledger.open().stream().anyMatch(times -> times.last().isAfter(now.plus(SOON)))) {
      return "a clock was ahead, so wait until each has come, and then run it with pk job run %1$s --due TIME";
    }
    String remedy =
        "run them with pk job run %1$s --open or, if they need not run, drop them with pk resource cleanup %1$s";
    if (rules.requiresEachDueTime(state.bookkeeping())
        && !rules.requiresEachDueTime(JobBookkeeping.NONE)) {
      return remedy
          + "; they stay open because the job reads run.dueTime(), so set makesUpForEarlier if a later run does their work";
    }
    return hasMissed(ledger)
        ? remedy
            + "; with a higher catchUp the job catches up on future missed runs by itself, and a job that only polls takes fixedDelay or catchUp = 0"
        : remedy;
  }

  /**
   * Returns whether a failed run needs no warning, because the next run will soon make up for it.
   * That requires a single failure, no other open due time, and a next run that is due within
   * {@link #SOON} of the failure.
   */
  private static boolean isClosedSoon(JobRules rules, JobState state) {
    JobStatus status = state.status();
    Run last = status.last();
    Entry failure = state.ledger().lastFailure();
    Instant failed = failure == null ? null : failure.ended();
    if (rules.requiresEachDueTime(state.bookkeeping())
        || state.ledger().openCount() > 1
        || status.failures() != 1
        || status.setbacks().withheld() != null
        || last == null
        || failed == null) {
      return false;
    }
    Instant next = status.isRunning() ? last.dueTime() : status.nextRun();
    return !next.isAfter(failed.plus(SOON));
  }

  /**
   * Returns this warning with the code location at which the thread of a stuck run is blocked. The
   * job looks up the location only when the warning appears or changes, so the thread may have
   * moved on by the time somebody reads the status.
   */
  public JobWarning at(String place) {
    return with("its thread is at " + place);
  }

  /**
   * Returns this warning with a description of the {@code CompletionStage} that a stuck run awaits.
   */
  public JobWarning awaiting(String stage) {
    return with("it waits for " + stage);
  }

  private JobWarning with(String detail) {
    return new JobWarning(problem + "; " + detail, remedy, failedOn, error, ofLateRun);
  }

  /**
   * Returns the warning as a sentence with the job, the problem and the remedy; empty if there is
   * no problem.
   */
  public String text(String job, String node) {
    return problem.isEmpty()
        ? ""
        : "job %s %s%s: %s"
            .formatted(
                job,
                problem,
                !error.isEmpty()
                    ? " (a run failed on %s: %s)".formatted(failedOn, error)
                    : node.isEmpty() ? "" : " (on " + node + ")",
                remedy.formatted(job, node));
  }
}
