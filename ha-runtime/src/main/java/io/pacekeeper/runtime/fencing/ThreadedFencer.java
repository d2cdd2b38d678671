package io.pacekeeper.runtime.fencing;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.api.fencing.PowerState;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.runtime.external.AgentHost;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls fencing devices on their own threads. Immediately before each call it checks the node's
 * lease against the clock, so that a DC that was paused for too long does not fence other nodes.
 */
public final class ThreadedFencer implements Fencer {
  private final Map<String, FencingDevice> devices;
  private final DeviceCalls calls;
  private final DeviceMonitors monitors;
  private final BooleanSupplier mayBegin;
  private final Map<FencingCall, DeviceCalls.Call> open = new ConcurrentHashMap<>();

  private volatile @Nullable AgentHost host;

  /** The devices of administrators. Only the loop uses this. */
  private List<FencingDeviceDefinition> administered = List.of();

  /**
   * Creates a fencer.
   *
   * @param devices the code of the devices, by id
   * @param mayBegin returns whether this node's lease allows a call
   */
  public ThreadedFencer(
      Map<String, FencingDevice> devices,
      DeviceCalls calls,
      DeviceMonitors monitors,
      BooleanSupplier mayBegin) {
    this.devices = new ConcurrentHashMap<>(devices);
    this.calls = calls;
    this.monitors = monitors;
    this.mayBegin = mayBegin;
  }

  /** Sets what runs the fence agents of administrators. */
  public void runAgentsOn(@Nullable AgentHost agents) {
    host = agents;
  }

  @Override
  public void use(List<FencingDeviceDefinition> wanted) {
    for (FencingDeviceDefinition old : administered) {
      if (!wanted.contains(old)) {
        devices.remove(old.id());
        monitors.remove(old.id());
      }
    }
    AgentHost agents = host;
    for (FencingDeviceDefinition definition : wanted) {
      AgentDefinition agent = definition.agent();
      if (agents != null && agent != null && !administered.contains(definition)) {
        FencingDevice device = agents.device(agent);
        devices.put(definition.id(), device);
        monitors.add(definition, device);
      }
    }
    administered = wanted;
  }

  @Override
  public void fence(FencingCall call, Consumer<? super Input> mailbox) {
    FencingDevice device = devices.get(call.device());
    if (device == null) {
      FencingResult none = FencingResult.failed("this node does not have this device");
      mailbox.accept(new Input.Fenced(call, none));
      return;
    }
    String what =
        call.device() + " " + call.action().name().toLowerCase(Locale.ROOT) + " " + call.node();
    monitors.used(call.device());
    DeviceCalls.Call begun =
        calls.call(
            what,
            () -> perform(device, call),
            call.timeout(),
            result -> {
              open.remove(call);
              monitors.free(call.device());
              mailbox.accept(new Input.Fenced(call, result));
            });
    open.put(call, begun);
    if (begun.isAnswered()) {
      open.remove(call);
    }
  }

  @Override
  public void interrupt(FencingCall call) {
    DeviceCalls.Call begun = open.get(call);
    if (begun != null) {
      begun.giveUp("it was interrupted");
    }
  }

  private FencingResult perform(FencingDevice device, FencingCall call) throws Exception {
    return mayBegin.getAsBoolean()
        ? ask(device, call)
        : FencingResult.failed("this node's lease has expired");
  }

  /** Calls the method of a device that a call is for. */
  public static FencingResult ask(FencingDevice device, FencingCall call) throws Exception {
    FencingTarget target = call.target();
    return switch (call.action()) {
      case OFF -> device.off(target);
      case REBOOT -> device.reboot(target);
      case ON -> device.on(target);
      case STATUS -> result(device.status(target));
      case MONITOR -> device.monitor(call.timeout());
    };
  }

  private static FencingResult result(PowerState state) {
    return state == PowerState.UNKNOWN
        ? FencingResult.unknown("the device cannot tell")
        : FencingResult.succeeded(state.name().toLowerCase(Locale.ROOT));
  }
}
