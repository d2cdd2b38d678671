package io.pacekeeper.api;

/** The condition under which a resource may start, like Pacemaker's {@code requires}. */
public enum Requires {
  /**
   * None. The resource may run on two nodes at the same time; the node logs a warning when it
   * joins.
   */
  NOTHING,
  /**
   * The cluster has a quorum. The resource may run on two nodes at the same time; the node logs a
   * warning when it joins.
   */
  QUORUM,
  /**
   * The cluster has a quorum, and every node that could still run the resource is fenced. Default.
   */
  FENCING
}
