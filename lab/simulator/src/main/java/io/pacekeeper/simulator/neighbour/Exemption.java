package io.pacekeeper.simulator.neighbour;

/** The known exceptions to the three rules. The manual lists each under its guarantees. */
enum Exemption {
  /**
   * A service may be given a node on which the clone that it needs waits for quick stops, or those
   * of its own shards.
   */
  CLONE_RESTARTS_BEHIND_QUICK_STOPS,

  /** A start during which two JVMs have died waits for other starts, and retries wait for it. */
  SUSPECTS_START_APART
}
