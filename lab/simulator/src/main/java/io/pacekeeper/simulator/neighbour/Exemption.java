package io.pacekeeper.simulator.neighbour;

/** The known exceptions to the three rules. The manual lists each in docs/guarantees.md. */
enum Exemption {

  /** A start during which two JVMs have died waits for other starts, and retries wait for it. */
  SUSPECTS_START_APART
}
