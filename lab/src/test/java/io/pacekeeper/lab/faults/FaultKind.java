package io.pacekeeper.lab.faults;

import java.util.Arrays;
import java.util.Locale;

/**
 * What the fault lab can break.
 *
 * <p>A deployment or a rollback can meet a fault of the store. A clock jumps back by up to an hour,
 * but forward only by 1.5 leases, because a job waits for the future in which it has run.
 */
enum FaultKind {
  /** SIGKILL of a node's JVM. */
  NODE_KILLED(Domain.NODE, 0.3, 0.8),
  /** SIGKILL of a node's companion and JVM at once. */
  NODE_AND_COMPANION_KILLED(Domain.NODE, 1.3, 1.8),
  /** SIGKILL of a node's companion. */
  COMPANION_KILLED(Domain.NODE, 0.3, 0.6),
  /** SIGSTOP of a node's JVM for less than is ridden out. */
  PAUSED_SHORT(Domain.NODE, 0.1, 0.33),
  /** SIGSTOP of a node's JVM for longer than its lease. */
  PAUSED_LONG(Domain.NODE, 1.3, 2.0),
  /** A node's JVM and companion frozen at one moment, for longer than the lease. */
  FROZEN_TOGETHER(Domain.NODE, 1.5, 2.2),
  /** A node's host without its cable. */
  HOST_CUT(Domain.NODE, 0.3, 2.2),
  /** What a node's host sends to the store is lost. */
  CUT_TO_STORE(Domain.NODE, 0.3, 2.2),
  /** What the store sends to a node's host is lost. */
  CUT_FROM_STORE(Domain.NODE, 0.3, 2.2),
  /** The wall clock of a node jumps, and jumps back. */
  CLOCK_JUMP(Domain.NODE, 0.4, 1.0),
  /** A rolling update to the other release. So every second one is a complete rollback. */
  DEPLOYMENT(Domain.NODE, 0.01, 0.1),
  /** A rolling update that is undone before it has reached all nodes. */
  ROLLBACK(Domain.NODE, 0.01, 0.1),
  /** SIGKILL of the ZooKeeper leader. */
  LEADER_KILLED(Domain.ENSEMBLE, 0.5, 1.5),
  /** SIGKILL of two of the three ZooKeeper servers. */
  QUORUM_LOST(Domain.ENSEMBLE, 0.3, 2.2),
  /** The ZooKeeper leader and one node on one side, everybody else on the other. */
  LEADER_SPLIT(Domain.ENSEMBLE, 0.5, 2.2),
  /** What the ZooKeeper leader sends to the other servers is lost. */
  LEADER_MUTE(Domain.ENSEMBLE, 0.5, 1.5),
  /** The disk of one ZooKeeper server is full. */
  DISK_FULL(Domain.ENSEMBLE, 1.0, 2.0),
  /** A clean shutdown of PostgreSQL's primary, and its start. */
  DATABASE_RESTARTED(Domain.DATABASE, 0.1, 1.8),
  /** The primary ends at once, and has to recover when it starts. */
  DATABASE_CRASHED(Domain.DATABASE, 0.1, 1.8),
  /** SIGSTOP of all processes of the primary. */
  DATABASE_FROZEN(Domain.DATABASE, 0.3, 2.2),
  /** The primary's host without its cable. */
  DATABASE_CUT(Domain.DATABASE, 0.3, 2.2),
  /** The primary dies, and a replica is promoted that has missed the failover of a killed node. */
  PROMOTION_LOSSY(Domain.DATABASE, 0.3, 1.5),
  /** The primary dies, and a synchronous replica is promoted. That is declared lossless. */
  PROMOTION_LOSSLESS(Domain.DATABASE, 0.3, 1.5),
  /** A clean shutdown of the primary, and the promotion of its replica. Nothing is declared. */
  SWITCHOVER(Domain.DATABASE, 0.3, 1.5),
  /** No node reaches the store, for several leases. */
  OUTAGE_FOR_ALL(Domain.OUTAGE, 1.5, 7),
  /** Some nodes do not reach the store, for several leases. The others could revoke them. */
  OUTAGE_FOR_SOME(Domain.OUTAGE, 1.5, 7),
  /** A share of the messages between peers is lost. */
  PEER_LOSS(Domain.PEERS, 2, 4),
  /** Messages between peers come late, and overtake each other. */
  PEER_DELAY(Domain.PEERS, 2, 4),
  /** Messages between peers come a second time, later. */
  PEER_DOUBLING(Domain.PEERS, 2, 4),
  /** What one node sends to another is lost. */
  PEER_ONE_WAY(Domain.PEERS, 2, 4);

  /** What it breaks; of two at once, each breaks another. */
  enum Domain {
    NODE,
    ENSEMBLE,
    DATABASE,
    OUTAGE,
    PEERS
  }

  private final Domain domain;
  private final double shortest;
  private final double longest;

  FaultKind(Domain domain, double shortest, double longest) {
    this.domain = domain;
    this.shortest = shortest;
    this.longest = longest;
  }

  Domain domain() {
    return domain;
  }

  /** Returns how long it may last, in leases. */
  double shortest() {
    return shortest;
  }

  double longest() {
    return longest;
  }

  boolean breaksStore() {
    return domain != Domain.NODE && domain != Domain.PEERS;
  }

  boolean needsPeers() {
    return domain == Domain.OUTAGE || domain == Domain.PEERS;
  }

  /** Returns its name as it is written on the command line. */
  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static FaultKind parse(String label) {
    return Arrays.stream(values())
        .filter(kind -> kind.label().equals(label))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "there is no fault '%s': take some of %s"
                    .formatted(label, Arrays.stream(values()).map(FaultKind::label).toList())));
  }
}
