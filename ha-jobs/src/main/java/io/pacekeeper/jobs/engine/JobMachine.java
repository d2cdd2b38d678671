package io.pacekeeper.jobs.engine;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.JobHost;
import io.pacekeeper.api.JobRecord;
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
 * A job from its start on a node until its stop. Tell it what has happened, then call {@link #step}
 * and carry out the effects in their order. Not thread-safe.
 *
 * <p>A run begins only when the store has confirmed the status that names it. So every successor
 * knows of each run that may have begun.
 *
 * <pre>
 *           due or requested,        the store            timeout, stop,
 *           and permitted            confirms             or end of lease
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
 * <p>{@code JobAgent} calls it on a node, and writes its saves to the job's checkpoints. {@link
 * JobState} is what it stores, {@link JobSaves} knows how much of that the store has, and {@link
 * JobStop} has the deadlines of the stop. {@link DueTimes} passes the due times that do not run.
 *
 * @see "docs/decisions/0036-jobs.md"
 */
public final class JobMachine {
  /** How much longer than the job's stop timeout the cluster has to wait for the stop. */
  public static final Duration STOP_MARGIN = JobStop.MARGIN;

  private static final long ASK_AGAIN = Duration.ofSeconds(5).toNanos();

  /** A job that starts or ends a long run is late for a moment, which is no news. */
  private static final long OVERDUE_FOR = Duration.ofSeconds(2).toNanos();

  /** The wall clock may be set meanwhile. */
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  /** Whoever corrects a clock that is behind the last run must soon see that it has helped. */
  private static final Duration WAIT_FOR_CLOCK = Duration.ofSeconds(5);

  /** What the caller has to do. */
  public sealed interface Effect {}

  /** Save the record, and answer with {@link #saved}. */
  public record Save(JobRecord record) implements Effect {}

  /** Call the job, and answer with {@link #succeeded}, {@link #ended} or {@link #notBegun}. */
  public record Begin(Run run) implements Effect {}

  /** Ask the node whether a run may begin, and answer with {@link #permitted}. */
  public record AskPermit() implements Effect {}

  /** Give the permit back. */
  public record ReturnPermit() implements Effect {}

  /** Interrupt the run. */
  public record Interrupt() implements Effect {}

  /** Step again after this time, and not at that of an earlier such effect. */
  public record Wake(Duration after) implements Effect {}

  /** Log that the due times from one, and before another, do not run by themselves. */
  public record Skipped(Instant from, Instant before) implements Effect {}

  /** Log that these due times begin only on request. */
  public record Withholds(JobStatus.Withheld times) implements Effect {}

  /** Log that an administrator has dropped the open due times of this ledger. */
  public record Dropped(JobLedger ledger) implements Effect {}

  /** Report a failure of the resource. */
  public record Fail(String reason) implements Effect {}

  /** Give another node a turn. */
  public record Release() implements Effect {}

  /** Ask the node to stop the job and start it again, without a failure. */
  public record Restart() implements Effect {}

  /** Count the run for {@link #setLeftBehind} until it ends. Its result is ignored. */
  public record LeaveBehind() implements Effect {}

  /** Show this in the status. */
  public record Warn(JobWarning warning) implements Effect {}

  /** Tell the node how many due times are open. */
  public record Owes(long count) implements Effect {}

  /** Let the stop return. */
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

  /** The state to go back to if the claimed run does not begin. */
  private JobState unclaimed;

  /** The grace that the run asks for. */
  private Duration grace = Duration.ZERO;

  private long beganNanos;
  private boolean timedOut;
  private int leftBehind;

  /** When this run has last made the job ask for a restart. */
  private @Nullable Long restartAskedNanos;

  // What the next run waits for.
  private boolean ready = true;
  private boolean triggered;
  private boolean asking;
  private boolean paused;
  private long askedNanos;
  private @Nullable RunPermit permit;
  private boolean knowsRestores;

  /** When to ask for a permit again, if a run that the store has lost holds back the next. */
  private @Nullable Long askAtNanos;

  // What the node has heard, or is to hear.
  private @Nullable Long overdueSinceNanos;
  private @Nullable JobLedger dropped;
  private JobWarning warned = JobWarning.NONE;
  private long owes;

  /**
   * Takes a job over.
   *
   * @param off when it was turned off since the record was stored
   * @throws IllegalArgumentException if the record is damaged
   */
  public JobMachine(
      JobRules rules, String node, JobRecord stored, List<JobHost.TurnedOff> off, Instant now) {
    this.rules = rules;
    this.node = node;
    this.graces = new RunGrace(rules);
    this.turn = new NodeTurn(rules.moveAfter());
    this.saves = new JobSaves(JobState.of(stored));
    this.stop = new JobStop(rules.stopTimeout());
    this.state = Takeover.of(rules, stored, off, JobRules.inMillis(now));
    this.unclaimed = state;
  }

