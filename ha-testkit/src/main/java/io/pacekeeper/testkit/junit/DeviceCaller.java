package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.runtime.fencing.Fencer;
import io.pacekeeper.runtime.fencing.ThreadedFencer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Calls the fencing devices of an application, on the threads of its services. */
final class DeviceCaller implements Fencer {
  private final Map<String, FencingDevice> devices;
  private final Executor threads;
  private final World world;
  private final TestMembership.Surroundings surroundings;

  /** The calls without an answer, each with whether its device splits a slow reboot. */
  private final Map<FencingCall, Boolean> open = new ConcurrentHashMap<>();

  DeviceCaller(
      Map<String, FencingDevice> devices,
      Executor threads,
      World world,
      TestMembership.Surroundings surroundings) {
    this.surroundings = surroundings;
    this.devices = devices;
    this.threads = threads;
    this.world = world;
  }

  @Override
  public void fence(FencingCall call, Consumer<? super Input> mailbox) {
    open.put(call, false);
    world
        .timeline()
        .after(
            call.timeout().toNanos(),
            () -> answer(call, FencingResult.unknown("it timed out"), mailbox));
    threads.execute(() -> returned(call, perform(call), mailbox));
  }

  private void returned(FencingCall call, FencingResult result, Consumer<? super Input> mailbox) {
    if (result.isSuccess() && call.action().isolates() && surroundings.switchesOff()) {
      world.soon(() -> {
        surroundings.switchOff(call.node(), call.device());
        answer(call, result, mailbox);
      });
    } else {
      answer(call, result, mailbox);
    }
  }

  private FencingResult perform(FencingCall call) {
    FencingDevice device = devices.get(call.device());
    if (device == null) {
      return FencingResult.failed("this node does not have this device");
    }
    try {
      open.replace(call, device.splitsSlowReboot());
      return ThreadedFencer.ask(device, call);
    } catch (Exception e) {
      return FencingResult.failed(e.toString());
    }
  }

  private void answer(FencingCall call, FencingResult result, Consumer<? super Input> mailbox) {
    Boolean splits = open.remove(call);
    if (splits != null) {
      mailbox.accept(new Input.Fenced(call, result, splits));
    }
  }
}
