package io.pacekeeper.api;

/**
 * What the cluster does if an operation of a resource fails, like Pacemaker's {@code on-fail}.
 *
 * <p>By default, a service restarts after a failure, and moves to another node at its third
 * failure. It moves only if both its start and the failed operation are set to {@link #RESTART} or
 * {@link #FENCE}, and the cluster does not set {@code start-failure-is-fatal}. With {@link
 * #IGNORE}, {@link #STOP}, {@link #BLOCK} or {@link #STANDBY}, the cluster does not retry a failed
 * operation.
 *
 * <p>After a failed demotion, the instance is stopped before another one is promoted, even with
 * {@code IGNORE}. With {@code BLOCK}, the instance is left alone and keeps its role.
 */
public enum OnFail {
  /** Counts the failure, but continues as if the operation had succeeded. */
  IGNORE,
  /**
   * Leaves the resource alone on all nodes until an administrator cleans up the failure. If the
   * failed operation was the stop, the cleanup calls the stop again. If that stop can never
   * succeed, the only way out is to shut the node down, which halts its JVM.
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
