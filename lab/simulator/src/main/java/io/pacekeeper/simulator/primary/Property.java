package io.pacekeeper.simulator.primary;

/**
 * What must hold for a failing primary. A <em>cycle</em> is the time from one failure of a sick
 * copy to its next, and the <em>bound</em> is three minutes and three cycles.
 *
 * <p>Two sick nodes get four times the bound. Cycles of five minutes or more are exempt from the
 * takeover, because such failures never add up. A lost node, a pin or a command may give the role
 * to another copy than the best. A primary that had run for a minute before its failure need not
 * give way to a copy that is behind. A cause of 20 s on all nodes may change the primary if a
 * replica is ahead of it.
 *
 * <p>A sickness that shows only in the primary's role limits two properties. No replica fails then,
 * so a cause of 20 s on all nodes looks like a sick primary, and may change it. And after all
 * copies have had their turns, none can show that it would now work, so the status only has to name
 * the switchover. The same holds for an address that has had its turn on each node, if the checks
 * of the replicas need a primary.
 *
 * <p>The number of changes is not checked for two primaries with scores that move, because the
 * replicas pass one primary while it restarts, and take over for their scores.
 */
enum Property {
  /** Within the bound, a working copy takes over if that loses nothing, or if it never fails. */
  TAKEOVER,

  /** Otherwise the status names a move that is accepted and helps, or the forbidding constraint. */
  ADVICE,

  /** There is a primary again soon after the cause has ended. */
  RECOVERY,

  /** Without a lost node or a command, the role goes only to the best of the other copies. */
  BEST_COPY,

  /** A copy that is behind gets the role only if it is stable, or the primary cannot start. */
  NO_LOSS,

  /**
   * A primary that had run for a minute before its check failed loses no entries to a successor.
   */
  WORKING_PRIMARY,

  /**
   * If the primary's node is gone, the best running copy takes over, whatever has failed before.
   */
  BEST_HEIR,

  /** After all nodes were down, the role waits five minutes for the last primary, and says so. */
  LAST_PRIMARY,

  /** A cause on all nodes changes the primary of n copies at most 2n + 1 times in an hour. */
  FEW_CHANGES,

  /** If the checks of all copies fail for 20 s, the primary does not change. */
  NO_CHANGE
}
