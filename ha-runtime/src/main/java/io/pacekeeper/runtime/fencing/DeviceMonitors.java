package io.pacekeeper.runtime.fencing;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Input;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks the fencing devices of this node at regular intervals, and reports changes to the
 * listeners and to the cluster, so that a broken device is noticed before it is needed.
 *
 * <p>Fencing takes precedence: a device in use is not checked, and a check in progress is
 * interrupted when its device is needed.
 */
public final class DeviceMonitors {
  /**
   * The timeout of a check if the device's definition sets no timeout. The value is Pacemaker's
   * default.
   */
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);

  private final String node;
  private final Map<String, FencingDevice> registered;
  private final DeviceCalls calls;
  private final Consumer<? super ClusterEvent> events;
  private final Consumer<? super Input> mailbox;
  private final ReentrantLock lock = new ReentrantLock();

  /** The devices by id. The lock guards the map and its values. */
  private final Map<String, Monitored> devices = new TreeMap<>();

  private static final class Monitored {
    final FencingDeviceDefinition definition;
    final FencingDevice device;
    DeviceCalls.@Nullable Call monitor;
    int uses;
    boolean usable = true;

    Monitored(FencingDeviceDefinition definition, FencingDevice device) {
      this.definition = definition;
      this.device = device;
    }
  }

  public DeviceMonitors(
      String node,
      FencingSettings settings,
      DeviceCalls calls,
      Consumer<? super ClusterEvent> events,
      Consumer<? super Input> mailbox) {
    this.node = node;
    this.registered = settings.devices();
    this.calls = calls;
    this.events = events;
    this.mailbox = mailbox;
    settings
        .definition()
        .devices()
        .forEach((id, definition) -> {
          FencingDevice device = settings.devices().get(id);
          if (device != null) {
            devices.put(id, new Monitored(definition, device));
          }
        });
  }

  /**
   * Starts the checks of all devices that have a monitor interval: now, and again one interval
   * after each result. Warns of the unreliable devices.
   */
  public void begin() {
    registered.forEach((id, device) ->
        device
            .whyUnreliable()
            .ifPresent(reason -> {
              warn(id, reason);
              // Only the code knows its agent. The configuration names that of other
              // devices.
              mailbox.accept(new Input.DeviceUnreliable(id, reason));
            }));
    lock.lock();
    try {
      devices.values().forEach(this::begin);
    } finally {
      lock.unlock();
    }
  }

  private void begin(Monitored monitored) {
    if (!monitored.definition.monitorInterval().isZero()) {
      calls.after(Duration.ZERO, () -> startCheck(monitored));
    }
  }

  private void warn(String id, String reason) {
    events.accept(
        new ClusterEvent.Warned(
            node,
            DeviceCheck.unreliable(id, reason) + ": " + DeviceCheck.REPLACE,
            Warning.Kind.CONFIGURATION));
  }

  /** Starts the recurring checks of an additional device, and warns if it is unreliable. */
  void add(FencingDeviceDefinition definition, FencingDevice device) {
    device.whyUnreliable().ifPresent(reason -> warn(definition.id(), reason));
    Monitored monitored = new Monitored(definition, device);
    lock.lock();
    try {
      devices.put(definition.id(), monitored);
      begin(monitored);
    } finally {
      lock.unlock();
    }
  }

  /** Ends the checks of a device. */
  void remove(String id) {
    lock.lock();
    try {
      devices.remove(id);
    } finally {
      lock.unlock();
    }
  }

  /**
   * Called before a fencing call uses a device. Cancels the device's running check, and suspends
   * further checks.
   */
  void beforeUse(String id) {
    DeviceCalls.Call monitor = null;
    lock.lock();
    try {
      Monitored monitored = devices.get(id);
      if (monitored != null) {
        monitored.uses++;
        monitor = monitored.monitor;
      }
    } finally {
      lock.unlock();
    }
    if (monitor != null) {
      monitor.cancel("the device was needed");
    }
  }

  /**
   * Called after a fencing call has ended. The device's checks resume once no fencing call uses the
   * device.
   */
  void afterUse(String id) {
    lock.lock();
    try {
      Monitored monitored = devices.get(id);
      if (monitored != null && monitored.uses > 0) {
        monitored.uses--;
      }
    } finally {
      lock.unlock();
    }
  }

  private void startCheck(Monitored monitored) {
    lock.lock();
    try {
      if (monitored.uses > 0) {
        scheduleCheck(monitored);
      } else if (devices.containsValue(monitored)) {
        check(monitored, checks(monitored));
      }
    } finally {
      lock.unlock();
    }
  }

  /**
   * One step in the check of a device: the call to make, and the prefix for its error message, such
   * as "for node2: ".
   */
  private record Check(String prefix, DeviceCalls.Body body) {}

  /**
   * Returns the queue of calls that check a device. The first call validates the device's
   * definition, and then appends the health checks: one for the device or, if the device checks
   * each host separately, one for each of its hosts except this node's.
   */
  private Deque<Check> checks(Monitored monitored) {
    Deque<Check> checks = new ArrayDeque<>();
    // The device's fixedHost() and monitorsEachHost() may run its program, so they are called on a
    // fencing thread and not under the lock. That thread may add to the queue, because the queue is
    // read again only after this call has returned.
    checks.add(
        new Check(
            "",
            () -> {
              String problem = DeviceCheck.problem(monitored.definition, monitored.device);
              if (problem != null) {
                return FencingResult.failed(problem);
              }
              checks.addAll(monitors(monitored.definition, monitored.device));
              return FencingResult.succeeded();
            }));
    return checks;
  }

  private List<Check> monitors(FencingDeviceDefinition definition, FencingDevice device) {
    Duration timeout = timeout(definition);
    if (!device.monitorsEachHost()) {
      return List.of(new Check("", () -> device.monitor(timeout)));
    }
    Set<String> hosts = DeviceCheck.nodes(definition);
    hosts.remove(node); // A host may be unable to reach its own management board.
    List<Check> checks = new ArrayList<>();
    for (String host : hosts) {
      FencingTarget target = new FencingTarget(host, definition.port(host), timeout);
      checks.add(new Check("for " + host + ": ", () -> device.monitor(target)));
    }
    return checks;
  }

  private static Duration timeout(FencingDeviceDefinition definition) {
    return definition.timeout().isZero() ? DEFAULT_TIMEOUT : definition.timeout();
  }

  /**
   * Makes the next call of a device's check, or schedules the next check if no call is left. The
   * caller holds the lock.
   */
  private void check(Monitored monitored, Deque<Check> left) {
    Check next = left.poll();
    if (next == null) {
      scheduleCheck(monitored);
      return;
    }
    monitored.monitor =
        calls.call(
            monitored.definition.id() + " monitor",
            next.body(),
            timeout(monitored.definition),
            result -> onResult(monitored, next, result, left));
  }

  private void scheduleCheck(Monitored monitored) {
    calls.after(monitored.definition.monitorInterval(), () -> startCheck(monitored));
  }

  private void onResult(Monitored monitored, Check check, FencingResult result, Deque<Check> left) {
    boolean changed = false;
    lock.lock();
    try {
      monitored.monitor = null;
      if (monitored.uses > 0) {
        // Ignore the result: a fencing call is using the device, and may have interrupted the
        // check.
        scheduleCheck(monitored);
      } else if (result.isSuccess() && !left.isEmpty()) {
        check(monitored, left);
      } else if (devices.containsValue(monitored)) {
        changed = monitored.usable != result.isSuccess();
        monitored.usable ^= changed;
        scheduleCheck(monitored);
      }
    } finally {
      lock.unlock();
    }
    if (changed) {
      String id = monitored.definition.id();
      String problem = result.isSuccess() ? "" : check.prefix() + describe(result);
      String reason = result.isSuccess() ? "it works again" : problem;
      events.accept(new ClusterEvent.FencingDeviceChanged(node, id, result.isSuccess(), reason));
      mailbox.accept(new Input.DeviceChanged(id, problem));
    }
  }

  private static String describe(FencingResult result) {
    return result.detail().isEmpty() ? "its check failed" : result.detail();
  }
}
