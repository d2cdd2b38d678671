package io.pacekeeper.simulator.cluster;

import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.testkit.time.Timeline;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records which hosts really have power, so that the fencing invariants need not trust what the
 * nodes believe. A host without power starts no JVM.
 *
 * <p>Each fencing device is simulated as a power supply. A fencing level is a set of devices that
 * must all be switched off to fence a host, like redundant supplies. So a host has no power while
 * all devices of one of its levels are off.
 */
public final class SimulatedPower {
  /** Longer than the calls of a level take, unless {@link DeviceBehaviour#takeUpTo} is set. */
  private static final Duration ATTENDED_AFTER = Duration.ofSeconds(8);

  private static final class Host {
    final Set<String> off = new TreeSet<>();
    final Set<List<String>> levels = new HashSet<>();
    int cuts;
    @Nullable Runnable boot;

    boolean hasPower() {
      return levels.stream().noneMatch(off::containsAll);
    }
  }

  private final Timeline world;
  private final Consumer<FencingCall> cut;
  private final Consumer<? super Happening> history;
  private final Map<String, Host> hosts = new HashMap<>();
  private boolean attended = true;

  /**
   * Creates the record, in which each host has power.
   *
   * @param cut ends all that runs on the host of a call
   */
  SimulatedPower(Timeline world, Consumer<FencingCall> cut, Consumer<? super Happening> history) {
    this.world = world;
    this.cut = cut;
    this.history = history;
  }

  /** Sets whether an administrator soon switches on each host that was left off, as by default. */
  public void attend(boolean hostsAreSwitchedOn) {
    attended = hostsAreSwitchedOn;
  }

  public boolean isOn(String node) {
    return host(node).hasPower();
  }

  /** Has an administrator switch on all supplies of a host. */
  public void restore(String node) {
    List.copyOf(host(node).off).forEach(device -> switchOn(node, device));
  }

  /** Sets what a host without power does when it has power again. */
  void atBoot(String node, Runnable boot) {
    host(node).boot = boot;
  }

  void switchOff(FencingCall call) {
    Host host = host(call.node());
    host.levels.add(call.level());
    host.off.add(call.device());
    history.accept(new Happening.PowerSwitched(call.node(), call.device(), false, host.hasPower()));
    if (!host.hasPower()) {
      cut.accept(call);
      int cuts = ++host.cuts;
      world.after(
          ATTENDED_AFTER.toNanos(),
          () -> {
            if (attended && host.cuts == cuts && !host.hasPower()) {
              restore(call.node());
            }
          });
    }
  }

  void switchOn(String node, String device) {
    Host host = host(node);
    host.off.remove(device);
    history.accept(new Happening.PowerSwitched(node, device, true, host.hasPower()));
    if (host.hasPower() && host.boot != null) {
      world.after(0, host.boot);
      host.boot = null;
    }
  }

  private Host host(String node) {
    return hosts.computeIfAbsent(node, name -> new Host());
  }
}
