package io.pacekeeper.core.fencing;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingResult.Outcome;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.document.Backoff;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Attempt;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.PendingDeviceCall;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A state machine for fencing one node with devices. The caller passes in the time and the devices'
 * results, and asks which device to call next.
 *
 * <p>The devices are grouped in levels, and the node is fenced when all devices of one level have
 * succeeded. For example, with the levels "ipmi" and "pdu-a, pdu-b", ipmi is called first. If all
 * attempts at ipmi fail or have an unknown result, the two power strips are called. If a power
 * strip fails too, one round is over, and the next round begins with ipmi after a pause. This class
 * sets no limit on the rounds. After {@link #release}, no new call cuts the power.
 *
 * <p>A reboot is normally a single call, so that the host comes back on even if the calling node
 * dies. It is split into "off" and "on" in these cases:
 *
 * <ul>
 *   <li>The level has several devices, which must all be off at the same time.
 *   <li>The device implements {@code on}, but not {@code reboot}.
 *   <li>A fence agent's reboot has timed out. An agent returns only when the host has started, so a
 *       slow host could otherwise be rebooted without end.
 * </ul>
 *
 * <p>In a split reboot, each device that was asked for "off" is later asked for "on" if it supports
 * that, even if the round has failed. All attempts at "on" share one timeout, so that the fencing
 * takes no longer than was announced in the {@link PendingDeviceCall}.
 */
final class VictimFencing {
  /**
   * The pause before the devices are tried again, after all ways to fence the node have failed
   * once. The pause doubles each time that they all fail again.
   */
  private static final Backoff PAUSE = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

  /**
   * The pause before the devices are tried again, once all ways to fence the node have failed
   * {@code stonith-max-attempts} times.
   */
  static final Duration EXHAUSTED_PAUSE = Duration.ofMinutes(5);

  /**
   * How long after a call's timeout the answer is still awaited. Then the call's result counts as
   * unknown.
   */
  static final Duration ANSWER_MARGIN = Duration.ofSeconds(1);

  private final FencingRequests.Victim victim;
  private final FencingAction action;
  private final String by;
  private final double spread;
  private final Map<String, DeviceActions> actions;
  private final CutSupplies cut = new CutSupplies();
  private final List<ClusterEvent> events = new ArrayList<>();

  private FencingSetup setup;
  private Duration extraDelay;
  private List<FencingLevel> levels = List.of();
  private int level;
  private List<FencingLevel.Task> tasks = List.of();
  private int task;
  private int rounds;

  /** The end of the current delay or pause. No call that cuts power begins earlier. */
  private long dueAtNanos;

  /** The attempts to cut the power with the current device. */
  private DeviceAttempts attempts = new DeviceAttempts();

  /** The attempts to restore the power with the first device of {@link #switchedOff}. */
  private DeviceAttempts attemptsToSwitchOn = new DeviceAttempts();

  /** When a failed call to restore the power is repeated, or null. */
  private @Nullable Long switchOnAtNanos;

  /** The ids of the devices whose next reboot is off and on. */
  private final Set<String> split = new HashSet<>();

  private @Nullable FencingCall call;
  private long callUntilNanos;
  private Instant answeredAt = Instant.EPOCH;
  private @Nullable Confirmation confirmation;
  private boolean released;

  /**
   * The devices that have been asked to cut the power for a reboot, and must still be asked to
   * restore it. Each value lists the ids of all devices that cut the power together, such as both
   * power strips of a host.
   */
  private final Map<FencingDeviceDefinition, List<String>> switchedOff = new LinkedHashMap<>();

  /**
   * The devices that this round has asked to switch off for a reboot, but that cannot switch the
   * host on again.
   */
  private final Set<FencingDeviceDefinition> withoutOn = new LinkedHashSet<>();

  /**
   * The failed device calls that are not yet in the node's stored fencing history. While a group of
   * devices is being tried, its failed calls stay in {@link #failed}. They move here afterwards.
   */
  private final List<Attempt> unwritten = new ArrayList<>();

  /**
   * The failed device calls in the current level. A level is a group of devices that must all
   * succeed to fence the node.
   */
  private final List<Attempt> failed = new ArrayList<>();

  /**
   * Creates a fencing that may begin at once.
   *
   * @param action {@code OFF} or {@code REBOOT}
   * @param by the node that calls the devices
   * @param spread a number from 0 to below 1 that selects each device's delay between its base and
   *     its maximum
   * @param actions the optional actions of the devices that this node's application registers, by
   *     device id
   */
  VictimFencing(
      FencingRequests.Victim victim,
      FencingAction action,
      String by,
      double spread,
      FencingSetup setup,
      Map<String, DeviceActions> actions,
      long nowNanos) {
    this.victim = victim;
    this.action = action;
    this.by = by;
    this.spread = spread;
    this.setup = setup;
    this.actions = actions;
    this.extraDelay = victim.delay();
    this.dueAtNanos = nowNanos;
    split.addAll(Maps.filterValues(actions, DeviceActions::needsSplit).keySet());
    for (Attempt former : victim.document().attempts()) {
      if (former.incarnation().equals(victim.incarnation())) {
        cut.add(former, setup.levels(victim.node()));
        if (former.splitsReboot()) {
          split.add(former.device());
        }
      }
    }
  }

  /**
   * Returns whether this fencing is still up to date. It is outdated if the node has joined the
   * cluster again, or if the stored request now asks for another action, such as "off" instead of
   * "reboot".
   *
   * @param incarnation the id that the node got at its latest join
   * @param open the stored request to fence the node, or null; ignored if it is for another
   *     incarnation
   */
  boolean matches(String incarnation, FencingDocument.@Nullable Request open) {
    return victim.incarnation().equals(incarnation)
        && (open == null || !open.incarnation().equals(incarnation) || open.action() == action);
  }

  /** Returns and clears the events that have accumulated since the last call of this method. */
  List<ClusterEvent> takeEvents() {
    List<ClusterEvent> taken = List.copyOf(events);
    events.clear();
    return taken;
  }

  /**
   * Applies a new configuration of devices. If the configuration has changed while this fencing
   * pauses because all devices have failed, the pause ends at once.
   */
  void use(FencingSetup newest, long nowNanos) {
    if (!newest.equals(setup)) {
      setup = newest;
      if (isPausing()) {
        dueAtNanos = nowNanos;
      }
    }
  }

  /** Returns the call of a fencing device that is under way, or null. */
  @Nullable FencingCall call() {
    return call;
  }

  /**
   * Returns the confirmation of the node's death, or null until enough devices have succeeded to
   * cut its power.
   */
  @Nullable Confirmation confirmation() {
    return confirmation;
  }

  /**
   * Returns whether a pass through the node's devices is in progress: a device is being called, or
   * is next to be called.
   */
  boolean isInRound() {
    return !tasks.isEmpty();
  }

  /**
   * Returns whether this fencing takes up one of a device's concurrent calls. It keeps the device
   * between two attempts to restore the power, because a call for another node could use up their
   * shared timeout.
   */
  boolean occupies(String device) {
    return call != null
        ? call.device().equals(device)
        : switchOnAtNanos != null && firstSwitchedOff().id().equals(device);
  }

  /** Returns whether a delay or a pause has to pass before the next call. */
  boolean isWaiting(long nowNanos) {
    return call == null && confirmation == null && !mustSwitchOn() && nowNanos - dueAtNanos < 0;
  }

  /** Returns whether a device call is under way, or a reboot has yet to power the host on again. */
  boolean isSwitching() {
    return call != null || !switchedOff.isEmpty();
  }

  /**
   * Returns whether the next device call powers the host on again, to finish a reboot. This node
   * makes that call even if it has lost its lease or its connection to the store.
   */
  boolean mustSwitchOn() {
    return call == null && !switchedOff.isEmpty() && tasks.isEmpty();
  }

  /**
   * Returns whether this fencing has been called off, has no device call under way, and has no
   * device left that must power the host on again.
   */
  boolean isFinished() {
    return released && !isSwitching();
  }

  /**
   * Returns whether all ways to fence the node have failed {@code stonith-max-attempts} times, and
   * no device is still powering the host off or on.
   */
  boolean isExhausted() {
    return rounds >= setup.options().maxAttempts() && confirmation == null && !isSwitching();
  }

  /**
   * Calls this fencing off, because the node need not be fenced any more, or this node may not
   * fence now. A device call under way runs on.
   */
  void release() {
    released = true;
    if (call == null) {
      endRound();
    }
  }

  /** Undoes {@link #release}, so that devices may be called again to fence the node. */
  void resume() {
    released = false;
  }

  private void endRound() {
    unwritten.addAll(failed);
    failed.clear();
    noteWhatStaysOff();
    tasks = List.of();
    attempts = new DeviceAttempts();
  }

  /**
   * Returns the longest time that the remaining device calls of the current level can take,
   * including those that power the host on again. A level is a group of devices that must all
   * succeed. The fenced node is kept from rejoining for at least this time, so that no late power
   * cut hits its services.
   */
  Duration maxRemainingTime() {
    Duration rest = Duration.ZERO;
    for (int i = task; i < tasks.size(); i++) {
      FencingDeviceDefinition device = tasks.get(i).device();
      int calls = tasks.get(i).action() != action && actions(device).on() ? 2 : 1;
      rest = rest.plus(timeout(device).plus(ANSWER_MARGIN).multipliedBy(calls));
      rest = i == task ? rest : rest.plus(device.delay(victim.node(), spread));
    }
    return switchedOff.keySet().stream()
        .map(device -> timeout(device).plus(ANSWER_MARGIN))
        .reduce(rest, Duration::plus);
  }

  private boolean isPausing() {
    return tasks.isEmpty() && rounds > 0;
  }

  /**
   * Returns the failed device calls that still have to be added to the node's stored fencing
   * history, {@code known}. Leaves out the calls of the group of devices that is still being tried.
   */
  List<Attempt> unwritten(FencingDocument known) {
    unwritten.removeIf(known.attempts()::contains);
    return List.copyOf(unwritten);
  }

  /**
   * Gives up on the device call under way if its deadline has passed. Its result is then unknown.
   */
  void expire(long nowNanos, Instant wall) {
    FencingCall open = call;
    if (open != null && nowNanos - callUntilNanos >= 0) {
      answered(open, FencingResult.unknown("there was no answer in time"), false, nowNanos, wall);
    } else if (mustSwitchOn() && attemptsToSwitchOn.isOver(nowNanos)) {
      String late = "its timeout ended before the next attempt could begin";
      endSwitchOn(Outcome.FAILED, late, nowNanos, wall);
    }
  }

  /**
   * Records a device's answer, and moves on: to the next device after a success, and to a retry or
   * a fallback device after a failure. Ignores an answer to any call but the one under way.
   *
   * @param splitsReboot whether off and on may replace a reboot of this device that has timed out
   */
  void answered(
      FencingCall answered,
      FencingResult result,
      boolean splitsReboot,
      long nowNanos,
      Instant wall) {
    if (!answered.equals(call)) {
      return;
    }
    call = null;
    answeredAt = wall;
    boolean cuts = answered.action().isolates();
    FencingDeviceDefinition device = cuts ? tasks.get(task).device() : firstSwitchedOff();
    cut.answered(answered, actions(device), result.outcome());
    boolean timedOut =
        result.outcome() == Outcome.UNKNOWN
            && (cuts ? attempts : attemptsToSwitchOn).isNearlyOver(nowNanos);
    String detail = timedOut ? followed(result.detail(), advice(device)) : result.detail();
    if (!result.isSuccess()) {
      events.add(
          new ClusterEvent.FencingAttemptFailed(
              victim.node(),
              device.id(),
              lowerCaseName(answered.action()),
              describe(result.outcome(), detail)));
    }
    if (!cuts) {
      if (!result.isSuccess() && attemptsToSwitchOn.allowsAnother(device.attempts(), nowNanos)) {
        switchOnAtNanos = nowNanos + DeviceAttempts.RETRY_DELAY.toNanos();
      } else {
        endSwitchOn(result.outcome(), detail, nowNanos, wall);
      }
    } else if (result.isSuccess()) {
      nextTask(nowNanos);
      if (task == tasks.size()) {
        confirm(wall);
      }
    } else {
      boolean reboots = answered.action() == FencingAction.REBOOT;
      if (reboots && timedOut && splitsReboot) {
        split.add(device.id());
      }
      failed.add(attempt(device.id(), answered.action(), result.outcome(), detail, wall));
      if (!released) {
        retry(device, nowNanos, wall);
      } else if (reboots) {
        warnOfUnfinishedReboot(device);
      }
    }
    if (released || confirmation != null) {
      endRound();
    }
  }

  /** Names the setting that gives a device more time. */
  private String advice(FencingDeviceDefinition device) {
    String setting =
        device.timeout().isZero()
            ? "the cluster property stonith-timeout"
            : device.agent() == null
                ? "the timeout(...) of its FencingDeviceDefinition"
                : "its pcmk_reboot_timeout";
    return "if the device needs longer than %s, raise %s"
        .formatted(Durations.format(timeout(device)), setting);
  }

  private static String followed(String detail, String more) {
    return detail.isEmpty() ? more : detail + "; " + more;
  }

  /** Ends the attempts of one device to restore the power. */
  private void endSwitchOn(Outcome outcome, String detail, long nowNanos, Instant wall) {
    FencingDeviceDefinition device = firstSwitchedOff();
    switchedOff.remove(device);
    attemptsToSwitchOn = new DeviceAttempts();
    switchOnAtNanos = null;
    if (outcome != Outcome.SUCCEEDED) {
      unwritten.add(
          attempt(
              device.id(),
              FencingAction.ON,
              outcome,
              followed(detail, "the host may be off"),
              wall));
      warnOfUnfinishedReboot(device);
    }
    // The pause before the next round counts from now, so that the host has time to boot and join.
    dueAtNanos = nowNanos + (rounds == 0 ? 0 : pause().toNanos());
  }

  /**
   * Warns that the host may stay off, if a round has ended without confirming the node's death. The
   * warning names each device that may have cut the power and has no "on" action. A failed "on"
   * attempt is also recorded for that device, because the status looks for such attempts.
   */
  private void noteWhatStaysOff() {
    for (FencingDeviceDefinition device : withoutOn) {
      if (confirmation == null && cut.contains(device.id())) {
        String detail = "this device cannot switch a host on; the host may be off";
        unwritten.add(attempt(device.id(), FencingAction.ON, Outcome.FAILED, detail, answeredAt));
        warnOfUnfinishedReboot(device);
      }
    }
    withoutOn.clear();
  }

  private void warnOfUnfinishedReboot(FencingDeviceDefinition device) {
    events.add(
        new ClusterEvent.Warned(
            by,
            PendingDeviceCall.unfinished(device.id(), victim.node()).text(),
            Warning.Kind.FENCING));
  }

  private FencingDeviceDefinition firstSwitchedOff() {
    return switchedOff.keySet().iterator().next();
  }

  /**
   * Returns the device to call now to cut the node's power. If all devices have failed and the
   * pause after that is over, starts again with the first device. Returns null in these cases:
   *
   * <ul>
   *   <li>a device call is under way;
   *   <li>a delay or a pause has not ended;
   *   <li>a reboot must first power the host on again;
   *   <li>the node's death is confirmed, or this fencing was called off.
   * </ul>
   */
  @Nullable FencingDeviceDefinition next(long nowNanos, Instant wall) {
    if (call != null
        || released
        || confirmation != null
        || mustSwitchOn()
        || nowNanos - dueAtNanos < 0) {
      return null;
    }
    if (tasks.isEmpty()) {
      levels = setup.levels(victim.node());
      enterLevel(0, nowNanos, wall);
    } else if (attempts.isOver(nowNanos)) {
      // The time for all attempts at this device ran out before the next attempt could begin. Count
      // the device as failed, and go on to the fallback devices, if there are any.
      failLevel(nowNanos, wall);
    }
    return tasks.isEmpty() || nowNanos - dueAtNanos < 0 ? null : tasks.get(task).device();
  }

  /**
   * Begins an attempt at the device that {@link #next} has returned, and returns the call to make.
   * All attempts at one device share one timeout, which starts with the first attempt.
   */
  FencingCall begin(long id, long nowNanos) {
    FencingLevel.Task current = tasks.get(task);
    List<String> ids = levels.get(level).ids();
    if (current.action() != action) {
      if (actions(current.device()).on()) {
        switchedOff.put(current.device(), ids);
      } else {
        withoutOn.add(current.device());
      }
    }
    return newCall(id, current, ids, attempts.begin(timeout(current.device()), nowNanos), nowNanos);
  }

  /** Returns the device that has to power the host on now to finish a reboot, or null. */
  @Nullable FencingDeviceDefinition nextToSwitchOn(long nowNanos) {
    boolean pauses = switchOnAtNanos != null && nowNanos - switchOnAtNanos < 0;
    return mustSwitchOn() && !pauses ? firstSwitchedOff() : null;
  }

  /** Returns the call that has a device power the host on again, and starts the call's timeout. */
  FencingCall switchOn(long id, FencingDeviceDefinition device, long nowNanos) {
    List<String> ids = Objects.requireNonNull(switchedOff.get(device));
    Duration time = attemptsToSwitchOn.begin(timeout(device), nowNanos);
    return newCall(id, new FencingLevel.Task(device, FencingAction.ON), ids, time, nowNanos);
  }

  private FencingCall newCall(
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
    callUntilNanos = nowNanos + timeout.plus(ANSWER_MARGIN).toNanos();
    return begun;
  }

  /** Returns when the next timeout, delay or pause of this fencing ends; MAX_VALUE for never. */
  long wakeAtNanos(long nowNanos) {
    if (call != null) {
      return callUntilNanos;
    }
    if (mustSwitchOn()) {
      return switchOnAtNanos != null && nowNanos - switchOnAtNanos < 0
          ? switchOnAtNanos
          : attemptsToSwitchOn.untilNanos();
    } else if (released || confirmation != null) {
      return Long.MAX_VALUE;
    } else if (nowNanos - dueAtNanos < 0) {
      return dueAtNanos;
    }
    return attempts.untilNanos();
  }

  /**
   * Moves on to the first usable entry of {@code levels} whose index is at least {@code first}.
   * Each level is one way to fence the node: a group of devices that must all succeed. If no level
   * is left, begins the pause after which all levels are tried again.
   */
  private void enterLevel(int first, long nowNanos, Instant wall) {
    for (level = first; level < levels.size(); level++) {
      FencingLevel candidate = levels.get(level);
      String problem = candidate.problem();
      if (problem == null) {
        tasks = candidate.tasks(action, split);
        task = -1;
        nextTask(nowNanos);
        return;
      }
      String devices = String.join(",", candidate.ids());
      unwritten.add(attempt(devices, action, Outcome.FAILED, problem, wall));
    }
    failRound(nowNanos);
  }

  private void nextTask(long nowNanos) {
    task++;
    attempts = new DeviceAttempts();
    dueAtNanos = nowNanos;
    if (task < tasks.size()) {
      Duration delay = tasks.get(task).device().delay(victim.node(), spread).plus(extraDelay);
      dueAtNanos = nowNanos + delay.toNanos();
      extraDelay = Duration.ZERO;
    }
  }

  /** Schedules another attempt at a failed device, or falls back to the next level. */
  private void retry(FencingDeviceDefinition device, long nowNanos, Instant wall) {
    if (attempts.allowsAnother(device.attempts(), nowNanos)) {
      dueAtNanos = nowNanos + DeviceAttempts.RETRY_DELAY.toNanos();
      return;
    }
    failLevel(nowNanos, wall);
  }

  private void failLevel(long nowNanos, Instant wall) {
    unwritten.addAll(failed);
    failed.clear();
    enterLevel(level + 1, nowNanos, wall);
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
      return EXHAUSTED_PAUSE;
    }
    return PAUSE.after(rounds - 1);
  }

  private void confirm(Instant wall) {
    FencingLevel used = levels.get(level);
    String how =
        (used.ids().size() == 1 ? "the device " : "the devices ")
            + String.join(" and ", used.ids());
    Set<String> toSwitchOn =
        switchedOff.keySet().stream().map(FencingDeviceDefinition::id).collect(Collectors.toSet());
    confirmation =
        new Confirmation(
            victim.incarnation(), Means.DEVICE, by, wall, how, cut.after(used, toSwitchOn));
  }

  private DeviceActions actions(FencingDeviceDefinition device) {
    return actions.getOrDefault(device.id(), DeviceActions.ALL);
  }

  private Duration timeout(FencingDeviceDefinition device) {
    return device.timeout().isZero() ? setup.options().timeout() : device.timeout();
  }

  private Attempt attempt(
      String device, FencingAction asked, Outcome outcome, String detail, Instant wall) {
    return new Attempt(
        victim.incarnation(),
        device,
        level + 1,
        asked,
        outcome,
        detail,
        by,
        wall,
        asked == FencingAction.REBOOT && split.contains(device));
  }

  private static String describe(Outcome outcome, String detail) {
    return (outcome == Outcome.UNKNOWN ? "unknown: " : "")
        + (detail.isEmpty() ? "it did not say why" : detail);
  }

  private static String lowerCaseName(FencingAction action) {
    return action.name().toLowerCase(Locale.ROOT);
  }
}
