package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Cause;
import io.pacekeeper.jobs.status.JobStatus.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of a job, from its start on a node until its stop. The caller reports what has
 * happened, calls {@link #step}, and carries out the returned effects in their order. For example,
 * at a due time a step returns {@link AskPermit}. After {@link #permitted}, the next step claims
 * the run: it returns a {@link Save} of a status that names the run. After {@link #saved}, a step
 * returns {@link Begin}, and after {@link #succeeded} a step saves the result. Not thread-safe.
 *
 * <p>A run begins only when the store has confirmed the status that names it. So the job's next
 * node knows of each run that may have begun.
 *
 * <pre>
 *           due or requested,        the store            timeout, stop, or end
 *           and permitted            confirms             of lease or service
 *     IDLE ---------------> CLAIMING --------> RUNNING ---------------> INTERRUPTED
 *     |  ^                     |                  |                          |
 *     |  +---------------------+------------------+--------------------------+
 *     |       the run has ended, or has not begun after all
 *     |
 *     | stop, when the state is saved or the time for that is over
 *     v
 *   STOPPED
 * </pre>
 *
 * <p>{@code JobAgent} drives this machine on a node, and writes the saves to the store. {@link
 * JobState} is what the job stores, {@link JobSaves} tracks which state the store has confirmed,
 * and {@link JobStop} has the deadlines of the stop. {@link DueTimes} advances the job past the due
 * times that do not run.
 *
 * @see "docs/design/jobs.md"
 */
public final class JobMachine {
  /**
   * How much longer than the job's {@code stopTimeout} the cluster waits for the job to stop. A run
   * is interrupted after {@code stopTimeout}, and then needs time to end and to store its result.
   */
  public static final Duration STOP_MARGIN = JobStop.MARGIN;

  private static final long POLL_INTERVAL = Duration.ofSeconds(5).toNanos();

  /**
   * How long a job's next run must stay overdue before the cluster's status warns. A job that has
   * just started, or has just ended a long run, is overdue for a moment until its next run begins,
   * which deserves no warning.
   */
  private static final long OVERDUE_WARNING_DELAY = Duration.ofSeconds(2).toNanos();

  /** The longest sleep between two steps, so that the job notices a changed wall clock. */
  private static final Duration MAX_SLEEP = Duration.ofMinutes(1);

  /**
   * The longest sleep between two steps while this node's clock seems to be behind: for example,
   * the job has already run for 04:00, but the clock shows 03:00. The sleep is short, so that the
   * job soon notices when the clock is corrected.
   */
  private static final Duration MAX_SLEEP_IF_CLOCK_BEHIND = Duration.ofSeconds(5);

  /** An action that the caller of {@link #step} has to carry out. */
  public sealed interface Effect {}

  /**
   * Tells the caller to write the record to the store, and to report the result to {@link #saved}.
   */
  public record Save(JobRecord record) implements Effect {}

  /**
   * Tells the caller to run the job's code, and to report the result to {@link #succeeded}, {@link
   * #ended} or {@link #notBegun}.
   */
  public record Begin(Run run) implements Effect {}

  /**
   * Tells the caller to ask the node for permission to begin a run, and to pass the answer to
   * {@link #permitted}. The node answers when it has a free job thread and the job is not paused.
   */
  public record AskPermit() implements Effect {}

  /**
   * Tells the caller to give the permission to run back to the node, so that another job can use
   * the thread that the node had reserved.
   */
  public record ReturnPermit() implements Effect {}

  /** Tells the caller to interrupt the thread of the current run. */
  public record Interrupt(InterruptCause cause) implements Effect {}

  /**
   * Tells the caller to call {@link #step} again after this delay. Replaces any earlier {@code
   * Wake}.
   */
  public record Wake(Duration after) implements Effect {}

  /**
   * Tells the caller to log that the due times from {@code from}, inclusive, to {@code before},
   * exclusive, were missed and will not run automatically.
   */
  public record Skipped(Instant from, Instant before) implements Effect {}

  /**
   * Tells the caller to log that these due times may have run before a restore of the store, and so
   * run only on an administrator's request.
   */
  public record Withholds(JobStatus.Withheld times) implements Effect {}

  /**
   * Tells the caller to log that an administrator has dropped the open due times. The argument is
   * the job's history from before, which lists them.
   */
  public record Dropped(JobLedger ledger) implements Effect {}

  /**
   * Tells the caller to report the job to the cluster as failed, like a failed service. This is for
   * a job that cannot store its runs, and not for a run that throws.
   */
  public record Fail(String reason) implements Effect {}

  /** Tells the caller to release the job from this node, so that the cluster tries another node. */
  public record Release() implements Effect {}

  /**
   * Tells the caller to have the node stop the job and start it again, without counting a failure.
   */
  public record Restart() implements Effect {}

  /**
   * Tells the caller that the job stops without waiting for its run, whose thread goes on. The
   * caller ignores the run's result, and counts the run in {@link #setLeftBehind} until the run
   * ends.
   */
  public record LeaveBehind() implements Effect {}

  /** Tells the caller to show this warning in the cluster's status. */
  public record Warn(JobWarning warning) implements Effect {}

  /** Tells the caller to publish that this run has not succeeded, and is not tried again. */
  public record RunFailed(Run run, boolean timedOut) implements Effect {}

  /** Tells the caller to report to the node how many open due times the job has. */
  public record Owes(long count) implements Effect {}

  /**
   * Tells the caller that the job has stopped, so that the node's call to stop the job can return.
   */
  public record Stopped() implements Effect {}

  private enum Phase {
    IDLE,
    CLAIMING,
    RUNNING,
    INTERRUPTED,
    STOPPED
  }

  private final JobRules rules;
  private final String node;
  private final NodeTurn turn;
  private final RunGrace graces;
  private final JobSaves saves;
  private final JobStop stop;
  private final ImposedWaits waits = new ImposedWaits();
  private Phase phase = Phase.IDLE;
  private JobState state;

  /**
   * The job's state from before the current run was entered in it. A run is stored before it
   * begins, and the job returns to this state if the run does not begin after all.
   */
  private JobState stateBeforeClaim;

  /**
   * How long the current run may go on after the node has lost its lease, so that a short outage of
   * the store does not interrupt a long run. The job stores this time with its state.
   */
  private Duration grace = Duration.ZERO;

  private long beganNanos;
  private boolean timedOut;
  private boolean serviceEnds;
  private boolean awaitsStage;
  private int leftBehind;

  /**
   * When the job last asked its node to stop and start it, in order to get rid of a timed-out run
   * that ignores its interrupt; null if the job has not asked during the current run.
   */
  private @Nullable Long restartAskedNanos;

  // The following fields decide whether the next run may begin. "ready" is false while the
  // application is still starting.
  private boolean ready = true;
  private boolean triggered;
  private boolean awaitingPermit;
  private boolean paused;
  private long permitRequestedNanos;
  private @Nullable RunPermit permit;
  private boolean knowsRestores;

  /**
   * When to ask the node again whether the next run may begin; null unless the job waits after a
   * restore of the store. The restore may have erased the record of a run that still goes on, and
   * the next run must not overlap that run.
   */
  private @Nullable Long nextPermitRequestNanos;

  // The following fields track what step() has to report: the job's warning, the dropped due times,
  // the last failed run, and the number of open due times.
  private @Nullable Long overdueSinceNanos;
  private @Nullable JobLedger dropped;
  private JobWarning reportedWarning = JobWarning.NONE;
  private @Nullable Run reportedFailure;
  private long reportedOpenCount;

  /**
   * Creates the machine for a job that starts on this node, from the record that the job has last
   * stored on any node.
   *
   * @param off the periods since that record was stored in which the job was turned off on all
   *     nodes. The schedule {@code "-"} turns a job off.
   * @throws IllegalArgumentException if the record is damaged
   */
  public JobMachine(
      JobRules rules, String node, JobRecord stored, List<JobHost.TurnedOff> off, Instant now) {
    this.rules = rules;
    this.node = node;
    this.graces = new RunGrace(rules);
    this.turn = new NodeTurn(rules.moveAfter());
    JobState found = JobState.of(stored);
    this.saves = new JobSaves(found);
    this.reportedFailure = found == null ? null : found.finalFailure();
    this.stop = new JobStop(rules.stopTimeout());
    this.state = Takeover.of(rules, stored, off, JobRules.inMillis(now));
    this.stateBeforeClaim = state;
  }

  /**
   * Returns whether the job is ready for calls of {@link #request}. A job with open due times is
   * not ready at once. It must first learn from its node whether the store was restored from a
   * backup. After a restore, those due times may in fact have run.
   */
  public boolean takesRequests() {
    return knowsRestores || state.ledger().openCount() == 0;
  }

  /**
   * Requests a run for an open due time, or for all of them if {@code dueTime} is null.
   *
   * @throws HaException if the due time is not open, or its run is in progress or will be retried
   */
  public void request(@Nullable Instant dueTime) {
    Run last = state.status().last();
    if (last != null
        && (state.status().isRunning() || state.status().retryAt() != null)
        && (dueTime == null ? state.ledger().openCount() == 0 : dueTime.equals(last.dueTime()))) {
      throw new HaException(
          "its run for "
              + last.dueTime()
              + " is under way or will be tried again: wait for that, and see pk job history");
    }
    OpenRanges open = state.open().requesting(dueTime);
    if (phase != Phase.IDLE) {
      stateBeforeClaim = stateBeforeClaim.with(stateBeforeClaim.open().requesting(dueTime));
    }
    state = state.with(open);
    saves.requestAdded();
  }

  /**
   * Returns whether the store has confirmed the last {@link #request}, so that the administrator's
   * request survives a crash of this node.
   */
  public boolean hasSavedRequest() {
    return !saves.hasUnsavedRequest() || isSaved();
  }

  /** Asks for a run now. Returns false if a run is in progress, or the job is stopping. */
  public boolean trigger() {
    triggered = phase == Phase.IDLE && !stop.isRequested();
    return triggered;
  }

  /**
   * Returns why the job cannot begin a run now, with the remedy, as the answer to an administrator
   * who has asked for a run.
   */
  public String obstacle(long nanos) {
    if (stop.isRequested() || turn.awaitsStop(nanos)) {
      return "it is about to stop or move: try again when it has started";
    } else if (phase != Phase.IDLE) {
      return "it is running: try again when that run has ended";
    } else if (paused) {
      return "it is paused: resume it, and try again";
    } else if (nextPermitRequestNanos != null) {
      return "it waits for a run that the store may have lost: see pk status, and try again later";
    }
    return awaitingPermit
        ? "its node has no free job thread or connection: try again when another run has ended"
        : "its node cannot write to the store: see the node's log, and try again later";
  }

  /**
   * Cancels a request to run the job now ({@link #trigger}). Returns false if that is too late,
   * because the job has already begun to store the start of that run.
   */
  public boolean withdrawTrigger() {
    boolean open = triggered;
    triggered = false;
    return open;
  }

  /** Takes the node's permission to begin a run, which is the answer to {@link AskPermit}. */
  public void permitted(RunPermit given) {
    awaitingPermit = false;
    permit = given;
    // Record how long the job has waited for the node's permission to run, so that this time does
    // not count as lateness. Record it now, because step() may discard the permission unused.
    waits.add(state.status().nextDue(), given.waited());
  }

  /**
   * Sets whether an administrator has paused the job. No run begins during a pause. The time of the
   * pause counts towards how late a run is, so the job may skip runs that were due meanwhile. The
   * time spent waiting for a free thread does not count.
   */
  public void setPaused(boolean value, long nanos) {
    permitRequestedNanos = paused ? nanos : permitRequestedNanos;
    paused = value;
  }

  /**
   * Sets whether the application has finished starting. Until then, only runs that an administrator
   * has requested begin.
   */
  public void setReady(boolean value) {
    ready = value;
  }

  /**
   * Sets whether constraints tie the job to other services, so that moving the job may restart
   * them. Such a job is slower to leave its node after failures.
   */
  public void setTied(boolean tied) {
    turn.setTied(tied);
  }

  /**
   * Sets how many abandoned runs of the job are still running on this node: runs that ignored their
   * interrupt, so that the job stopped without waiting for them.
   */
  public void setLeftBehind(int count) {
    leftBehind = count;
  }

  /**
   * Sets whether the run is waiting for a {@code CompletionStage} that its method has returned. An
   * interrupt cannot end that wait, so the warning about a stuck run gives different advice.
   */
  public void setAwaitsStage(boolean value) {
    awaitsStage = value;
  }

  /**
   * Asks the job to stop, with the default timeout: the job's stop timeout plus {@link
   * #STOP_MARGIN}.
   */
  public void stop(long nanos) {
    stop(nanos, rules.stopTimeout().plus(STOP_MARGIN));
  }

  /**
   * Asks the job to stop. If the stop takes longer than {@code timeout}, the node may end the whole
   * JVM.
   */
  public void stop(long nanos, Duration timeout) {
    stop.request(nanos, timeout);
  }

  /**
   * Tells the job that the store is unreachable, and that the node is waiting for it to return. The
   * saves that have failed so far then do not make the job fail. If the job was storing the start
   * of a run, that run is cancelled, and its due time stays pending.
   */
  public void storeIsAway() {
    saves.forgetFailure();
    if (phase == Phase.CLAIMING) {
      notBegun();
    }
  }

  /**
   * Takes the result of a {@link Save}: {@code problem} says why the write failed, or is null if
   * the store has confirmed the write.
   */
  public void saved(@Nullable String problem, long nanos) {
    saves.ended(problem, nanos);
  }

  /**
   * Returns whether the run's thread may still call the job's code, which is false if the run was
   * interrupted while its thread was still being started.
   */
  public boolean mayEnter() {
    return phase == Phase.RUNNING;
  }

  /** Interrupts the current run in the next step, because the service in its class stops. */
  public void serviceEnds() {
    serviceEnds = true;
  }

  /** Returns whether the current run was interrupted. */
  public boolean hasInterrupted() {
    return phase == Phase.INTERRUPTED;
  }

  /** Returns whether the last run was interrupted by its own timeout. */
  public boolean hasTimedOut() {
    return timedOut;
  }

  /** Returns whether the run that has just ended will be tried again. */
  public boolean triesAgain() {
    return state.status().retryAt() != null;
  }

  /**
   * Records that the application has called {@code dueTime()}, which makes the job keep its failed
   * due times open. This is saved at once, so that it survives a crash of the current run.
   */
  public void dueTimeWasRead() {
    if (rules.dependsOnReading()) {
      state = state.with(state.bookkeeping().withReadsDueTime(true));
      stateBeforeClaim =
          stateBeforeClaim.with(stateBeforeClaim.bookkeeping().withReadsDueTime(true));
    }
  }

  /** Records that the current run has succeeded. */
  public void succeeded(Instant now) {
    if (isRunning()) {
      endRun(
          rules.succeeded(state.status(), JobRules.inMillis(now)),
          timedOut ? List.of("it met its timeout") : List.of());
    }
  }

  private void endRun(JobStatus next, List<String> causes) {
    state = state.ended(rules, next, causes);
    saves.runEnded();
    phase = Phase.IDLE;
  }

  /**
   * Records that the current run has ended without success.
   *
   * @param obstructed whether a fault of the database kept the run from working; such a run uses up
   *     no retry
   * @param causes the exception and its causes, as {@link Causes#of} returns them
   * @param frame the application's stack frame that threw the exception, or null
   */
  public void ended(
      Cause cause,
      boolean obstructed,
      List<String> causes,
      @Nullable String frame,
      Instant wall,
      long nanos) {
    if (isRunning()) {
      Instant now = JobRules.inMillis(wall);
      List<String> lines = new ArrayList<>(causes);
      if (cause == Cause.TIMED_OUT) {
        lines.set(0, "it timed out: " + lines.get(0));
      }
      JobStatus failed = rules.ended(state.status(), cause, lines.get(0), now);
      if (frame != null) {
        lines.set(0, Causes.withFrame(lines.get(0), frame));
      }
      endRun(obstructed ? rules.withFreeRetry(state.status(), failed, now) : failed, lines);
      if (cause != Cause.GAVE_UP) {
        turn.failed(state.status().setbacks().inARow().thrown(), nanos);
      }
    }
  }

  /**
   * Records that the run which has just {@linkplain #ended ended} committed only part of its work.
   * A retry would commit that part twice, so the due time runs again only on an administrator's
   * request.
   */
  public void committedInPart() {
    state = state.withholdingLast(rules);
  }

  /**
   * Handles {@code pk resource cleanup} by resetting the job's count of consecutive failures. The
   * command reaches only an active job, so a stopped job keeps its count.
   *
   * @param named whether the command named this job. If so, the job also drops its open due times,
   *     and forgets that the application has called {@code dueTime()}
   */
  public void cleanUp(boolean named, Instant wall, long nanos) {
    state = withOnTimeMark(JobRules.inMillis(wall), nanos);
    dropped = named && state.ledger().openCount() > 0 ? state.ledger() : dropped;
    state = state.cleanedUp(named);
    stateBeforeClaim = stateBeforeClaim.cleanedUp(named);
  }

  private JobState withOnTimeMark(Instant now, long nanos) {
    Duration permitWait =
        Duration.ofNanos(awaitingPermit && !paused ? nanos - permitRequestedNanos : 0);
    return phase == Phase.IDLE ? waits.markOnTime(state, rules, permitWait, now, nanos) : state;
  }

  /**
   * Reports that the job's code was never called for the current run. The job returns to its state
   * from before the run, so the run's due time stays pending.
   */
  public void notBegun() {
    if (isRunning() || phase == Phase.CLAIMING) {
      state = stateBeforeClaim;
      phase = Phase.IDLE;
    }
  }

  private boolean isRunning() {
    return phase == Phase.RUNNING || phase == Phase.INTERRUPTED;
  }

  /**
   * Advances the job to the given time, and returns the effects that the caller has to carry out
   * now.
   *
   * @param nanos the monotonic time
   * @param lease the time until the node has to stop everything because its lease ends
   */
  public List<Effect> step(Instant wall, long nanos, Duration lease) {
    List<Effect> effects = new ArrayList<>();
    if (phase == Phase.STOPPED) {
      return effects;
    }
    Instant now = JobRules.inMillis(wall);
    if (dropped != null) {
      effects.add(new Dropped(dropped));
      dropped = null;
    }
    if (phase == Phase.RUNNING && serviceEnds) {
      phase = Phase.INTERRUPTED;
      effects.add(new Interrupt(InterruptCause.SERVICE));
    } else if (phase == Phase.RUNNING && untilTimeout(nanos) <= 0) {
      phase = Phase.INTERRUPTED;
      timedOut = true;
      effects.add(new Interrupt(InterruptCause.TIMEOUT));
    }
    if (!stop.isRequested() && !lease.isZero()) {
      advance(now, nanos, effects);
    } else {
      windDown(now, nanos, lease, effects);
    }
    Run failure = state.finalFailure();
    if (failure != null && !failure.equals(reportedFailure)) {
      reportedFailure = failure;
      effects.add(new RunFailed(failure, state.status().setbacks().cause() == Cause.TIMED_OUT));
    }
    if (stop.isRequested() && phase == Phase.IDLE && !awaitsSave(nanos, lease)) {
      phase = Phase.STOPPED;
      if (saves.lastSaveWasRunning()) {
        // The store may still show a run in progress, which the job's next node would treat as
        // crashed. So send the final state once more, without waiting for the answer. If the store
        // is unreachable, the node may deliver this save later.
        effects.add(new Save(state.toRecord(rules)));
      }
      effects.add(new Stopped());
      return effects;
    }
    if (permit != null && phase == Phase.IDLE) {
      permit = null;
      effects.add(new ReturnPermit());
    }
    warn(now, nanos, effects);
    long wait = Math.min(waitNanos(wall, nanos, lease), untilOverdue(now, nanos));
    if (isRunning() && isSaved() && !grace.isZero()) {
      wait = Math.min(wait, shortenGrace(now));
    }
    if (phase == Phase.RUNNING) {
      wait = Math.min(wait, untilTimeout(nanos));
    } else if (isRunning() && timedOut && !isOvertime(nanos)) {
      wait = Math.min(wait, untilTimeout(nanos) + STOP_MARGIN.toNanos());
    } else if (isOvertime(nanos) && rules.mayOverlap()) {
      // The run hangs past its timeout, so the job keeps trying to restart without that run.
      // Maintenance mode or too many other hung runs can block the restart, and no event signals
      // when the block ends. So check again every few seconds.
      wait = Math.min(wait, POLL_INTERVAL);
    }
    effects.add(new Wake(Duration.ofNanos(wait)));
    save(now, nanos, effects);
    return effects;
  }

  private void save(Instant now, long nanos, List<Effect> effects) {
    String problem = saves.lastingProblem(nanos);
    if (problem != null) {
      effects.add(new Fail("it cannot store its runs: " + problem));
    }
    // A job with catchUp = 0 skips late runs, but not a run that is only waiting for a free thread
    // or for the application to start. During such a wait, save a timestamp that means "not too
    // late yet". If this node crashes, the job's next node then still begins the run.
    boolean heldBack = !stop.isRequested() && (awaitingPermit || awaitsApplication(now));
    JobState toSave = heldBack && rules.catchUp() == 0 ? withOnTimeMark(now, nanos) : state;
    if (waits.tryBeginPeriodicSave(heldBack, nanos) && !toSave.equals(state)) {
      saves.repeat();
    }
    if (saves.tryBegin(state, nanos)) {
      effects.add(new Save(toSave.toRecord(rules, grace)));
    }
  }

  /**
   * Shortens {@link #grace}. A node that takes the job over has to wait that long. So the grace
   * must shrink as the next due time comes near, or the next run would be late. Returns the
   * nanoseconds until the next check.
   */
  private long shortenGrace(Instant now) {
    Duration left = graces.untilTooLong(grace, state.status(), now);
    if (left.compareTo(Duration.ZERO) > 0) {
      return left.compareTo(MAX_SLEEP) < 0 ? left.toNanos() : MAX_SLEEP.toNanos();
    }
    grace = graces.of(state.status(), now);
    saves.repeat();
    return Long.MAX_VALUE;
  }

  private boolean awaitsSave(long nanos, Duration lease) {
    return !isSaved() && stop.hasTimeToSave(saves.hasUnsavedRunEnd(), nanos, lease);
  }

  private boolean isSaved() {
    return saves.isSaved(state);
  }

  private long untilTimeout(long nanos) {
    Duration timeout = rules.timeout();
    return timeout == null ? Long.MAX_VALUE : beganNanos + timeout.toNanos() - nanos;
  }

  /**
   * Returns whether the run is still going on {@link #STOP_MARGIN} (10 s) after its timeout, so
   * that the job may abandon it. The delay helps a run that hangs in the database: the node closes
   * its connection at most 5 s after the timeout, and the run then fails and can be retried.
   */
  private boolean isOvertime(long nanos) {
    return isRunning() && untilTimeout(nanos) <= -STOP_MARGIN.toNanos();
  }

  private Overtime overtime(long nanos) {
    return isOvertime(nanos) ? Overtime.of(rules, leftBehind) : Overtime.NONE;
  }

  private void askForRestart(long nanos, List<Effect> effects) {
    // The job is about to restart because its run hangs. Ask to move to another node, since the
    // hung run may hold a lock in this JVM. Do not move if constraints tie other services to the
    // job, because the move could restart them.
    if (restartAskedNanos == null && !turn.isTied()) {
      effects.add(new Release());
    }
    if (restartAskedNanos == null || nanos - restartAskedNanos >= POLL_INTERVAL) {
      restartAskedNanos = nanos;
      turn.expectStop(nanos);
      effects.add(new Restart());
    }
  }

  private void warn(Instant now, long nanos, List<Effect> effects) {
    boolean excused = isRunning() && rules.timeout() != null && untilTimeout(nanos) > 0;
    if (excused || state.overdue(now).compareTo(JobWarning.SOON) <= 0) {
      overdueSinceNanos = null;
    } else if (overdueSinceNanos == null) {
      overdueSinceNanos = nanos;
    }
    JobWarning warning =
        nextPermitRequestNanos != null
            ? JobWarning.LOST_RUN
            : JobWarning.of(
                rules,
                state,
                now,
                overdueSinceNanos != null && nanos - overdueSinceNanos >= OVERDUE_WARNING_DELAY,
                overtime(nanos),
                awaitsStage);
    if (!warning.isLike(reportedWarning)) {
      reportedWarning = warning;
      effects.add(new Warn(warning));
    }
    if (reportedOpenCount != state.ledger().openCount()) {
      reportedOpenCount = state.ledger().openCount();
      effects.add(new Owes(reportedOpenCount));
    }
  }

  /** Returns the nanoseconds until the job next has to check whether to warn that it is overdue. */
  private long untilOverdue(Instant now, long nanos) {
    Duration left =
        overdueSinceNanos == null
            ? Duration.between(now, state.status().nextRun()).plus(JobWarning.SOON).plusMillis(1)
            : Duration.ofNanos(overdueSinceNanos + OVERDUE_WARNING_DELAY - nanos);
    return left.compareTo(Duration.ZERO) > 0 && left.compareTo(MAX_SLEEP) < 0
        ? left.toNanos()
        : MAX_SLEEP.toNanos();
  }

  private void advance(Instant now, long nanos, List<Effect> effects) {
    if (overtime(nanos) == Overtime.RESTARTS) {
      askForRestart(nanos, effects);
    }
    if (phase == Phase.IDLE
        && !triggered
        && !awaitingPermit
        && permit == null
        && turn.tryEnd(
            state.status().setbacks().inARow().thrown(),
            Duration.between(now, state.status().nextRun()),
            nanos)) {
      effects.add(new Release());
    }
    // Begin the next run only after the store has confirmed the end of the previous run. Otherwise
    // the status of a job that runs back to back would never show a result.
    if (phase == Phase.IDLE && saves.hasConfirmed(state) && !turn.awaitsStop(nanos)) {
      state = state.with(rules.corrected(state.status(), state.bookkeeping().latest(), now));
      if (!isDue(now)) {
        nextPermitRequestNanos = null;
        waits.end(nanos);
      }
      if (permit != null) {
        claim(now, nanos, permit, effects);
      } else if (!awaitingPermit
          && (nextPermitRequestNanos == null || nanos - nextPermitRequestNanos >= 0)
          && (isDue(now) || mustKnowRestores())) {
        awaitingPermit = true;
        permitRequestedNanos = nanos;
        waits.end(nanos);
        effects.add(new AskPermit());
      }
      if (phase == Phase.IDLE && !awaitingPermit && awaitsApplication(now)) {
        waits.begin(state.status().nextDue(), nanos);
      }
    }
    if (phase == Phase.CLAIMING && isSaved()) {
      phase = Phase.RUNNING;
      beganNanos = nanos;
      timedOut = false;
      serviceEnds = false;
      restartAskedNanos = null;
      effects.add(new Begin(Objects.requireNonNull(state.status().last())));
    }
  }

  private boolean isDue(Instant now) {
    return triggered || (ready && !state.status().nextRun().isAfter(now)) || state.hasRequest(now);
  }

  private boolean awaitsApplication(Instant now) {
    return !ready && !isDue(now) && !state.status().nextRun().isAfter(now);
  }

  /**
   * Returns whether the job must send {@link AskPermit} even if no run is due, because the node's
   * answer also says whether the store was restored from a backup. The job needs that fact in two
   * cases: before it lets an administrator run open due times, and when its option {@code
   * exactlyOnce} has just been turned on.
   */
  private boolean mustKnowRestores() {
    return !takesRequests() || (rules.exactlyOnce() && !state.bookkeeping().exactlyOnce());
  }

  private void claim(Instant now, long nanos, RunPermit given, List<Effect> effects) {
    JobStatus.Withheld withheld = state.status().setbacks().withheld();
    state = given.restores().applyTo(rules, state);
    knowsRestores = true;
    Instant first = state.status().nextDue();
    waits.add(first, Duration.ZERO);
    Instant lossAwaitedSince = given.lossAwaitedSince(graces, now);
    if (lossAwaitedSince != null) {
      waits.clusterWaitsSince(lossAwaitedSince, now);
    }
    state = DueTimes.caughtUp(rules, state, waits.without(now), waits.earlier());
    if (!first.equals(state.status().nextDue())) {
      effects.add(new Skipped(first, state.status().nextDue()));
    }
    state = Restores.withheld(rules, state, now);
    JobStatus.Withheld more = state.status().setbacks().withheld();
    if (more != null && !more.equals(withheld)) {
      effects.add(new Withholds(more));
    }
    waits.carryOverTo(state.status().nextDue(), now);
    nextPermitRequestNanos = null;
    Duration lostRun = given.lostRunRemaining(graces);
    if (isDue(now) && !lostRun.isZero()) {
      // A restore of the store may have erased the record of a run that is still in progress, so
      // the next run waits. Ask the node again every few seconds, because an administrator may end
      // the wait early.
      nextPermitRequestNanos = nanos + Math.min(lostRun.toNanos(), POLL_INTERVAL);
      waits.begin(state.status().nextDue(), nanos);
    } else if (isDue(now)) {
      stateBeforeClaim = state;
      state = state.begun(rules, node, triggered, ready, now);
      grace = graces.of(state.status(), now);
      triggered = false;
      phase = Phase.CLAIMING;
    }
  }

  private void windDown(Instant now, long nanos, Duration lease, List<Effect> effects) {
    if (phase == Phase.CLAIMING) {
      notBegun();
    }
    if (stop.tryBegin()) {
      state = withOnTimeMark(now, nanos);
    }
    if (phase == Phase.RUNNING && stop.interrupts(nanos, lease)) {
      phase = Phase.INTERRUPTED;
      effects.add(
          new Interrupt(lease.isZero() ? InterruptCause.LEASE : InterruptCause.STOP_TIMEOUT));
    }
    if (isRunning()) {
      stop.extendForRun(nanos, lease);
    }
    if (rules.mayOverlap()
        && isRunning()
        && stop.leavesRunBehind(isOvertime(nanos), nanos, lease)) {
      leaveRunBehind(now);
      effects.add(new LeaveBehind());
    }
  }

  private void leaveRunBehind(Instant now) {
    String text = (timedOut ? "it timed out: " : "") + "it was left behind, and may still run";
    JobStatus next =
        rules.ended(state.status(), timedOut ? Cause.TIMED_OUT : Cause.GAVE_UP, text, now);
    // Do not retry an abandoned run that has timed out. It may be merely slow, and would then do
    // its work at the same time as the retry.
    endRun(timedOut ? JobRules.withoutRetry(next) : next, List.of(text));
  }

  private long waitNanos(Instant wall, long nanos, Duration lease) {
    if (saves.isFailing() || stop.interrupts(nanos, lease) || turn.awaitsStop(nanos)) {
      return JobSaves.RETRY_DELAY;
    }
    if (stop.isRequested()) {
      return phase == Phase.IDLE
          ? JobSaves.RETRY_DELAY
          : Math.min(stop.untilInterrupt(nanos), lease.toNanos());
    }
    if (phase != Phase.IDLE || !isSaved()) {
      return lease.toNanos();
    }
    if (nextPermitRequestNanos != null && !awaitingPermit) {
      return nextPermitRequestNanos - nanos;
    }
    if (awaitingPermit || awaitsApplication(wall)) {
      return waits.untilNextSave(nanos);
    }
    Duration untilDue = Duration.between(wall, state.nextRun());
    Instant latest = state.bookkeeping().latest();
    Duration longest =
        latest != null && latest.isAfter(wall) ? MAX_SLEEP_IF_CLOCK_BEHIND : MAX_SLEEP;
    return (untilDue.compareTo(longest) < 0 ? untilDue : longest).toNanos();
  }
}
