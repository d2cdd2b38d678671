package io.pacekeeper.simulator.cluster;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.runtime.fencing.Fencer;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.testkit.time.ProcessTimeline;
import io.pacekeeper.testkit.time.SkewedClock;
import io.pacekeeper.testkit.time.Timeline;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Simulated fencing devices, which take time and behave as {@link DeviceBehaviour} says. Like the
 * production runtime, this class checks the caller's lease before each call except {@code on}.
 *
 * <p>Once a call has begun, the device switches the power even if the calling node is paused or
 * gone. It never does so after the call's timeout.
 *
 * <p>The second half of a reboot is an exception: the host is switched on again only if the calling
 * node is still waiting for the result. The host also stays off if the device does not support
 * reboots.
 */
final class SimulatedFencer implements Fencer {
  private static final long MICRO = 1_000;

  private final String process;
  private final ProcessTimeline timeline;
  private final SkewedClock clock;
  private final Timeline world;
  private final BooleanSupplier mayBegin;
  private final DeviceBehaviour behaviour;
  private final SimulatedPower power;
  private final Consumer<? super Happening> history;
  private final Map<FencingCall, Consumer<? super Input>> open = new HashMap<>();

  /** What the devices of all processes have in common. */
  record Devices(
      Timeline world,
      DeviceBehaviour behaviour,
      SimulatedPower power,
      Consumer<? super Happening> history) {}

  /**
   * Makes the fencer of a process.
   *
   * @param timeline the time of the process
   * @param clock its clock, by which a call times out
   * @param mayBegin whether the lease of the process allows that something begins now
   */
  SimulatedFencer(
      String process,
      ProcessTimeline timeline,
      SkewedClock clock,
      BooleanSupplier mayBegin,
      Devices devices) {
    this.process = process;
    this.timeline = timeline;
    this.clock = clock;
    this.mayBegin = mayBegin;
    this.world = devices.world();
    this.behaviour = devices.behaviour();
    this.power = devices.power();
    this.history = devices.history();
  }

  @Override
  public void fence(FencingCall call, Consumer<? super Input> mailbox) {
    if (open.put(call, mailbox) != null) {
      throw new IllegalStateException(call + " was begun before");
    }
    long deadline = clock.driverNanosAt(clock.now().nanos() + call.timeout().toNanos());
    timeline.after(MICRO, () -> begin(call, deadline));
    timeline.after(
        deadline - world.nanos(), () -> answer(call, FencingResult.unknown("it timed out")));
  }

  private void begin(FencingCall call, long deadline) {
    if (call.action() != FencingAction.ON && !mayBegin.getAsBoolean()) {
      answer(call, FencingResult.failed("the lease does not allow it any more"));
      return;
    }
    if (call.action() == FencingAction.ON && !behaviour.actions(call.device()).on()) {
      throw new IllegalStateException(call + " asks a device without on");
    }
    DeviceBehaviour.Outcome outcome = behaviour.draw();
    long nanos = behaviour.nanos();
    long left = Math.max(0, deadline - world.nanos());
    history.accept(new Happening.DeviceCalled(process, call, outcome.name()));
    if (outcome == DeviceBehaviour.Outcome.SUCCEED && call.action().isolates()) {
      long offAfter = behaviour.offAfter(nanos);
      if (offAfter < left) {
        world.after(offAfter, () -> power.switchOff(call));
      }
    } else if (outcome == DeviceBehaviour.Outcome.LIE && call.action().isolates()) {
      history.accept(new Happening.DeviceLies(call.device(), call.incarnation()));
    }
    if (outcome == DeviceBehaviour.Outcome.HANG || nanos >= left) {
      world.after(left, () -> history.accept(new Happening.DeviceFinished(process, call, false)));
    } else {
      world.after(nanos, () -> finish(call, outcome));
    }
  }

  private void finish(FencingCall call, DeviceBehaviour.Outcome outcome) {
    boolean works = outcome == DeviceBehaviour.Outcome.SUCCEED;
    boolean fails = outcome == DeviceBehaviour.Outcome.FAIL;
    if (works && call.action() == FencingAction.ON) {
      power.switchOn(call.node(), call.device());
    }
    history.accept(new Happening.DeviceFinished(process, call, !fails));
    timeline.after(
        0,
        () -> {
          boolean cycles =
              call.action() == FencingAction.REBOOT && behaviour.actions(call.device()).reboot();
          if (works && cycles && open.containsKey(call)) {
            power.switchOn(call.node(), call.device());
          }
          answer(call, fails ? FencingResult.failed("it broke") : FencingResult.succeeded());
        });
  }

  private void answer(FencingCall call, FencingResult result) {
    Consumer<? super Input> mailbox = open.remove(call);
    if (mailbox != null) {
      mailbox.accept(new Input.Fenced(call, result, behaviour.areAgents()));
    }
  }
}
