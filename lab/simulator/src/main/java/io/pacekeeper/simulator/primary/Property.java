package io.pacekeeper.simulator.primary;

/**
 * The properties that the cluster must have when a primary keeps failing. A <em>cycle</em> is the
 * time from one failure of an affected instance to its next. The <em>bound</em> is the time allowed
 * for a takeover: three minutes plus three cycles, or four times that if two nodes are affected.
 *
 * <p>Some properties have exceptions, which are explained at the checks in {@link Incident} and
 * {@link Database}.
 */
enum Property {
  /**
   * A working replica takes over within the bound that is defined above. If the takeover would lose
   * entries, it is required only if that replica never fails.
   */
  TAKEOVER,

  /**
   * If a failing primary is not replaced automatically, the status suggests a move. When an
   * administrator requests that move, a working replica takes over. If a constraint forbids every
   * move, the status names that constraint instead.
   */
  ADVICE,

  /** There is a primary again soon after the fault has ended. */
  RECOVERY,

  /**
   * Only the replica with the most entries is promoted, unless a node is lost or an administrator
   * chooses the primary.
   */
  BEST_REPLICA,

  /**
   * A replica with fewer entries than the primary is promoted only if that replica has had no
   * failure in the last several minutes, or if the primary cannot start.
   */
  NO_LOSS,

  /**
   * A primary that had run for a minute before its check failed is not replaced by a replica with
   * fewer entries.
   */
  WORKING_PRIMARY,

  /**
   * If the primary's node is lost, the best running replica takes over, despite earlier failures.
   */
  BEST_HEIR,

  /**
   * After all nodes were down, the cluster waits five minutes for the last primary before it
   * promotes another instance, and the status says so.
   */
  LAST_PRIMARY,

  /** With n instances, a fault on all nodes changes the primary at most 2n + 1 times an hour. */
  FEW_CHANGES,

  /** If the checks of all instances fail for 20 s, the primary does not change. */
  NO_CHANGE
}
