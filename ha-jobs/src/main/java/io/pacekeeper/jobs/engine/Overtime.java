package io.pacekeeper.jobs.engine;

/**
 * What a job does about a run that ignores the interrupt of its timeout.
 *
 * <p>See {@code docs/decisions/0050-ends-of-runs.md}.
 */
enum Overtime {
  /** There is no such run. */
  NONE,
  /** The job waits, because its runs must not overlap. */
  WAITS,
  /** The job restarts: the stop leaves the run behind, and the start brings a higher token. */
  RESTARTS,
  /** The job waits, because it has left too many runs behind on this node. */
  AT_BOUND;

  /** Each of these runs holds a thread, and often a connection of a small pool. */
  private static final int MAX_LEFT_BEHIND = 3;

  static Overtime of(JobRules rules, int leftBehind) {
    if (!rules.mayOverlap()) {
      return WAITS;
    }
    return leftBehind < MAX_LEFT_BEHIND ? RESTARTS : AT_BOUND;
  }
}
