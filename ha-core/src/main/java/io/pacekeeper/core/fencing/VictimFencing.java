package io.pacekeeper.core.fencing;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Attempt;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Means;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The fencing of one incarnation of one node: goes through the levels of its topology, and in each
 * through its devices, until all devices of one level have succeeded. Told when time has passed and
 * what was answered; says which device is to be asked next.
 *
 * <p>Only a success confirms anything. A failure and what nobody knows lead to the next attempt,
 * level or round, in that order; there is no last round.
 *
 * <p>A fencing that is {@linkplain #release released} cuts no more power, but its call runs on. In
 * a reboot, each device that was asked to switch off is asked to switch on, however the round ends.
 */
final class VictimFencing {
  /** How long is waited between two attempts at one device, which may just have been busy. */
  private static final Duration BETWEEN_ATTEMPTS = Duration.ofSeconds(1);

  /** How long is waited after the first round in which every level failed; doubled each time. */
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

  private static final Duration MAX_PAUSE = Duration.ofSeconds(30);

  /** How long is waited between rounds after as many as {@code stonith-max-attempts}. */
  static final Duration RARELY = Duration.ofMinutes(5);

  /** How much later than its timeout a call counts as unanswered, if nobody said anything. */
  static final Duration GRACE = Duration.ofSeconds(1);

  private final FencingRequests.Victim victim;
  private final FencingAction action;
  private final String by;
  private final double spread;
  private final List<ClusterEvent> events = new ArrayList<>();

  private FencingSetup setup;
  private Duration extraDelay;
  private List<FencingLevel> levels = List.of();
  private int level;
  private List<FencingLevel.Task> tasks = List.of();
  private int task;
  private int attempt;
  private int rounds;

  /** Before this moment nothing is begun. */
  private long dueAtNanos;

  /** When the device at hand has had its time; null before it is asked for the first time. */
  private @Nullable Long deviceUntilNanos;

  private @Nullable FencingCall call;
  private long callUntilNanos;
  private @Nullable Confirmation confirmation;
  private boolean released;

  /** The devices that a reboot has asked to switch off and not yet on, each with its level. */
  private final Map<FencingDeviceDefinition, List<String>> switchedOff = new LinkedHashMap<>();

  /** What failed and is not yet known to be written down, of levels that are over. */
  private final List<Attempt> unwritten = new ArrayList<>();

  /** What failed at the level at hand. */
  private final List<Attempt> failed = new ArrayList<>();

  /**
   * Makes one that begins at once.
   *
   * @param action {@code OFF} or {@code REBOOT}
   * @param by the node that has it fenced
   * @param spread chance, from 0 to below 1
   */
  VictimFencing(
      FencingRequests.Victim victim,
      FencingAction action,
      String by,
      double spread,
      FencingSetup setup,
      long nowNanos) {
    this.victim = victim;
    this.action = action;
    this.by = by;
    this.spread = spread;
    this.setup = setup;
    this.extraDelay = victim.delay();
    this.dueAtNanos = nowNanos;
  }

  /** Returns whether this fencing is for a victim, and does what the victim's request asks for. */
  boolean serves(String incarnation, FencingDocument.@Nullable Request open) {
    return victim.incarnation().equals(incarnation)
        && (open == null || !open.incarnation().equals(incarnation) || open.action() == action);
  }

  /** Returns what there is to tell since this was asked last. */
  List<ClusterEvent> takeEvents() {
    List<ClusterEvent> taken = List.copyOf(events);
    events.clear();
    return taken;
  }

  /** Takes another setup; what has failed by the former one is tried again at once. */
  void use(FencingSetup newest, long nowNanos) {
    if (!newest.equals(setup)) {
      setup = newest;
      if (isPausing()) {
        dueAtNanos = nowNanos;
      }
    }
  }

  /** Returns the call that has not been answered, or null. */
  @Nullable FencingCall call() {
    return call;
  }

  /** Returns what is known, or null before a level has succeeded. */
  @Nullable Confirmation confirmation() {
    return confirmation;
  }

  /** Returns whether a device has been asked, or is about to be, and no level is over yet. */
  boolean isInRound() {
    return !tasks.isEmpty();
  }

  /** Returns whether a delay or a pause has to pass before the next call. */
  boolean isWaiting(long nowNanos) {
    return call == null && confirmation == null && !mustSwitchOn() && nowNanos - dueAtNanos < 0;
  }

  /** Returns whether a call is under way, or the reboot has yet to switch a device on. */
  boolean isSwitching() {
    return call != null || !switchedOff.isEmpty();
  }

  /** Returns whether the next call ends a reboot. That call needs neither the store nor a lease. */
  boolean mustSwitchOn() {
    return call == null && !switchedOff.isEmpty() && tasks.isEmpty();
  }

  /** Returns whether the fencing is released, and no call is left. */
  boolean isFinished() {
    return released && !isSwitching();
  }

  /** Returns whether as many rounds as {@code stonith-max-attempts} have failed. */
  boolean isExhausted() {
    return rounds >= setup.options().maxAttempts() && confirmation == null && !isSwitching();
  }

  /** The node is no victim any more, or this node may not fence it now. */
  void release() {
    released = true;
    if (call == null) {
      endRound();
    }
  }

  /** The node is a victim again, or still. */
  void resume() {
    released = false;
  }

  private void endRound() {
    unwritten.addAll(failed);
    failed.clear();
    tasks = List.of();
    deviceUntilNanos = null;
  }

  /** Returns how long the rest of this level and the end of the reboot may take from now. */
  Duration longestRest() {
    Duration rest = Duration.ZERO;
    for (int i = task; i < tasks.size(); i++) {
      FencingDeviceDefinition device = tasks.get(i).device();
      int calls = tasks.get(i).action() == action ? 1 : 2;
      rest = rest.plus(timeout(device).plus(GRACE).multipliedBy(calls));
      rest = i == task ? rest : rest.plus(device.delay(victim.node(), spread));
    }
    return switchedOff.keySet().stream()
        .map(device -> timeout(device).plus(GRACE))
        .reduce(rest, Duration::plus);
  }

  private boolean isPausing() {
    return tasks.isEmpty() && rounds > 0;
  }

  /** Returns what failed and has not been written down. */
  List<Attempt> unwritten(FencingDocument known) {
    unwritten.removeIf(known.attempts()::contains);
    return List.copyOf(unwritten);
  }

  /** Lets a call run out that nobody has answered. */
  void expire(long nowNanos, Instant wall) {
    FencingCall open = call;
    if (open != null && nowNanos - callUntilNanos >= 0) {
      answered(open, FencingResult.unknown("there was no answer in time"), nowNanos, wall);
    }
  }

  /** Takes an answer; one to a call that is over already says nothing. */
  void answered(FencingCall answered, FencingResult result, long nowNanos, Instant wall) {
    if (!answered.equals(call)) {
      return;
    }
    call = null;
    if (!result.isSuccess()) {
      events.add(
          new ClusterEvent.FencingAttemptFailed(
              victim.node(), answered.device(), word(answered.action()), describe(result)));
      boolean lastChance =
          answered.action() == FencingAction.ON
              || (released && answered.action() == FencingAction.REBOOT);
      if (lastChance) {
        String text =
            "the device %s has not finished the reboot of %s, so its host may be off: check its power";
        events.add(
            new ClusterEvent.Warned(
                by, text.formatted(answered.device(), victim.node()), Warning.Kind.FENCING));
      }
    }
    if (!answered.action().isolates()) {
      // The pause is the time in which a repaired host can join.
      dueAtNanos = nowNanos + (rounds == 0 ? 0 : pause().toNanos());
    } else if (result.isSuccess()) {
      nextTask(nowNanos);
      if (task == tasks.size()) {
        confirm(wall);
      }
    } else {
      failed.add(attempt(answered.device(), answered.action(), result, wall));
      if (!released) {
        retry(tasks.get(task).device(), nowNanos, wall);
      }
    }
    if (released || confirmation != null) {
      endRound();
    }
  }

  /**
   * Returns the device that is to cut the power now, or null if there is none, because something
   * else has to happen or time has to pass.
   */
  @Nullable FencingDeviceDefinition next(long nowNanos, Instant wall) {
    if (call != null
        || released
        || confirmation != null
        || mustSwitchOn()
        || nowNanos - dueAtNanos < 0) {
      return null;
    }
    Long until = deviceUntilNanos;
    if (tasks.isEmpty()) {
      levels = setup.levels(victim.node());
      enter(0, nowNanos, wall);
    } else if (until != null && nowNanos - until >= 0) {
      fail(nowNanos, wall); // It was busy for too long to be asked again.
    }
    return tasks.isEmpty() || nowNanos - dueAtNanos < 0 ? null : tasks.get(task).device();
  }

  /** Returns the call of the next device, and starts its timeout. */
  FencingCall begin(long id, long nowNanos) {
    FencingLevel.Task current = tasks.get(task);
    Long until = deviceUntilNanos;
    if (until == null) {
      until = nowNanos + timeout(current.device()).toNanos();
      deviceUntilNanos = until;
    }
    List<String> ids = levels.get(level).ids();
    if (current.action() != action) {
      switchedOff.put(current.device(), ids);
    }
    attempt++;
    return open(id, current, ids, Duration.ofNanos(until - nowNanos), nowNanos);
  }

  /** Returns the device that is to switch on now, or null. */
  @Nullable FencingDeviceDefinition nextToSwitchOn() {
    return mustSwitchOn() ? switchedOff.keySet().iterator().next() : null;
  }

  /** Returns the call that switches a device on again, and starts its timeout. */
  FencingCall switchOn(long id, FencingDeviceDefinition device, long nowNanos) {
    List<String> ids = Objects.requireNonNull(switchedOff.remove(device));
    return open(
        id, new FencingLevel.Task(device, FencingAction.ON), ids, timeout(device), nowNanos);
  }

  private FencingCall open(
      long id, FencingLevel.Task what, List<String> ids, Duration timeout, long nowNanos) {
    FencingCall begun =
        new FencingCall(
            id,
            what.device().id(),
            what.action(),
            victim.node(),
            victim.incarnation(),
            what.device().port(victim.node()),
            timeout,
            ids);
    call = begun;
    callUntilNanos = nowNanos + timeout.plus(GRACE).toNanos();
    return begun;
  }

  /** Returns when something is due though nothing is heard; MAX_VALUE: never. */
  long wakeAtNanos(long nowNanos) {
    if (call != null) {
      return callUntilNanos;
    }
    Long until = deviceUntilNanos;
    if (released || confirmation != null || mustSwitchOn()) {
      return Long.MAX_VALUE;
    } else if (nowNanos - dueAtNanos < 0) {
      return dueAtNanos;
    }
    return until == null ? Long.MAX_VALUE : until;
  }

  /** Begins a level, or the next one that can be used; ends the round if there is none. */
  private void enter(int first, long nowNanos, Instant wall) {
    for (level = first; level < levels.size(); level++) {
      FencingLevel candidate = levels.get(level);
      String problem = candidate.problem();
      if (problem == null) {
        tasks = candidate.tasks(action);
        task = -1;
        nextTask(nowNanos);
        return;
      }
      String devices = String.join(",", candidate.ids());
      unwritten.add(attempt(devices, action, FencingResult.failed(problem), wall));
    }
    failRound(nowNanos);
  }

  private void nextTask(long nowNanos) {
    task++;
    attempt = 0;
    deviceUntilNanos = null;
    dueAtNanos = nowNanos;
    if (task < tasks.size()) {
      Duration delay = tasks.get(task).device().delay(victim.node(), spread).plus(extraDelay);
      dueAtNanos = nowNanos + delay.toNanos();
      extraDelay = Duration.ZERO;
    }
  }

  /** Asks the same device again if there is time, as Pacemaker: three tenths of it at least. */
  private void retry(FencingDeviceDefinition device, long nowNanos, Instant wall) {
    Long until = deviceUntilNanos;
    long left = until == null ? 0 : until - nowNanos;
    boolean worthwhile =
        left > BETWEEN_ATTEMPTS.toNanos() && left >= timeout(device).toNanos() / 10 * 3;
    if (attempt < device.attempts() && worthwhile) {
      dueAtNanos = nowNanos + BETWEEN_ATTEMPTS.toNanos();
      return;
    }
    fail(nowNanos, wall);
  }

  private void fail(long nowNanos, Instant wall) {
    unwritten.addAll(failed);
    failed.clear();
    enter(level + 1, nowNanos, wall);
  }

  private void failRound(long nowNanos) {
    endRound();
    rounds++;
    Duration pause = pause();
    dueAtNanos = nowNanos + pause.toNanos();
    String what =
        levels.isEmpty()
            ? "no fencing device can fence it"
            : "every device has failed, " + rounds + (rounds == 1 ? " time" : " times");
    events.add(new ClusterEvent.FencingFailed(victim.node(), what, pause));
  }

  private Duration pause() {
    if (rounds >= setup.options().maxAttempts()) {
      return RARELY;
    }
    Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(rounds - 1, 10));
    return pause.compareTo(MAX_PAUSE) < 0 ? pause : MAX_PAUSE;
  }

  private void confirm(Instant wall) {
    FencingLevel used = levels.get(level);
    String how =
        (used.ids().size() == 1 ? "the device " : "the devices ")
            + String.join(" and ", used.ids());
    confirmation = new Confirmation(victim.incarnation(), Means.DEVICE, by, wall, how);
  }

  private Duration timeout(FencingDeviceDefinition device) {
    return device.timeout().isZero() ? setup.options().timeout() : device.timeout();
  }

  private Attempt attempt(String device, FencingAction asked, FencingResult result, Instant wall) {
    return new Attempt(
        victim.incarnation(),
        device,
        level + 1,
        asked,
        result.outcome(),
        result.detail(),
        by,
        wall);
  }

  private static String describe(FencingResult result) {
    String detail = result.detail().isEmpty() ? "it did not say why" : result.detail();
    return (result.outcome() == FencingResult.Outcome.UNKNOWN ? "unknown: " : "") + detail;
  }

  private static String word(FencingAction action) {
    return action.name().toLowerCase(Locale.ROOT);
  }
}
