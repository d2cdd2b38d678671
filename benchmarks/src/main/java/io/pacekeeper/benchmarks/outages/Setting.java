package io.pacekeeper.benchmarks.outages;

/** What the JVMs of one column run. */
public enum Setting {
  /** Pacekeeper with every default. */
  DEFAULTS,
  /** Pacekeeper with a peer port. */
  PEERS,
  /** Pacekeeper with a peer port and a lease of 3 s. */
  PEERS_3S,
  /** Curator's LeaderLatch. */
  LATCH;

  boolean hasPeers() {
    return this == PEERS || this == PEERS_3S;
  }
}
