package io.pacekeeper.runtime.fencing;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.api.fencing.PowerState;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.core.fencing.FencingSetup;
import io.pacekeeper.runtime.external.AgentHost;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls fencing devices on their own threads. Immediately before each call, the fencer checks this
 * node's lease against the clock. So a node whose JVM was paused past the end of its lease does not
 * fence other nodes when the JVM resumes.
 */
public final class ThreadedFencer implements Fencer {
  /**
   * The code of a fencing device, and the definition with which the code was registered on this
   * node.
   */
  private record Device(FencingDeviceDefinition definition, FencingDevice code) {}

  private final Map<String, Device> devices = new ConcurrentHashMap<>();
  private final DeviceCalls calls;
  private final DeviceMonitors monitors;
  private final BooleanSupplier mayBegin;
  private final RunningCuts cuts = new RunningCuts();

  private volatile @Nullable AgentHost host;

  /**
   * The definitions of the devices that administrators have created. Only the node's event loop
   * uses this field.
   */
  private List<FencingDeviceDefinition> administered = List.of();

  /**
   * Creates a fencer.
   *
   * @param settings the devices that the application has declared
   * @param mayBegin returns whether this node's lease allows a call
   */
  public ThreadedFencer(
      FencingSettings settings,
      DeviceCalls calls,
      DeviceMonitors monitors,
      BooleanSupplier mayBegin) {
    settings
        .definition()
        .devices()
        .forEach((id, definition) -> {
          FencingDevice code = settings.devices().get(id);
          if (code != null) {
            devices.put(id, new Device(definition, code));
          }
        });
    this.calls = calls;
    this.monitors = monitors;
    this.mayBegin = mayBegin;
  }

  /**
   * Sets what runs the external programs (fence agents) behind the devices that administrators have
   * created. With null, this node cannot use such devices.
   */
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
        devices.put(definition.id(), new Device(definition, device));
        monitors.add(definition, device);
      }
    }
    administered = wanted;
  }

  @Override
  public void fence(FencingCall call, Consumer<? super Input> mailbox) {
    Device device = devices.get(call.device());
    if (device == null) {
      FencingResult none = FencingResult.failed("this node does not have this device");
      mailbox.accept(new Input.Fenced(call, none));
      return;
    }
    String what =
        call.device() + " " + call.action().name().toLowerCase(Locale.ROOT) + " " + call.node();
    monitors.beforeUse(call.device());
    // The device is asked on the call's thread, because a fence agent may have to be run for that.
    AtomicBoolean splits = new AtomicBoolean();
    calls.call(
        what,
        () -> {
          splits.set(call.action() == FencingAction.REBOOT && device.code().splitsSlowReboot());
          return cuts.inTurn(call, () -> perform(device, call));
        },
        call.timeout(),
        result -> {
          monitors.afterUse(call.device());
          mailbox.accept(new Input.Fenced(call, result, splits.get()));
        });
  }

  private FencingResult perform(Device device, FencingCall call) throws Exception {
    String problem = problem(device, call);
    if (problem != null) {
      return FencingResult.failed(problem);
    }
    // Call the device only while this node's lease is valid. Powering a host on is exempt: that
    // harms nobody, and no other node would finish the reboot that this node began.
    return call.action() == FencingAction.ON || mayBegin.getAsBoolean()
        ? ask(device.code(), call)
        : FencingResult.failed("this node's lease has expired");
  }

  /**
   * Returns why the success of a call would not prove that the node to be fenced is dead, for
   * example because the device is wired to another host. Returns null if a success is proof.
   */
  private @Nullable String problem(Device device, FencingCall call) {
    if (call.level().stream()
        .map(devices::get)
        .allMatch(one -> one != null && one.code().isHeuristic())) {
      return FencingSetup.switchesNothing(call.level());
    }
    // Nodes may have declared different devices under the same id. The call was planned from the
    // cluster's stored definition, but runs this node's code. So check that this node's own
    // definition covers the node to be fenced.
    Set<String> nodes = DeviceCheck.nodes(device.definition());
    if (!device.definition().fences(call.node())
        && (nodes.size() == 1 || device.code().fixedHost().isPresent())) {
      return "this node has declared %s only for %s: declare the same devices on every node"
          .formatted(call.device(), String.join(" and ", nodes));
    }
    return DeviceCheck.problem(device.definition(), device.code());
  }

  /** Calls the device's method for the call's action, such as {@code off} or {@code reboot}. */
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
