package io.pacekeeper.api;

/**
 * What the cluster does if an operation of a resource fails, like Pacemaker's {@code on-fail}.
 *
 * <p>By default, a failed service is restarted on its node, and its third failure moves it to
 * another node. That move requires {@link #RESTART} or {@link #FENCE} on both the start and the
 * operation that failed. It also requires that the cluster property {@code start-failure-is-fatal}
 * is not set at all.
 *
 * <p>With {@link #IGNORE}, {@link #STOP}, {@link #BLOCK} or {@link #STANDBY}, the cluster does not
 * retry a failed operation.
 *
 * <p>A failed demotion cannot be ignored, because the instance may still act as primary. So even
 * with {@code IGNORE}, the cluster stops that instance before it promotes another one. Only with
 * {@code BLOCK} is the instance left running, and it then remains the primary.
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
