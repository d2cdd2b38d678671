package io.pacekeeper.jobs.engine;

import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Cause;
import io.pacekeeper.jobs.status.JobStatus.Run;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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
 */
public final class JobMachine {
  /** How much longer than the job's stop timeout the cluster has to wait for the stop. */
  public static final Duration STOP_MARGIN = Duration.ofSeconds(10);

  /** After the stop timeout: when a run that may overlap is left behind. */
  private static final long LEAVE_RUN = Duration.ofSeconds(5).toNanos();

  /** After the stop timeout: when the end of the last run is left unsaved. */
  private static final long LEAVE_SAVE = Duration.ofSeconds(7).toNanos();

  /** How long a stop waits for a save that holds no end of a run. */
  private static final long IDLE_STOP = Duration.ofSeconds(10).toNanos();

  /** How long the end of a run has for its save just before the node may halt. */
  private static final long LAST_SAVE = Duration.ofSeconds(2).toNanos();

  private static final long TRY_AGAIN = Duration.ofMillis(200).toNanos();
  private static final long UNSAVED_TOO_LONG = Duration.ofMinutes(1).toNanos();

  /** The wall clock may be set meanwhile. */
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  /** What the caller has to do. */
  public sealed interface Effect {}

  /** Save the status, and answer with {@link #saved}. */
  public record Save(JobStatus status) implements Effect {}

  /** Call the job, and answer with {@link #succeeded}, {@link #threw} or {@link #notBegun}. */
  public record Begin(Run run) implements Effect {}

  /** Ask the node whether a run may begin, and answer with {@link #permitted}. */
  public record AskPermit() implements Effect {}

  /** Give the permit back. */
  public record ReturnPermit() implements Effect {}

  /** Interrupt the run. */
  public record Interrupt() implements Effect {}

  /** Step again after this time, and not at that of an earlier such effect. */
  public record Wake(Duration after) implements Effect {}

  /** Log that the due times from one, and before another, do not run. */
  public record Skipped(Instant from, Instant before) implements Effect {}

  /** Log that these due times begin only on request. */
  public record Withholds(JobStatus.Withheld times) implements Effect {}

  /** Report a failure of the resource. */
  public record Fail(String reason) implements Effect {}

  /** Give another node a turn. */
  public record Release() implements Effect {}

  /** Show this in the status after the name of the job; nothing if it is empty. */
  public record Warn(String text) implements Effect {}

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
  private final NodeTurn turn;
  private Phase phase = Phase.IDLE;
  private JobStatus status;

  /** The status to go back to if the claimed run does not begin. */
  private JobStatus unclaimed;

  /** What the store has; null if that is nothing or not known. */
  private @Nullable JobStatus confirmed;

  private @Nullable JobStatus saving;
  private @Nullable Unsaved unsaved;
  private @Nullable Long interruptAtNanos;
  private long beganNanos;
  private boolean timedOut;
  private long stopNanos;

  /** How far the stop timeout may be exceeded for a save. */
  private long leaveSave = LEAVE_SAVE;

  /** Whether a successor would take a run for crashed that has ended here. */
  private boolean endUnsaved;

  private boolean triggered;
  private boolean asking;

  /** How long the permit has waited for room; null without a permit. */
  private @Nullable Duration permit;

  private @Nullable Instant restoredAt;
  private String warned = "";

  private record Unsaved(String problem, long sinceNanos, long againNanos) {}

  public JobMachine(JobRules rules, @Nullable JobStatus stored, Instant now) {
    this.rules = rules;
    this.turn = new NodeTurn(rules.moveAfter());
    this.confirmed = stored;
    this.status = rules.resumed(stored, now.truncatedTo(ChronoUnit.MILLIS));
    this.unclaimed = status;
  }

  /** Before the first step: the last stored run has committed, whatever its status says. */
  public void predecessorCommitted(Instant now) {
    resume(
        rules,
        rules.succeeded(Objects.requireNonNull(confirmed), now.truncatedTo(ChronoUnit.MILLIS)),
        now);
  }

  /**
   * Before the first step: a run that is stored as running has had no effect, and is to be
   * repeated.
   */
  public void predecessorRolledBack(Instant now) {
    resume(rules.repeating(), confirmed, now);
  }

  /** Before the first step: such a run may have committed, so it begins again only on request. */
  public void predecessorLeftNoRecord() {
    if (confirmed != null && confirmed.isRunning()) {
      status = JobRules.withholdingLast(status);
      unclaimed = status;
    }
  }

  private void resume(JobRules by, @Nullable JobStatus stored, Instant now) {
    status = by.resumed(stored, now.truncatedTo(ChronoUnit.MILLIS));
    unclaimed = status;
  }

  /** Asks for a run now. Returns false if one is under way, or the job is stopping. */
  public boolean trigger() {
    triggered = phase == Phase.IDLE && interruptAtNanos == null;
    return triggered;
  }

