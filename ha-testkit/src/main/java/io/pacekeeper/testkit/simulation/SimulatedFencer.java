package io.pacekeeper.testkit.simulation;

import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.runtime.fencing.Fencer;
import io.pacekeeper.testkit.invariant.Happening;
import io.pacekeeper.testkit.time.ProcessTimeline;
import io.pacekeeper.testkit.time.Timeline;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Fencing devices that take their time and behave as {@link DeviceBehaviour} has it. Asks whether
 * the lease allows it before each call, as the threads of the production runtime do. What a device
 * has been asked it does although the process that asked is paused or gone.
 */
final class SimulatedFencer implements Fencer {
  private static final long MICRO = 1_000;

  private final String process;
  private final ProcessTimeline timeline;
  private final Timeline world;
  private final BooleanSupplier mayBegin;
  private final DeviceBehaviour behaviour;
  private final Consumer<FencingCall> powerOff;
  private final Consumer<? super Happening> history;
  private final Map<FencingCall, Consumer<? super Input>> open = new HashMap<>();

  /** What the devices of all processes have in common. */
  record Devices(
      Timeline world,
      DeviceBehaviour behaviour,
      Consumer<FencingCall> powerOff,
      Consumer<? super Happening> history) {}

  /**
   * Makes the fencer of a process.
   *
   * @param timeline the time of the process
   * @param mayBegin whether the lease of the process allows that something begins now
   */
  SimulatedFencer(
      String process, ProcessTimeline timeline, BooleanSupplier mayBegin, Devices devices) {
    this.process = process;
    this.timeline = timeline;
    this.mayBegin = mayBegin;
    this.world = devices.world();
    this.behaviour = devices.behaviour();
    this.powerOff = devices.powerOff();
    this.history = devices.history();
  }

  @Override
  public void fence(FencingCall call, Consumer<? super Input> mailbox) {
    if (open.put(call, mailbox) != null) {
      throw new IllegalStateException(call + " was begun before");
    }
    timeline.after(MICRO, () -> begin(call));
    timeline.after(
        call.timeout().toNanos(), () -> answer(call, FencingResult.unknown("it timed out")));
  }

  @Override
  public void interrupt(FencingCall call) {
    timeline.after(MICRO, () -> answer(call, FencingResult.unknown("it was interrupted")));
  }

  private void begin(FencingCall call) {
    if (!mayBegin.getAsBoolean()) {
      answer(call, FencingResult.failed("the lease does not allow it any more"));
      return;
    }
    DeviceBehaviour.Outcome outcome = behaviour.draw();
    long nanos = behaviour.nanos();
    history.accept(new Happening.DeviceCalled(process, call, outcome.name()));
    if (outcome == DeviceBehaviour.Outcome.SUCCEED && call.action().isolates()) {
      world.after(nanos / 2, () -> powerOff.accept(call));
    } else if (outcome == DeviceBehaviour.Outcome.LIE && call.action().isolates()) {
      history.accept(new Happening.DeviceLies(call.device(), call.incarnation()));
    }
    if (outcome != DeviceBehaviour.Outcome.HANG) {
      FencingResult result =
          outcome == DeviceBehaviour.Outcome.FAIL
              ? FencingResult.failed("it broke")
              : FencingResult.succeeded();
      timeline.after(nanos, () -> answer(call, result));
    }
  }

  private void answer(FencingCall call, FencingResult result) {
    Consumer<? super Input> mailbox = open.remove(call);
    if (mailbox != null) {
      mailbox.accept(new Input.Fenced(call, result));
    }
  }
}
