package io.pacekeeper.simulator.neighbour;

/** The known exceptions to the cluster's guarantees. {@code docs/rare-cases.md} lists them. */
enum Exemption {

  /** A start during which two JVMs have died waits for other starts, and retries wait for it. */
  SUSPECTS_START_APART
}