  /** Takes back a trigger. Returns false if its run is claimed already. */
  public boolean withdrawTrigger() {
    boolean open = triggered;
    triggered = false;
    return open;
  }

  /**
   * A run may begin, after this wait for room.
   *
   * @param restored when the store last went back, or null
   */
  public void permitted(Duration waited, @Nullable Instant restored) {
    restoredAt = restored;
    asking = false;
    permit = waited;
  }

  /** Sets whether a move of the job may restart other resources. */
  public void setTied(boolean tied) {
    turn.setTied(tied);
  }

  /** The job is to stop. */
  public void stop(long nanos) {
    stop(nanos, rules.stopTimeout().plus(STOP_MARGIN));
  }

  /** The job is to stop, and the node may halt the JVM after this timeout. */
  public void stop(long nanos, Duration timeout) {
    if (interruptAtNanos == null) {
      stopNanos = nanos;
      interruptAtNanos =
          nanos + Math.min(rules.stopTimeout().toNanos(), timeout.minus(STOP_MARGIN).toNanos());
    }
  }

  /**
   * The save under way fails because the node rides out an outage. That is no failure of the job,
   * and what is due is decided when the store is back.
   */
  public void storeIsAway() {
    unsaved = null;
    if (phase == Phase.CLAIMING) {
      notBegun();
    }
  }

  /** A save has ended. It is confirmed if there is no problem. */
  public void saved(@Nullable String problem, long nanos) {
    confirmed = problem == null ? saving : null;
    endUnsaved &= confirmed == null || confirmed.isRunning();
    saving = null;
    long since = unsaved == null ? nanos : unsaved.sinceNanos();
    unsaved = problem == null ? null : new Unsaved(problem, since, nanos + TRY_AGAIN);
  }

  /** Returns whether the run that was to begin has not been interrupted since. */
  public boolean mayEnter() {
    return phase == Phase.RUNNING;
  }

  /** Returns whether the last run was interrupted by its own timeout. */
  public boolean hasTimedOut() {
    return timedOut;
  }

  /** The run has returned. */
  public void succeeded(Instant now) {
    if (isRunning()) {
      status = rules.succeeded(status, now.truncatedTo(ChronoUnit.MILLIS));
      endUnsaved = true;
      phase = Phase.IDLE;
    }
  }

  /** The run has thrown, perhaps because it was asked to end. */
  public void threw(boolean asked, String failure, Instant now, long nanos) {
    ended(
        timedOut ? Cause.TIMED_OUT : asked ? Cause.GAVE_UP : Cause.THREW,
        false,
        failure,
        now,
        nanos);
  }

  /**
   * The run has ended without a success.
   *
   * @param obstructed whether its database has kept it from working, which uses up no attempt
   */
  public void ended(Cause cause, boolean obstructed, String failure, Instant now, long nanos) {
    if (isRunning()) {
      JobStatus before = status;
      status =
          rules.ended(
              status,
              cause,
              cause == Cause.TIMED_OUT ? "it timed out: " + failure : failure,
              now.truncatedTo(ChronoUnit.MILLIS));
      if (obstructed) {
        status = rules.keptOpen(before, status, now.truncatedTo(ChronoUnit.MILLIS));
      }
      endUnsaved = true;
      phase = Phase.IDLE;
      if (cause != Cause.GAVE_UP) {
        turn.failed(status.setbacks().inARow().thrown(), nanos);
      }
    }
  }

  /** An administrator has cleaned up. */
  public void cleanUp() {
    status = JobRules.cleanedUp(status);
    unclaimed = JobRules.cleanedUp(unclaimed);
  }

