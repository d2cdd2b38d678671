package io.pacekeeper.simulator.costs.draw;

/** The promotion scores that the copies of a primary report. */
public enum Scoring {
  /** A replica reports its entries, and the primary reports INFINITY, as the manual advises. */
  INFINITY,
  /** Each copy reports its entries, so the primary ties with an equal replica. */
  ENTRIES,
  /** No copy reports a score, so all copies tie. */
  NONE
}
