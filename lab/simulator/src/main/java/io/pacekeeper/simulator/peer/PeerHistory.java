package io.pacekeeper.simulator.peer;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingOptions;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Witnesses;
import io.pacekeeper.simulator.chaos.Chaos;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulatedProcess;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.DecisionsCanBeRepeated;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.NobodyIsFencedWithoutCause;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A short history of a random cluster with peers. The same seed gives the same history. */
public final class PeerHistory {
  private static final Duration LEASE = Duration.ofSeconds(3);
  private static final Duration HEALS_WITHIN = Duration.ofMinutes(2);
  private static final long SECOND = 1_000_000_000;

  private final long seed;
  private final SeededRandom random;
  private final Duration limit;
  private final SimulatedCluster cluster;
  private final Map<String, Duration> leases = new TreeMap<>();
  private int monitorsOnPromises;

  public PeerHistory(long seed) {
    this.seed = seed;
    this.random = new SeededRandom(seed);
    this.limit = Duration.ofSeconds(random.pick(List.of(12, 16, 30)));
    this.cluster = new SimulatedCluster(options(random, limit), random);
    boolean mixed = random.chance(0.3);
    for (SimulatedNode node : cluster.nodes()) {
      Duration lease = mixed ? Duration.ofSeconds(random.pick(List.of(2, 3, 5, 8))) : LEASE;
      leases.put(node.name(), lease);
      cluster.setLease(node.name(), LeaseOptions.ofLength(lease));
      cluster.peers().turnOn(node.name(), limit);
    }
    // It would run the scheduler twice, of which peers change nothing.
    cluster.history().omit(DecisionsCanBeRepeated.class);
    cluster.history().keep(new NobodyIsFencedWithoutCause());
    cluster.history().keep(new NothingStartsOnPromises(cluster.options().drift()));
    cluster.history().keep(new NoDeviceHitsPromises(cluster));
    cluster.history().keep((happening, world) -> count(happening));
  }

  private static SimulationOptions options(SeededRandom random, Duration limit) {
    SimulationOptions drawn = SimulationOptions.draw(random);
    FencingOptions fencing = drawn.fencingOptions();
    boolean needsProof = drawn.companion() != Companion.OFF && random.chance(0.3);
    return new SimulationOptions(
        random.pick(List.of(2, 3, 3, 4, 5, 5, 6, 7)),
        drawn.resources(),
        LeaseOptions.ofLength(LEASE),
        limit,
        drawn.sessionTimeout(),
        drawn.servers(),
        drawn.drift(),
        drawn.resync(),
        Duration.ofSeconds(1),
        drawn.companion(),
        drawn.noQuorumPolicy(),
        drawn.clusterDelay(),
        drawn.fencing(),
        new FencingOptions(
            fencing.action(),
            fencing.timeout(),
            fencing.maxAttempts(),
            fencing.concurrent(),
            fencing.priorityDelay(),
            fencing.startup(),
            needsProof ? FencingDocument.Means.COMPANION : fencing.weakest()),
        drawn.transition(),
        drawn.placement());
  }

  private void count(Happening happening) {
    if (happening instanceof Happening.OperationBegan began
        && began.operation() == Operation.MONITOR) {
      SimulatedProcess process = cluster.node(cluster.nodeOf(began.process())).process();
      monitorsOnPromises += process != null && process.runsOnPromises() ? 1 : 0;
    }
  }

  /** Adds a listener that gets each line of the history. */
  public void listen(Consumer<? super String> listener) {
    cluster.history().listen(listener);
  }

  /** Returns how many monitors have begun on a node that ran on promises. */
  public int monitorsOnPromises() {
    return monitorsOnPromises;
  }

  /** Lets anything fail. Afterwards the cluster has to serve again. */
  public void runFaults() {
    if (random.chance(0.25)) {
      cluster.peers().turnOff(random.pick(cluster.nodes()).name());
    }
    if (random.chance(0.25)) {
      cluster.peers().turnOn(random.pick(cluster.nodes()).name(), limit.minusSeconds(4));
    }
    run(this::faults);
  }

  private void faults() {
    cluster.runFor(Duration.ofMillis(random.between(500, 4_000)));
    Chaos chaos = new Chaos(cluster);
    chaos.watch();
    if (random.chance(0.5)) {
      chaos.begin();
    }
    new PeerFaults(cluster, limit)
        .runFor(Duration.ofNanos(random.between(6 * SECOND, limit.toNanos() * 3 / 2)));
    heal(chaos);
  }

  private void heal(Chaos chaos) {
    chaos.end();
    cluster.peers().heal();
    if (!cluster.options().fencingOptions().isLeaseEnough()
        && !cluster.runUntil(limit.multipliedBy(2), this::isWhole)) {
      cluster.nodes().forEach(node -> confirmIfLost(node.name()));
    }
    await(this::isWhole);
  }

  /** With fencing=companion, nothing else ends the lease of a host that has no device. */
  private void confirmIfLost(String node) {
    LeaseDocument lease = lease(node);
    if (lease != null && !lease.state().isOver() && !cluster.mayBeActive(lease.incarnation())) {
      cluster.powerOff(node, "an administrator");
      cluster.store().write(DocumentKey.lease(node), lease.dead(LeaseDocument.Host.OFF));
    }
  }

