package io.pacekeeper.simulator.neighbour;

/** The known exceptions to the three rules. The manual lists each under its guarantees. */
enum Exemption {
  /** As in Pacemaker, a service restarts when the clone that it needs starts on its node. */
  CLONE_STARTS_BESIDE_ITS_DEPENDENT,

  /** A service may be given a node on which the clone that it needs waits for its restart. */
  CLONE_RESTARTS_ON_THE_CHOSEN_NODE
}
