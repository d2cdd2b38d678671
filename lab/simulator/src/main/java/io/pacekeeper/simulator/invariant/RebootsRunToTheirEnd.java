package io.pacekeeper.simulator.invariant;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.testkit.store.DocumentChange;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Checks that a node which has switched a power supply off for a reboot also asks the device to
 * switch it on again. If that node's process ends or hangs first, the status must warn that the
 * host may be off.
 *
 * <p>The host may stay off if the device fails, times out, or cannot switch on.
 */
public final class RebootsRunToTheirEnd implements Invariant {
  private record Supply(String node, String device) {}

  /** The reboot of one supply, from its first call on. */
  private static final class Reboot {
    final String caller;
    final long sinceNanos;
    boolean off;
    boolean warned;

    Reboot(String caller, long sinceNanos) {
      this.caller = caller;
      this.sinceNanos = sinceNanos;
    }
  }

  private final FencingDeadline deadline;
  private final Supplier<ClusterStatus> status;
  private final Predicate<String> switchesOn;
  private final Map<Supply, Reboot> reboots = new LinkedHashMap<>();
  private final Map<String, FencingAction> requested = new HashMap<>();
  private final Set<String> paused = new HashSet<>();

  /**
   * Creates the check.
   *
   * @param timeouts how long the end of a session and the calls of a level may take together
   * @param status what a tool would show that has just connected
   * @param switchesOn whether a device supports the action {@code on}
   */
  public RebootsRunToTheirEnd(
      Duration timeouts, Supplier<ClusterStatus> status, Predicate<String> switchesOn) {
    this.switchesOn = switchesOn;
    this.deadline = new FencingDeadline(timeouts);
    this.status = status;
  }

  /** Returns whether a supply is off, and a call or a warning is yet to come. */
  public boolean isPending(World world) {
    return reboots.values().stream().anyMatch(reboot -> isOpen(reboot, world));
  }

  @Override
  public void check(Happening happening, World world) {
    deadline.observe(happening, world);
    if (happening instanceof Happening.DeviceCalled called) {
      called(called.process(), called.call(), world);
    } else if (happening instanceof Happening.DeviceFinished finished) {
      finished(finished, world);
    } else if (happening instanceof Happening.PowerSwitched switched) {
      switched(new Supply(switched.node(), switched.device()), switched.on());
    } else if (happening instanceof Happening.ProcessPaused pause) {
      paused.add(pause.process());
    } else if (happening instanceof Happening.ProcessResumed resumed) {
      paused.remove(resumed.process());
    } else if (happening instanceof Happening.Told told
        && told.event() instanceof ClusterEvent.Warned warned) {
      warned(warned.warning());
    } else if (happening instanceof Happening.Written written) {
      written.changes().forEach(this::noteRequest);
    }
    Renewal renewal = Renewal.of(happening, world);
    if (renewal != null && isPending(world)) {
      requireInTime(renewal.node(), world);
    }
  }

  private void noteRequest(DocumentChange change) {
    if (change.after() != null
        && change.after().document() instanceof FencingDocument fencing
        && fencing.request() != null) {
      requested.put(change.key().node(), fencing.request().action());
    }
  }

  private void called(String process, FencingCall call, World world) {
    if (call.action().isolates()
        && requested.get(call.node()) == FencingAction.REBOOT
        && switchesOn.test(call.device())) {
      Reboot reboot = new Reboot(process, world.nanos());
      Reboot former = reboots.put(new Supply(call.node(), call.device()), reboot);
      if (former != null && former.off) {
        reboot.off = true;
        reboot.warned = former.warned;
      }
    }
  }

  /** A caller has done its part if it has waited for a device that does not switch on. */
  private void finished(Happening.DeviceFinished finished, World world) {
    FencingCall call = finished.call();
    boolean last =
        call.action() == FencingAction.ON
            || (call.action() == FencingAction.REBOOT
                && (!finished.succeeded() || world.wasLiedAbout(call.incarnation())));
    if (last && runs(finished.process(), world)) {
      reboots.remove(new Supply(call.node(), call.device()));
    }
  }

  private void switched(Supply supply, boolean on) {
    Reboot reboot = reboots.get(supply);
    if (reboot != null) {
      reboot.off = !on;
    }
  }

  private void warned(String warning) {
    if (warning.contains("may be off")) {
      reboots.forEach((supply, reboot) -> reboot.warned |= warning.contains(supply.node()));
    }
  }

  private boolean runs(String process, World world) {
    return !world.isGone(process) && !paused.contains(process);
  }

  private boolean isOpen(Reboot reboot, World world) {
    return reboot.off && (!reboot.warned || runs(reboot.caller, world));
  }

  private void requireInTime(String renewing, World world) {
    // That host runs on its other supply, so nobody has to say that it may be off.
    reboots
        .entrySet()
        .removeIf(one ->
            one.getKey().node().equals(renewing)
                && one.getValue().off
                && world.isGone(one.getValue().caller));
    if (reboots.values().stream().anyMatch(one -> isOpen(one, world) && !runs(one.caller, world))) {
      status.get().warnings().forEach(this::warned);
    }
    reboots.forEach((supply, reboot) -> {
      if (isOpen(reboot, world) && deadline.hasPassed(reboot.sinceNanos, Duration.ZERO)) {
        throw new InvariantViolation(
            RebootsRunToTheirEnd.class,
            "%s had %s switch %s off, and %s"
                .formatted(
                    reboot.caller,
                    supply.device(),
                    supply.node(),
                    runs(reboot.caller, world)
                        ? "does not switch it on"
                        : "no warning says that it may be off"));
      }
    });
  }
}
