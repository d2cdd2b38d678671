package io.pacekeeper.api;

/**
 * What the cluster does if an operation of a resource fails, like Pacemaker's {@code on-fail}.
 *
 * <p>The cluster does not retry an operation whose reaction is {@link #IGNORE}, {@link #STOP},
 * {@link #BLOCK} or {@link #STANDBY}. The third failure moves a service only if its start and the
 * failed operation both have {@link #RESTART} or {@link #FENCE}, and the cluster does not set
 * {@code start-failure-is-fatal}.
 *
 * <p>After a failed demotion, the instance is stopped before another is promoted, even with {@code
 * IGNORE}. With {@code BLOCK}, it is left alone and keeps its role.
 */
public enum OnFail {
  /** Counts the failure, but continues as if the operation had succeeded. */
  IGNORE,
  /**
   * Leaves the resource alone on all nodes until an administrator cleans up the failure. If a stop
   * has failed, the cleanup tries it again. So if the stop itself has a bug, you have to shut the
   * node down, which then halts its JVM.
   */
  BLOCK,
  /** Stops the resource, and does not start it on any node. */
  STOP,
  /**
   * Stops the resource and starts it again, on the same node or another one. Default for all
   * operations but stop.
   */
  RESTART,
  /**
   * Demotes the instance and keeps it active; the cluster then promotes it or another one. Only for
   * promotions and for monitors of promoted instances.
   */
  DEMOTE,
  /** Moves all resources away from the node on which the operation failed. */
  STANDBY,
  /**
   * After a failed stop, fences the node: its JVM is halted, which ends everything that could not
   * be stopped. Default for stop. For any other operation, it acts like {@link #RESTART}.
   */
  FENCE
}
