package io.pacekeeper.simulator.cluster;

import io.pacekeeper.core.fencing.DeviceActions;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** How the simulated fencing devices behave: how long a call takes, and what comes of it. */
public final class DeviceBehaviour {
  /** What becomes of a call. */
  enum Outcome {
    SUCCEED,
    FAIL,
    /** The device does nothing until the call times out. */
    HANG,
    /** The device does nothing, and reports success. */
    LIE
  }

  private static final long MILLI = 1_000_000;

  private final SeededRandom random;
  private double failing;
  private double hanging;
  private double lying;
  private boolean agents;
  private Map<String, DeviceActions> actions = Map.of();
  private @Nullable Duration longest;

  DeviceBehaviour(SeededRandom random) {
    this.random = random;
  }

  /** Sets how likely it is that a call fails, hangs, or does nothing and says that it has. */
  public void misbehave(double failing, double hanging, double lying) {
    this.failing = failing;
    this.hanging = hanging;
    this.lying = lying;
  }

  public void behave() {
    misbehave(0, 0, 0);
  }

  /** Has each call take from no time up to this. Otherwise most calls take under a second. */
  public void takeUpTo(Duration time) {
    longest = time;
  }

  /** Sets whether the devices are fence agents, whose reboot is split after a timeout. */
  public void beAgents(boolean areAgents) {
    agents = areAgents;
  }

  /**
   * Sets which actions each device supports besides {@code off}; by default, all. Call this method
   * before the nodes start.
   */
  public void have(Map<String, DeviceActions> byDevice) {
    actions = Map.copyOf(byDevice);
  }

  Map<String, DeviceActions> actions() {
    return actions;
  }

  DeviceActions actions(String device) {
    return actions.getOrDefault(device, DeviceActions.ALL);
  }

  boolean areAgents() {
    return agents;
  }

  Outcome draw() {
    if (random.chance(hanging)) {
      return Outcome.HANG;
    }
    if (random.chance(lying)) {
      return Outcome.LIE;
    }
    return random.chance(failing) ? Outcome.FAIL : Outcome.SUCCEED;
  }

  /** Returns how far into a call of this length the power goes off. */
  long offAfter(long nanos) {
    return longest != null ? random.between(0, nanos) : nanos / 2;
  }

  /** Returns how long a call takes. */
  long nanos() {
    return longest != null
        ? random.between(0, longest.toNanos())
        : random.logBetween(10 * MILLI, Duration.ofSeconds(3).toNanos());
  }
}
