package io.pacekeeper.simulator.fencing;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.fencing.DeviceActions;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedHistory;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.invariant.DecisionsCanBeRepeated;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.peer.NoDeviceHitsPromises;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A history in which a cluster with slow devices loses one node after the other. Nobody switches a
 * host on until the invariants have seen the end of its fencing. The same seed gives the same
 * history.
 */
public final class FencingHistory {
  private static final int LOSSES = 3;

  /** Ten rounds of three devices that hang take most of an hour for each lost node. */
  private static final Duration ENDS_WITHIN = Duration.ofHours(4);

  private static final Duration HEALS_WITHIN = Duration.ofMinutes(15);
  private static final List<HostFaults.Kind> LOSS =
      List.of(
          HostFaults.Kind.HOST_FREEZES,
          HostFaults.Kind.JVM_HANGS,
          HostFaults.Kind.HOST_DIES,
          HostFaults.Kind.CUT_OFF);

  private final long seed;
  private final SeededRandom random;
  private final SimulatedCluster cluster;
  private final HostFaults faults;
  private final Duration lease;
  private final boolean peers;
  private Duration longestCall = Duration.ZERO;

  /** How many more calls begin until a caller is struck; 0 if none will be. */
  private int callsUntilStrike;

  private int plannedSteps;
  private int cuts;
  private boolean checksTheStatus;

  public FencingHistory(long seed) {
    this.seed = seed;
    this.random = new SeededRandom(seed);
    this.cluster =
        new SimulatedCluster(
            seed % 3 == 0 ? RandomSettings.defaults(random) : RandomSettings.any(random), random);
    this.faults = new HostFaults(cluster);
    this.lease = cluster.options().lease().length();
    this.peers = random.chance(0.25);
    if (peers) {
      cluster.nodes().forEach(node -> cluster.peers().turnOn(node.name(), lease.multipliedBy(4)));
    }
    cluster.history().omit(DecisionsCanBeRepeated.class); // It is slow, and others check it.
    cluster.history().keep(new NoDeviceHitsPromises(cluster));
    cluster.history().keep(new CallsWaitForTheSession());
    cluster.history().keep(new AReturnEndsTheFencing());
    cluster.history().keep(new OnWaitsForItsOff());
    cluster.history().keep(new NoHealthyHostIsSwitchedOff(cluster.options(), peers));
    if (random.chance(0.3)) {
      cluster.store().grantSessionsUpTo(lease.dividedBy(5));
    }
    cluster.deviceBehaviour().beAgents(random.chance(0.5));
    cluster.history().keep((happening, world) -> observe(happening));
  }

  /**
   * Returns a simulation in which some devices do not support the action {@code reboot} or {@code
   * on}. That simulation also checks that the status warns of each host that stays off.
   */
  public static FencingHistory withAnyActions(long seed) {
    FencingHistory history = new FencingHistory(seed);
    Map<String, DeviceActions> actions = new TreeMap<>();
    for (String device : history.cluster.options().fencing().devices().keySet()) {
      actions.put(
          device, new DeviceActions(history.random.chance(0.3), history.random.chance(0.65)));
    }
    history.cluster.deviceBehaviour().have(actions);
    history.cluster.happen(new Happening.Fault("the devices have " + actions));
    history.checksTheStatus = true;
    return history;
  }

  /** Returns what happens, and the invariants that check it. */
  public SimulatedHistory history() {
    return cluster.history();
  }

  /** Runs the history, and returns how often a device has taken the power of a host. */
  public int run() {
    try {
      cluster.configure();
      cluster.startAll();
      heal();
      for (int i = 0; i < LOSSES; i++) {
        setDevices();
        if (random.chance(0.25)) {
          endJvmsInAnOutage();
        } else {
          loseANode();
        }
        awaitFencing();
        if (checksTheStatus) {
          NoHostStaysOffInSilence.check(cluster);
        }
        heal();
      }
      return cuts;
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError(
          "seed %s: %s%npeers %s, %s%n%s"
              .formatted(seed, e, peers, cluster.options(), String.join("\n", history().tail())),
          e);
    }
  }

  private void setDevices() {
    longestCall = Duration.ofSeconds(random.pick(List.of(0, 3, 15, 40, 40, 80)));
    double failing = random.pick(List.of(0.0, 0.0, 0.0, 0.0, 0.4, 1.0));
    double hanging = failing > 0 && random.chance(0.3) ? 0.3 : 0;
    cluster.happen(
        new Happening.Fault(
            "devices take up to %s, fail %s, hang %s".formatted(longestCall, failing, hanging)));
    cluster.deviceBehaviour().takeUpTo(longestCall);
    cluster.deviceBehaviour().misbehave(failing, hanging, 0);
    cluster.power().attend(false);
  }

