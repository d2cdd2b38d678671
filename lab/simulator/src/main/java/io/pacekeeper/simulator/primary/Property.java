package io.pacekeeper.simulator.primary;

/**
 * The properties that the cluster must have when a primary keeps failing. A <em>cycle</em> is the
 * time from one failure of an affected instance to its next. The <em>bound</em> is three minutes
 * plus three cycles, or four times that if two nodes are affected.
 *
 * <p>{@link Incident} and {@link Database} explain the exemptions where they check each property.
 */
enum Property {
  /**
   * Within the bound, a working replica takes over if that loses no entries, or if that replica
   * never fails.
   */
  TAKEOVER,

  /**
   * If no replica has to take over, the status advises a move that is accepted and helps, or names
   * the constraint that forbids one.
   */
  ADVICE,

  /** There is a primary again soon after the fault has ended. */
  RECOVERY,

  /** Unless a node is lost or an administrator chooses, only the best replica is promoted. */
  BEST_COPY,

  /** A lagging replica is promoted only if it is stable, or if the primary cannot start. */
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