  /** Returns false while a restore that the job has not heard of may change what is open. */
  public boolean takesRequests() {
    return knowsRestores || state.ledger().openCount() == 0;
  }

  /**
   * Has an open due time run, or all.
   *
   * @throws HaException if it is not open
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
      unclaimed = unclaimed.with(unclaimed.open().requesting(dueTime));
    }
    state = state.with(open);
    saves.requestAdded();
  }

  /** Returns whether the store has confirmed the last request. */
  public boolean hasSavedRequest() {
    return !saves.lacksRequest() || isSaved();
  }

  /** Asks for a run now. Returns false if one is under way, or the job is stopping. */
  public boolean trigger() {
    triggered = phase == Phase.IDLE && !stop.isAsked();
    return triggered;
  }

  /** Returns why no run begins now, and what to do, for the answer to a request. */
  public String obstacle(long nanos) {
    if (stop.isAsked() || turn.awaitsStop(nanos)) {
      return "it is about to stop or move: try again when it has started";
    } else if (phase != Phase.IDLE) {
      return "it is running: try again when that run has ended";
    } else if (paused) {
      return "it is paused: resume it, and try again";
    } else if (askAtNanos != null) {
      return "it waits for a run that the store may have lost: see pk status, and try again later";
    }
    return asking
        ? "its node has no free job thread or connection: try again when another run has ended"
        : "its node cannot write to the store: see the node's log, and try again later";
  }

  /** Takes back a trigger. Returns false if its run is claimed already. */
  public boolean withdrawTrigger() {
    boolean open = triggered;
    triggered = false;
    return open;
  }

  /** A run may begin. */
  public void permitted(RunPermit given) {
    asking = false;
    permit = given;
    // Now, because a permit that comes while the state is unsaved is given back unused.
    waits.add(state.status().nextDue(), given.waited());
  }

  /** Sets whether a pause keeps back the permit. That is no wait that we impose. */
  public void setPaused(boolean value, long nanos) {
    askedNanos = paused ? nanos : askedNanos;
    paused = value;
  }

  /** Sets whether the application is ready. Until then only requested runs begin. */
  public void setReady(boolean value) {
    ready = value;
  }

  /** Sets whether a move of the job may restart other resources. */
  public void setTied(boolean tied) {
    turn.setTied(tied);
  }

  /** Sets how many runs that the job has left behind on this node still go on. */
  public void setLeftBehind(int count) {
    leftBehind = count;
  }

  /** The job is to stop. */
  public void stop(long nanos) {
    stop(nanos, rules.stopTimeout().plus(STOP_MARGIN));
  }

  /** The job is to stop, and the node may halt the JVM after this timeout. */
  public void stop(long nanos, Duration timeout) {
    stop.ask(nanos, timeout);
  }

  /**
   * The save under way fails because the node rides out an outage. That is no failure of the job,
   * and what is due is decided when the store is back.
   */
  public void storeIsAway() {
    saves.forgetFailure();
    if (phase == Phase.CLAIMING) {
      notBegun();
    }
  }

  /** A save has ended. It is confirmed if there is no problem. */
  public void saved(@Nullable String problem, long nanos) {
    saves.ended(problem, nanos);
  }

  /** Returns whether the run that was to begin has not been interrupted since. */
  public boolean mayEnter() {
    return phase == Phase.RUNNING;
  }

  /** Returns whether the last run was interrupted by its own timeout. */
  public boolean hasTimedOut() {
    return timedOut;
  }

  /** Returns whether the run that has just ended will be tried again. */
  public boolean triesAgain() {
    return state.status().retryAt() != null;
  }

  /** The run has returned. */
  public void succeeded(Instant now) {
    if (isRunning()) {
      endRun(rules.succeeded(state.status(), JobRules.inMillis(now)), List.of());
    }
  }

  private void endRun(JobStatus next, List<String> causes) {
    state = state.ended(rules, next, causes);
    saves.runEnded();
    phase = Phase.IDLE;
  }

  /** The run has ended without a success, at no known place in the application. */
  public void ended(
      Cause cause, boolean obstructed, List<String> causes, Instant wall, long nanos) {
    ended(cause, obstructed, causes, null, wall, nanos);
  }

