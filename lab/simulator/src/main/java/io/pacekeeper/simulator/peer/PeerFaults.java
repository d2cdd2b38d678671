package io.pacekeeper.simulator.peer;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulatedProcess;
import io.pacekeeper.simulator.invariant.Happening;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Faults that put nodes on promises, and that take the promises away again. */
final class PeerFaults {
  private static final long MILLI = 1_000_000;

  private enum Fault {
    /** Some nodes lose the store. */
    NO_STORE,
    /** A node and all its witnesses lose the store, so that only strangers are left. */
    ISLAND,
    OUTAGE,
    ONE_WAY,
    ISOLATE,
    NOISE,
    PAUSE,
    POWER,
    /** A node restarts with or without a port. */
    ROLL,
    DAMAGE
  }

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final Duration limit;
  private final long leaseNanos;

  PeerFaults(SimulatedCluster cluster, Duration limit) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.limit = limit;
    this.leaseNanos = cluster.options().lease().length().toNanos();
  }

  /** Lets so much time pass, with a few faults. */
  void runFor(Duration time) {
    strike(random.pick(List.of(Fault.NO_STORE, Fault.ISLAND, Fault.OUTAGE, Fault.ONE_WAY)));
    for (int more = random.below(9); more > 0; more--) {
      Fault fault = random.pick(List.of(Fault.values()));
      cluster.queue().after(random.between(0, time.toNanos() - 1), () -> strike(fault));
    }
    cluster.runFor(time);
  }

  private void strike(Fault fault) {
    SimulatedNode node = random.pick(cluster.nodes());
    String name = node.name();
    long nanos = random.logBetween(leaseNanos / 4, 2 * limit.toNanos());
    happen(fault + " at " + name + " for " + nanos / MILLI + " ms");
    switch (fault) {
      case NO_STORE -> withSomeOthers(name).forEach(one -> takeStore(one, nanos));
      case ISLAND -> withWitnesses(name).forEach(one -> takeStore(one, nanos));
      case OUTAGE -> {
        cluster.loseQuorum();
        cluster
            .queue()
            .after(random.logBetween(MILLI, leaseNanos), cluster.store()::dropIfWithoutQuorum);
        cluster.queue().after(nanos, cluster::regainQuorum);
      }
      case ONE_WAY -> {
        boolean deaf = random.chance(0.5);
        withSomeOthers(random.pick(withWitnesses(name)))
            .forEach(other -> cut(deaf ? other : name, deaf ? name : other, nanos));
        if (random.chance(0.6)) {
          // About when it changes its list.
          cluster.queue().after(random.between(0, leaseNanos), () -> takeStore(name, nanos));
        }
      }
      case ISOLATE -> {
        takeStore(name, nanos);
        for (SimulatedNode other : cluster.nodes()) {
          cluster.peers().cut(name, other.name(), nanos);
          cluster.peers().cut(other.name(), name, nanos);
        }
      }
      case NOISE ->
          cluster
              .peers()
              .misbehave(
                  random.pick(List.of(0.0, 0.1, 0.5)),
                  random.unit(),
                  random.chance(0.5) ? 0 : nanos);
      case PAUSE -> node.pause(nanos / 2, random.chance(0.5));
      case POWER -> cluster.powerOff(name, "a power failure");
      case ROLL -> {
        if (random.chance(0.6)) {
          cluster.peers().turnOn(name, limit);
        } else {
          cluster.peers().turnOff(name);
        }
        node.leave();
      }
      case DAMAGE -> damage(name);
    }
  }

  private void damage(String node) {
    DocumentKey key = DocumentKey.lease(node);
    if (cluster.stored(key) == null) {
      return;
    }
    // Without any trace of the node, it would be as if the store were wiped.
    if (cluster.stored(DocumentKey.report(node)) != null && random.chance(0.5)) {
      cluster.store().delete(key);
    } else {
      cluster.store().corrupt(key, "somebody wrote garbage");
    }
  }

  private List<String> withSomeOthers(String node) {
    return cluster.nodes().stream()
        .map(SimulatedNode::name)
        .filter(name -> name.equals(node) || random.chance(0.25))
        .toList();
  }

  private List<String> withWitnesses(String node) {
    List<String> all = new ArrayList<>(List.of(node));
    Stored stored = cluster.stored(DocumentKey.lease(node));
    if (stored != null && stored.document() instanceof LeaseDocument lease) {
      all.addAll(lease.witnesses().listed().keySet());
    }
    return all;
  }

  private void cut(String from, String to, long nanos) {
    happen("nothing gets from " + from + " to " + to);
    cluster.peers().cut(from, to, nanos);
  }

  private void takeStore(String node, long nanos) {
    SimulatedProcess process = cluster.node(node).process();
    if (process == null) {
      return;
    }
    happen(node + " loses the store");
    long noticed = random.between(0, leaseNanos / 2);
    if (random.chance(0.5)) {
      process.layer().deafen(noticed, nanos);
    } else {
      process.layer().breakConnection(0, 0, noticed, nanos);
    }
  }

  private void happen(String what) {
    cluster.happen(new Happening.Fault(what));
  }
}