  private void loseANode() {
    cluster.runFor(upTo(lease));
    String victim = random.chance(0.3) ? dc() : random.pick(cluster.nodes()).name();
    faults.strike(victim, random.pick(LOSS));
    if (random.chance(0.4)) {
      for (SimulatedNode node : cluster.nodes()) {
        if (!node.name().equals(victim) && (node.name().equals(dc()) || random.chance(0.7))) {
          faults.silenceServerOf(node.name());
        }
      }
    }
    if (random.chance(0.4)) {
      within(lease.multipliedBy(3).plus(longestCall), () -> faults.repair(victim));
    }
    if (random.chance(0.2)) {
      within(lease.multipliedBy(3), () -> strikeForAWhile(dc()));
    }
    callsUntilStrike = random.pick(List.of(0, 0, 0, 0, 1, 1, 2, 3));
  }

  /** The JVMs end on healthy hosts, and stay away. */
  private void endJvmsInAnOutage() {
    cluster.runFor(upTo(lease));
    cluster.happen(new Happening.Fault("the store is down"));
    cluster.store().stop();
    Duration outage = lease.dividedBy(2).plus(upTo(lease.multipliedBy(3)));
    for (SimulatedNode node : cluster.nodes()) {
      if (random.chance(0.4)) {
        HostFaults.Kind kind =
            random.pick(List.of(HostFaults.Kind.LEAVES, HostFaults.Kind.JVM_CRASHES));
        faults.restartJvmOf(node.name(), random.chance(0.3));
        within(outage.dividedBy(2), () -> faults.strike(node.name(), kind));
      }
    }
    cluster.runFor(outage);
    cluster.happen(new Happening.Fault("the store is back"));
    cluster.store().restart();
    cluster.runFor(lease.multipliedBy(4));
  }

  private void observe(Happening happening) {
    if (happening instanceof Happening.PowerSwitched switched
        && !switched.on()
        && !switched.hostHasPower()) {
      cuts++;
    } else if (happening instanceof Happening.Told told
        && told.event() instanceof ClusterEvent.FencingRequested requested
        && random.chance(0.2)) {
      within(lease.dividedBy(5), () -> faults.repair(requested.node()));
    } else if (happening instanceof Happening.DeviceCalled called && callsUntilStrike > 0) {
      callsUntilStrike--;
      if (callsUntilStrike == 0) {
        within(longestCall.dividedBy(2), () -> strikeForAWhile(cluster.nodeOf(called.process())));
      }
    }
  }

  private void strikeForAWhile(String node) {
    faults.strike(node, random.pick(List.of(HostFaults.Kind.values())));
    within(lease.multipliedBy(5), () -> faults.repair(node));
  }

  private void awaitFencing() {
    cluster.runFor(lease);
    if (!cluster.runUntil(
        ENDS_WITHIN,
        () -> plannedSteps == 0 && (!cluster.isFencingPending() || nobodyCanFence()))) {
      throw new AssertionError("a fencing has not ended within " + ENDS_WITHIN);
    }
    callsUntilStrike = 0;
  }

  /** A node may have switched off the only other one before it was lost itself. */
  private boolean nobodyCanFence() {
    return cluster.nodes().stream()
        .map(SimulatedNode::name)
        .allMatch(node -> faults.isStruck(node) || !cluster.power().isOn(node));
  }

  /** Repairs the hosts. Devices that fail go on failing, which must keep no node out. */
  private void heal() {
    cluster.power().attend(true);
    for (SimulatedNode node : cluster.nodes()) {
      if (!cluster.power().isOn(node.name())) {
        cluster.power().restore(node.name());
      }
      faults.repair(node.name());
    }
    if (!cluster.runUntil(
        HEALS_WITHIN, () -> cluster.unrest(lease) == null && !cluster.isFencingPending())) {
      throw new AssertionError("HealedClusterRestsAndServes: " + cluster.unrest(lease));
    }
    cluster.nodes().forEach(node -> cluster.power().restore(node.name()));
  }

  private void within(Duration time, Runnable step) {
    plannedSteps++;
    cluster
        .queue()
        .after(
            upTo(time).toNanos(),
            () -> {
              plannedSteps--;
              step.run();
            });
  }

  private Duration upTo(Duration time) {
    return Duration.ofNanos(random.between(0, time.toNanos()));
  }

  private String dc() {
    Stored stored = cluster.stored(DocumentKey.TERM);
    return stored != null && stored.document() instanceof TermDocument term
        ? term.node()
        : random.pick(cluster.nodes()).name();
  }
}