  /**
   * The run has ended without a success.
   *
   * @param obstructed whether its database has kept it from working, which uses up no attempt
   * @param causes as {@link Causes} returns them
   * @param frame where the application has thrown, or null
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
      List<String> told = new ArrayList<>(causes);
      if (cause == Cause.TIMED_OUT) {
        told.set(0, "it timed out: " + told.get(0));
      }
      JobStatus failed = rules.ended(state.status(), cause, told.get(0), now);
      if (frame != null) {
        told.set(0, Causes.withFrame(told.get(0), frame));
      }
      endRun(obstructed ? rules.keptOpen(state.status(), failed, now) : failed, told);
      if (cause != Cause.GAVE_UP) {
        turn.failed(state.status().setbacks().inARow().thrown(), nanos);
      }
    }
  }

  /** An administrator has cleaned up. Only one who has named the job drops its open due times. */
  public void cleanUp(boolean named, Instant wall, long nanos) {
    state = withWaitNoted(JobRules.inMillis(wall), nanos);
    dropped = named && state.ledger().openCount() > 0 ? state.ledger() : dropped;
    state = state.cleanedUp(named);
    unclaimed = unclaimed.cleanedUp(named);
  }

  private JobState withWaitNoted(Instant now, long nanos) {
    Duration forRoom = Duration.ofNanos(asking && !paused ? nanos - askedNanos : 0);
    return phase == Phase.IDLE ? waits.notedIn(state, rules, forRoom, now, nanos) : state;
  }

  /** The job was not called after all, so its due time is still open. */
  public void notBegun() {
    if (isRunning() || phase == Phase.CLAIMING) {
      state = unclaimed;
      phase = Phase.IDLE;
    }
  }

  private boolean isRunning() {
    return phase == Phase.RUNNING || phase == Phase.INTERRUPTED;
  }

  /**
   * Returns what has to be done now.
   *
   * @param nanos the monotonic time
   * @param lease the time until the node has to stop everything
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
    if (phase == Phase.RUNNING && untilTimeout(nanos) <= 0) {
      phase = Phase.INTERRUPTED;
      timedOut = true;
      effects.add(new Interrupt());
    }
    if (!stop.isAsked() && !lease.isZero()) {
      goOn(now, nanos, effects);
    } else {
      windDown(now, nanos, lease, effects);
    }
    if (stop.isAsked() && phase == Phase.IDLE && !awaitsSave(nanos, lease)) {
      phase = Phase.STOPPED;
      if (saves.lastNamedARun()) {
        // The node keeps it until the store is back, if the run had a grace.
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
      // Nobody tells the job when maintenance ends, or a run that it has left behind.
      wait = Math.min(wait, ASK_AGAIN);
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
    // The note is only for a successor after a crash. This node learns from the permit what counts.
    boolean heldBack = !stop.isAsked() && (asking || awaitsApplication(now));
    JobState noted = heldBack && rules.catchUp() == 0 ? withWaitNoted(now, nanos) : state;
    if (waits.takeTurnToNote(heldBack, nanos) && !noted.equals(state)) {
      saves.repeat();
    }
    if (saves.tryBegin(state, nanos)) {
      effects.add(new Save(noted.toRecord(rules, grace)));
    }
  }

  /** Has a shorter grace saved if the next due time is near. Returns when to look again. */
  private long shortenGrace(Instant now) {
    Duration left = graces.untilTooLong(grace, state.status(), now);
    if (left.compareTo(Duration.ZERO) > 0) {
      return left.compareTo(LONGEST_WAIT) < 0 ? left.toNanos() : LONGEST_WAIT.toNanos();
    }
    grace = graces.of(state.status(), now);
    saves.repeat();
    return Long.MAX_VALUE;
  }

  private boolean awaitsSave(long nanos, Duration lease) {
    return !isSaved() && stop.hasTimeToSave(saves.lacksEndOfRun(), nanos, lease);
  }

  private boolean isSaved() {
    return saves.has(state);
  }

  private long untilTimeout(long nanos) {
    Duration timeout = rules.timeout();
    return timeout == null ? Long.MAX_VALUE : beganNanos + timeout.toNanos() - nanos;
  }

  private boolean isOvertime(long nanos) {
    return isRunning() && untilTimeout(nanos) <= -STOP_MARGIN.toNanos();
  }

  private Overtime overtime(long nanos) {
    return isOvertime(nanos) ? Overtime.of(rules, leftBehind) : Overtime.NONE;
  }