  /** Takes only the store away, from all nodes or some, within the limit. Nothing may change. */
  public void runOutages() {
    run(this::outages);
  }

  private void outages() {
    await(this::rests);
    cluster.history().keep(new OutageChangesNothing());
    cluster.peers().misbehave(random.pick(List.of(0.0, 0.02)), 0.1, SECOND / 50);
    for (int left = 1 + random.below(2); left > 0; left--) {
      // The rest is for the last renewal, the budgets, the clock rates and the new connection.
      long nanos = random.between(SECOND / 5, limit.minusSeconds(8).toNanos());
      long ofAll = random.chance(0.7) ? random.between(nanos / 2, nanos) : 0;
      cluster.happen(new Happening.Fault("an outage of up to " + Duration.ofNanos(nanos)));
      if (ofAll > 0) {
        cluster.loseQuorum();
        cluster.queue().after(random.between(0, SECOND), cluster.store()::dropIfWithoutQuorum);
        cluster.queue().after(ofAll, cluster::regainQuorum);
      }
      long longest = Math.min(nanos, ofAll + Witnesses.PATIENCE.toNanos() * 3 / 4);
      for (SimulatedProcess process : cluster.processes()) {
        if (random.chance(0.5)) {
          stayAway(process, random.between(ofAll, longest));
        }
      }
      cluster.runFor(Duration.ofNanos(nanos).plus(LEASE));
      await(this::rests);
    }
  }

  private void stayAway(SimulatedProcess process, long nanos) {
    cluster.happen(
        new Happening.Fault(process.name() + " has no store for " + Duration.ofNanos(nanos)));
    process.layer().breakConnection(0, 0, 0, nanos);
    if (random.chance(0.5)) {
      // As ZooKeeper's client does when it has heard nothing for a session timeout.
      process.layer().forgetSession(0);
    }
  }

  /** Takes the store away while a node works through slow starts. The rest of them must wait. */
  public void runStarts() {
    run(this::starts);
  }

  private void starts() {
    await(this::rests);
    Chaos chaos = new Chaos(cluster);
    chaos.watch();
    cluster.happen(new Happening.Fault("everything moves to one node, and starts slowly"));
    leases.keySet().forEach(node -> cluster.administrator().standby(node, true));
    cluster.runFor(Duration.ofSeconds(1));
    cluster.behaviour().misbehave(0, 0, 1);
    cluster.administrator().standby(random.pick(cluster.nodes()).name(), false);
    cluster.runFor(Duration.ofMillis(200));
    cluster.loseQuorum();
    cluster.runFor(LEASE.multipliedBy(2));
    heal(chaos);
  }

  /** Switches a host off. Promises must not delay the end of its lease. */
  public void runLoss() {
    run(this::loss);
  }

  private void loss() {
    await(this::rests);
    String node = random.pick(cluster.nodes()).name();
    cluster.supervise(false);
    cluster.peers().misbehave(0, 0.5, 0);
    cluster.runFor(Duration.ofMillis(random.between(0, 1_000)));
    cluster.happen(new Happening.Fault(node + " is lost"));
    cluster.powerOff(node, "a power failure");
    LeaseOptions terms = LeaseOptions.ofLength(Objects.requireNonNull(leases.get(node)));
    double wait = terms.length().plus(terms.margin()).toNanos() / (1 - cluster.options().drift());
    Duration within = Duration.ofNanos((long) wait).plusMillis(300);
    if (!cluster.runUntil(within, () -> witnesses(node) == 0)) {
      throw new AssertionError("after " + within + " the lost host has " + lease(node));
    }
  }

  private void run(Runnable story) {
    // The DC has to raise it to the limit.
    ClusterOptions options =
        ClusterProperty.of("max-lease")
            .set(cluster.options().cluster(), Collections.max(leases.values()).toSeconds() + "s");
    try {
      cluster.store().write(DocumentKey.CONFIG, ConfigDocument.EMPTY.withOptions(options));
      cluster.startAll();
      story.run();
    } catch (RuntimeException | Error e) {
      throw new AssertionError(
          "seed %s: %s%nlimit %s, leases %s, %s%n%s"
              .formatted(
                  seed,
                  e,
                  limit,
                  leases,
                  cluster.options(),
                  String.join("\n", cluster.history().tail())),
          e);
    }
  }

  private void await(BooleanSupplier condition) {
    if (!cluster.runUntil(HEALS_WITHIN, condition)) {
      throw new AssertionError(
          "HealedClusterRestsAndServes: "
              + Objects.requireNonNullElse(cluster.unrest(LEASE), "a node lacks witnesses"));
    }
  }

  private boolean isWhole() {
    return cluster.unrest(Duration.ZERO) == null;
  }

  private boolean rests() {
    return cluster.unrest(LEASE) == null
        && leases.keySet().stream().allMatch(node -> witnesses(node) > 0);
  }

  private int witnesses(String node) {
    LeaseDocument lease = lease(node);
    return lease == null ? 0 : lease.witnesses().listed().size();
  }

  private @Nullable LeaseDocument lease(String node) {
    Stored stored = cluster.stored(DocumentKey.lease(node));
    return stored == null ? null : stored.as(LeaseDocument.class);
  }
}
