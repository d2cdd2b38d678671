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
 * What the status of the cluster says of a job. Each change costs a report and a decision, so it
 * has no number or time that changes from run to run.
 *
 * @param problem what follows the job's name; empty if there is nothing to say
 * @param remedy has {@code %1$s} in place of that name, and {@code %2$s} for its node
 * @param ofLateRun whether a run should have ended by now
 */
public record JobWarning(String problem, String remedy, boolean ofLateRun) {
  /** A run that is later than this is overdue. One that comes sooner makes up for a failure. */
  static final Duration SOON = Duration.ofMinutes(5);

  static final JobWarning NONE = new JobWarning("", "", false);

  static final JobWarning LOST_RUN =
      new JobWarning(
          "waits, because the store went back and may have lost a run that still goes on",
          "that ends within 11m; if every node has joined again or is dead, run pk token raise --confirm-stopped",
          false);

  /**
   * Returns the warning for a state.
   *
   * @param overdue whether the next run is too late, and no timeout excuses that
   * @param overtime what the job does about a run that goes on after its timeout
   */
  static JobWarning of(
      JobRules rules, JobState state, Instant now, boolean overdue, Overtime overtime) {
    JobStatus status = state.status();
    Run last = status.last();
    List<String> all = new ArrayList<>(rules.warnings(status));
    String remedy = "see pk job history %1$s";
    boolean hangs =
        overdue && last != null && status.isRunning() && last.began().plus(SOON).isBefore(now);
    Instant latest = state.marks().latest();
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
      } else {
        remedy +=
            "; no other run begins until it ends, so end what it waits for or, if all other work of that JVM may be cut off, halt it with pk fence node %2$s";
      }
    } else if (hangs && last != null) {
      all.add("is overdue, because its run since " + last.began() + " has not ended");
      remedy +=
          "; if that run hangs, end it with pk job pause %1$s --wait, go on with pk job resume %1$s, and give the job a timeout";
    } else if (overdue && latest != null && latest.isAfter(now)) {
      all.add(
          "is overdue, because it has already run for "
              + latest
              + ", which its node's clock has yet to reach");
      remedy = remedyForClock(rules, "%1$s");
    } else if (overdue) {
      all.add("is overdue");
    }
    if (state.ledger().openCount() > 0 && !isClosedSoon(rules, state)) {
      boolean withholds = status.setbacks().withheld() != null;
      all.add(withholds ? "withholds due times that may have run already" : "has open due times");
      // No open time can run before that run has ended.
      remedy +=
          pastTimeout
              ? ""
              : "; " + cautionForOpen(rules) + remedyForOpen(state.ledger(), withholds, now);
    }
    return all.isEmpty()
        ? NONE
        : new JobWarning(String.join(", and ", all), remedy, pastTimeout || hangs);
  }

  /** Returns what to do if a job has run for a due time that is still to come. */
  public static String remedyForClock(JobRules rules, String job) {
    // A reset forgets which due times have run.
    String ifAhead =
        rules.exactlyOnce()
            ? "let the job wait, so that no due time commits twice, and see pk job history %1$s"
            : "if its due times until then may run a second time, run pk job pause %1$s --wait, pk checkpoint reset %1$s, and pk job resume %1$s";
    return "if the node's clock is behind, correct it; otherwise, " + ifAhead.formatted(job);
  }

  /** With {@code exactlyOnce}, a run that was left behind can no longer commit. */
  private static String cautionForOpen(JobRules rules) {
    return rules.mayOverlap() && !rules.exactlyOnce()
        ? "a run that was left behind may still do its work, so first look for its end in its node's log; "
        : "";
  }

  private static String remedyForOpen(JobLedger ledger, boolean withholds, Instant now) {
    if (withholds) {
      return "look them up in your own data, run those that are missing with pk job run %1$s --due TIME, and then drop the rest with pk resource cleanup %1$s";
    }
    if (ledger.open().stream().anyMatch(times -> times.last().isAfter(now.plus(SOON)))) {
      return "a clock was ahead, so wait until each has come, and then run it with pk job run %1$s --due TIME";
    }
    String remedy =
        "run them with pk job run %1$s --open or, if they need not run, drop them with pk resource cleanup %1$s";
    return ledger.open().stream().anyMatch(times -> times.reason() == JobLedger.Reason.MISSED)
        ? remedy
            + "; a higher catchUp makes up future missed runs by itself, and a job that only polls takes fixedDelay or catchUp = 0"
        : remedy;
  }

  /** Returns whether all that is open is one failure, which the next run may close in time. */
  private static boolean isClosedSoon(JobRules rules, JobState state) {
    JobStatus status = state.status();
    Run last = status.last();
    Entry failure = state.ledger().lastFailure();
    Instant failed = failure == null ? null : failure.ended();
    if (rules.owesEach()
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

  /** Returns the same with the place of the run's thread. */
  public JobWarning at(String place) {
    return new JobWarning(problem + "; its thread is at " + place, remedy, ofLateRun);
  }

  /** Returns the whole sentence; empty if there is nothing to say. */
  public String text(String job, String node) {
    return problem.isEmpty()
        ? ""
        : "job %s %s%s: %s"
            .formatted(
                job,
                problem,
                node.isEmpty() ? "" : " (on " + node + ")",
                remedy.formatted(job, node));
  }
}