  private void askForRestart(long nanos, List<Effect> effects) {
    // The run may hold a lock in this JVM. But a bug in a job must not keep moving services.
    if (restartAskedNanos == null && !turn.isTied()) {
      effects.add(new Release());
    }
    if (restartAskedNanos == null || nanos - restartAskedNanos >= ASK_AGAIN) {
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
        askAtNanos != null
            ? JobWarning.LOST_RUN
            : JobWarning.of(
                rules,
                state,
                now,
                overdueSinceNanos != null && nanos - overdueSinceNanos >= OVERDUE_FOR,
                overtime(nanos));
    if (!warning.equals(warned)) {
      warned = warning;
      effects.add(new Warn(warning));
    }
    if (owes != state.ledger().openCount()) {
      owes = state.ledger().openCount();
      effects.add(new Owes(owes));
    }
  }

  /** Returns when the warning of an overdue run may have to begin. */
  private long untilOverdue(Instant now, long nanos) {
    Duration left =
        overdueSinceNanos == null
            ? Duration.between(now, state.status().nextRun()).plus(JobWarning.SOON).plusMillis(1)
            : Duration.ofNanos(overdueSinceNanos + OVERDUE_FOR - nanos);
    return left.compareTo(Duration.ZERO) > 0 && left.compareTo(LONGEST_WAIT) < 0
        ? left.toNanos()
        : LONGEST_WAIT.toNanos();
  }

  private void goOn(Instant now, long nanos, List<Effect> effects) {
    if (overtime(nanos) == Overtime.RESTARTS) {
      askForRestart(nanos, effects);
    }
    if (phase == Phase.IDLE
        && !triggered
        && !asking
        && permit == null
        && turn.ends(
            state.status().setbacks().inARow().thrown(),
            Duration.between(now, state.status().nextRun()),
            nanos)) {
      effects.add(new Release());
    }
    // The end of a run is stored first, or a job that is behind would never show a result.
    if (phase == Phase.IDLE && saves.hasConfirmed(state) && !turn.awaitsStop(nanos)) {
      state = state.with(rules.corrected(state.status(), state.marks().latest(), now));
      if (!isDue(now)) {
        askAtNanos = null;
        waits.end(nanos);
      }
      if (permit != null) {
        claim(now, nanos, permit, effects);
      } else if (!asking
          && (askAtNanos == null || nanos - askAtNanos >= 0)
          && (isDue(now) || mustKnowRestores())) {
        asking = true;
        askedNanos = nanos;
        waits.end(nanos);
        effects.add(new AskPermit());
      }
      if (phase == Phase.IDLE && !asking && awaitsApplication(now)) {
        waits.begin(state.status().nextDue(), nanos);
      }
    }
    if (phase == Phase.CLAIMING && isSaved()) {
      phase = Phase.RUNNING;
      beganNanos = nanos;
      timedOut = false;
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

  /** Only a permit tells of restores. Most jobs can wait for that until they are due. */
  private boolean mustKnowRestores() {
    return !takesRequests() || (rules.exactlyOnce() && !state.marks().exactlyOnce());
  }

  private void claim(Instant now, long nanos, RunPermit given, List<Effect> effects) {
    JobStatus.Withheld withheld = state.status().setbacks().withheld();
    state = given.restores().noted(rules, state);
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
    waits.goOnWith(state.status().nextDue(), now);
    askAtNanos = null;
    Duration lostRun = given.lostRun(graces);
    if (isDue(now) && !lostRun.isZero()) {
      // An administrator may end the wait.
      askAtNanos = nanos + Math.min(lostRun.toNanos(), ASK_AGAIN);
      waits.begin(state.status().nextDue(), nanos);
    } else if (isDue(now)) {
      unclaimed = state;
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
      state = withWaitNoted(now, nanos);
    }
    if (phase == Phase.RUNNING && stop.interrupts(nanos, lease)) {
      phase = Phase.INTERRUPTED;
      effects.add(new Interrupt());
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
    // A run that is merely slow would do its work beside its own retry.
    endRun(timedOut ? JobRules.withoutRetry(next) : next, List.of(text));
  }

  private long waitNanos(Instant wall, long nanos, Duration lease) {
    if (saves.isFailing() || stop.interrupts(nanos, lease) || turn.awaitsStop(nanos)) {
      return JobSaves.TRY_AGAIN;
    }
    if (stop.isAsked()) {
      return phase == Phase.IDLE
          ? JobSaves.TRY_AGAIN
          : Math.min(stop.untilInterrupt(nanos), lease.toNanos());
    }
    if (phase != Phase.IDLE || !isSaved()) {
      return lease.toNanos();
    }
    if (askAtNanos != null && !asking) {
      return askAtNanos - nanos;
    }
    if (asking || awaitsApplication(wall)) {
      return waits.untilNote(nanos);
    }
    Duration untilDue = Duration.between(wall, state.nextRun());
    Instant latest = state.marks().latest();
    Duration longest = latest != null && latest.isAfter(wall) ? WAIT_FOR_CLOCK : LONGEST_WAIT;
    return (untilDue.compareTo(longest) < 0 ? untilDue : longest).toNanos();
  }
}