  /** The job was not called after all, so its due time is still open. */
  public void notBegun() {
    if (isRunning() || phase == Phase.CLAIMING) {
      status = unclaimed;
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
    Instant now = wall.truncatedTo(ChronoUnit.MILLIS);
    // How far the stop timeout is exceeded. The end of the lease leaves no time for anything.
    long over =
        lease.isZero()
            ? Long.MAX_VALUE
            : interruptAtNanos == null ? Long.MIN_VALUE : nanos - interruptAtNanos;
    if (phase == Phase.RUNNING && untilTimeout(nanos) <= 0) {
      phase = Phase.INTERRUPTED;
      timedOut = true;
      effects.add(new Interrupt());
    }
    if (interruptAtNanos == null && !lease.isZero()) {
      goOn(now, nanos, effects);
    } else {
      windDown(now, nanos, over, effects);
    }
    if (interruptAtNanos != null && phase == Phase.IDLE && !awaitsSave(nanos, over)) {
      phase = Phase.STOPPED;
      effects.add(new Stopped());
      return effects;
    }
    if (permit != null && phase == Phase.IDLE) {
      permit = null;
      effects.add(new ReturnPermit());
    }
    warn(nanos, effects);
    long wait = waitNanos(wall, nanos, lease, over);
    effects.add(
        new Wake(
            Duration.ofNanos(phase == Phase.RUNNING ? Math.min(wait, untilTimeout(nanos)) : wait)));
    if (unsaved != null && nanos - unsaved.sinceNanos() >= UNSAVED_TOO_LONG) {
      effects.add(new Fail("it cannot store its runs: " + unsaved.problem()));
    }
    if (saving == null && !isSaved() && (unsaved == null || nanos - unsaved.againNanos() >= 0)) {
      saving = status;
      effects.add(new Save(status));
    }
    return effects;
  }

  private boolean awaitsSave(long nanos, long over) {
    return !isSaved() && over < leaveSave && (endUnsaved || nanos - stopNanos < IDLE_STOP);
  }

  private boolean isSaved() {
    return saving == null && status.equals(confirmed);
  }

  private long untilTimeout(long nanos) {
    Duration timeout = rules.timeout();
    return timeout == null ? Long.MAX_VALUE : beganNanos + timeout.toNanos() - nanos;
  }

  private void warn(long nanos, List<Effect> effects) {
    List<String> all = new ArrayList<>(rules.warnings(status));
    if (isRunning() && untilTimeout(nanos) <= -STOP_MARGIN.toNanos()) {
      all.add("has a run that goes on after its timeout");
    }
    String text = String.join(", and ", all);
    if (!text.equals(warned)) {
      warned = text;
      effects.add(new Warn(text));
    }
  }

  private void goOn(Instant now, long nanos, List<Effect> effects) {
    if (phase == Phase.IDLE
        && !triggered
        && !asking
        && permit == null
        && turn.ends(
            status.setbacks().inARow().thrown(), Duration.between(now, status.nextRun()), nanos)) {
      effects.add(new Release());
    }
    // The end of a run is stored first, or a job that is behind would never show a result.
    if (phase == Phase.IDLE && isSaved() && !turn.awaitsStop(nanos)) {
      status = rules.corrected(status, now);
      if (permit != null) {
        claim(now, permit, effects);
      } else if (!asking && isDue(now)) {
        asking = true;
        effects.add(new AskPermit());
      }
    }
    if (phase == Phase.CLAIMING && isSaved()) {
      phase = Phase.RUNNING;
      beganNanos = nanos;
      timedOut = false;
      effects.add(new Begin(Objects.requireNonNull(status.last())));
    }
  }

  private boolean isDue(Instant now) {
    return triggered || !status.nextRun().isAfter(now);
  }

  private void claim(Instant now, Duration waited, List<Effect> effects) {
    if (restoredAt != null) {
      JobStatus before = status;
      status = rules.afterRestore(status, restoredAt, now);
      if (!status.equals(before)) {
        effects.add(new Withholds(Objects.requireNonNull(status.setbacks().withheld())));
      }
    }
    Instant first = status.nextDue();
    // A run that has waited for room is not missed.
    status = rules.skipped(status, now.minusMillis(waited.toMillis()));
    if (!first.equals(status.nextDue())) {
      effects.add(new Skipped(first, status.nextDue()));
    }
    if (isDue(now)) {
      triggered = false;
      unclaimed = status;
      status = rules.begun(status, now);
      phase = Phase.CLAIMING;
    }
  }

  private void windDown(Instant now, long nanos, long over, List<Effect> effects) {
    if (phase == Phase.CLAIMING) {
      notBegun();
    }
    if (phase == Phase.RUNNING && over >= 0) {
      phase = Phase.INTERRUPTED;
      effects.add(new Interrupt());
    }
    if (isRunning() && over >= 0 && over != Long.MAX_VALUE) {
      // However late the run ends, a successor must not repeat it for want of a save.
      leaveSave =
          Math.max(LEAVE_SAVE, over + (over > STOP_MARGIN.toNanos() ? IDLE_STOP : LAST_SAVE));
    }
    if (rules.mayOverlap() && interruptAtNanos != null && over >= LEAVE_RUN) {
      threw(true, "it was left behind, and may still run", now, nanos);
    }
  }

  private long waitNanos(Instant wall, long nanos, Duration lease, long over) {
    if (lease.isZero() || unsaved != null || over >= 0 || turn.awaitsStop(nanos)) {
      return TRY_AGAIN;
    }
    if (interruptAtNanos != null) {
      return phase == Phase.IDLE ? TRY_AGAIN : Math.min(-over, lease.toNanos());
    }
    if (phase != Phase.IDLE || !isSaved()) {
      return lease.toNanos();
    }
    Duration untilDue = asking ? LONGEST_WAIT : Duration.between(wall, status.nextRun());
    return (untilDue.compareTo(LONGEST_WAIT) < 0 ? untilDue : LONGEST_WAIT).toNanos();
  }
}
