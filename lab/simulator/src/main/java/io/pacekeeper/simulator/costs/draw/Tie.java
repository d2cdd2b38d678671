package io.pacekeeper.simulator.costs.draw;

/** The constraints between a service and an earlier service. */
public enum Tie {
  NONE,
  /** On the node of the other service, or of its primary, and started after it. */
  BESIDE,
  GROUP,
  APART
}
