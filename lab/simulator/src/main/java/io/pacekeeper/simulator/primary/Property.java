package io.pacekeeper.simulator.primary;

/**
 * What must hold for a failing primary. A <em>cycle</em> is the time from one failure of a sick
 * copy to its next, and the <em>bound</em> is three minutes and three cycles.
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

  /** A cause on all nodes changes the primary of n copies at most 2n + 1 times in an hour. */
  FEW_CHANGES,

  /** If the checks of all copies fail for 20 s, the primary does not change. */
  NO_CHANGE
}
