package io.pacekeeper.jobs.engine;

/**
 * What a job does about a run that ignores the interrupt of its timeout.
 *
 * <p>See {@code docs/decisions/0050-ends-of-runs.md}.
 */
enum Overtime {
  /** No run has ignored the interrupt of its timeout. */
  NONE,
  /** The job waits for the timed-out run to end, because the job's runs must not overlap. */
  WAITS,
  /**
   * The job restarts: the stop abandons the timed-out run, and the start brings a higher fencing
   * token, which keeps that run's writes out.
   */
  RESTARTS,
  /**
   * The job waits for the timed-out run, because too many abandoned runs of the job are still
   * running on this node.
   */
  AT_BOUND;

  /**
   * The most abandoned runs that a job may have on one node. Each abandoned run holds a thread, and
   * often a connection of a small pool.
   */
  private static final int MAX_LEFT_BEHIND = 3;

  static Overtime of(JobRules rules, int leftBehind) {
    if (!rules.mayOverlap()) {
      return WAITS;
    }
    return leftBehind < MAX_LEFT_BEHIND ? RESTARTS : AT_BOUND;
  }
}
