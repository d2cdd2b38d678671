package io.pacekeeper.simulator.chaos;

import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.testkit.store.Replica;
import io.pacekeeper.testkit.store.SimulatedStore;
import io.pacekeeper.testkit.store.StoreClient;
import java.util.List;

/** What can go wrong between the nodes and the store's servers, and between those. */
final class NetworkFaults {
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final SimulatedStore store;
  private final long leaseNanos;

  NetworkFaults(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.store = cluster.store();
    this.leaseNanos = cluster.options().lease().length().toNanos();
  }

  /** Has one of these faults happen to a client of the store. */
  void strikeClient(Chaos.Fault fault, StoreClient layer, StoreClient other) {
    cluster.happen(new Happening.Fault(fault + " of " + layer.name()));
    long timeout = store.sessionTimeoutNanos();
    switch (fault) {
      case BREAK ->
          layer.breakConnection(
              random.logBetween(MILLI, timeout), random.logBetween(MILLI, SECOND), 0, 0);
      case PARTITION -> partition(layer, random.logBetween(10 * MILLI, 3 * leaseNanos));
      case DEAF ->
          layer.deafen(
              random.between(timeout / 3, timeout * 2 / 3),
              random.logBetween(10 * MILLI, 2 * leaseNanos));
      case MUTE -> {
        long noticed = random.between(timeout / 3, timeout);
        layer.breakConnection(0, noticed, noticed, random.logBetween(10 * MILLI, 2 * leaseNanos));
      }
      case EXPIRE -> store.expire(layer.session());
      case FORGET -> layer.forgetSession(random.logBetween(MILLI, timeout));
      case SQUEEZE -> squeeze(layer, other);
      default -> slowDown(layer, random.logBetween(10 * MILLI, leaseNanos));
    }
  }

  private void partition(StoreClient layer, long nanos) {
    long timeout = store.sessionTimeoutNanos();
    layer.breakConnection(
        random.chance(0.5) ? 0 : random.logBetween(MILLI, timeout),
        random.chance(0.5) ? 0 : random.logBetween(MILLI, SECOND),
        random.between(0, timeout * 2 / 3),
        nanos);
  }

  private void slowDown(StoreClient layer, long nanos) {
    cluster.conditions().slowDown(layer.name(), nanos);
    after(
        random.logBetween(100 * MILLI, 2 * leaseNanos),
        () -> cluster.conditions().slowDown(layer.name(), 0));
  }

  /** Has one node read everything slowly, and takes another away while it does. */
  private void squeeze(StoreClient reader, StoreClient other) {
    slowDown(reader, random.between(leaseNanos / 8, leaseNanos));
    reader.breakConnection(0, 0, 0, 0);
    after(random.between(0, leaseNanos), () -> partition(other, 3 * leaseNanos));
  }

  /** Has one of these faults happen to the store's servers. */
  void strikeStore(Chaos.Fault fault) {
    cluster.happen(new Happening.Fault(fault + " of the store"));
    switch (fault) {
      case CUT_OFF -> {
        Replica replica = random.pick(store.replicas());
        store.cutOff(replica, random.chance(0.5));
        after(random.logBetween(50 * MILLI, 2 * leaseNanos), () -> store.heal(replica));
      }
      case OUTAGE -> {
        cluster.loseQuorum();
        after(random.logBetween(MILLI, 3 * SECOND), store::dropIfWithoutQuorum);
        after(random.logBetween(50 * MILLI, 4 * leaseNanos), cluster::regainQuorum);
      }
      case LEADER -> changeLeader(random.below(3));
      case LAG -> cluster.conditions().lag(random.logBetween(MILLI, 2 * SECOND));
      case LATE -> cluster.conditions().expireLate(3 * store.sessionTimeoutNanos());
      default -> cluster.conditions().deceive(random.pick(List.of(0.0, 0.1, 0.5)), 0.2);
    }
  }

  /** The leader dies, another one is elected, and that may go on like this. */
  private void changeLeader(int more) {
    cluster.loseQuorum();
    after(random.between(0, 50 * MILLI), store::dropIfWithoutQuorum);
    after(
        random.between(200 * MILLI, 1_500 * MILLI),
        () -> {
          cluster.regainQuorum();
          if (more > 0) {
            after(random.logBetween(MILLI, SECOND), () -> changeLeader(more - 1));
          }
        });
  }

  private void after(long nanos, Runnable action) {
    cluster.queue().after(nanos, action);
  }
}
