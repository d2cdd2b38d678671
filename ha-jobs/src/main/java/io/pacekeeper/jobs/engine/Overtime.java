package io.pacekeeper.jobs.engine;

/**
 * What a job does about a run that has exceeded its {@code timeout}, was interrupted, and still
 * goes on.
 */
enum Overtime {
  /** The normal case: the job has no run that hangs past its timeout. */
  NONE,
  /** The job waits for the timed-out run to end, because the job's runs must not overlap. */
  WAITS,
  /**
   * The job is stopped and started again without waiting for the timed-out run. The new start has a
   * higher fencing token, by which the application's database can refuse that run's late writes.
   */
  RESTARTS,
  /**
   * The job waits for the timed-out run, because too many abandoned runs of the job are still
   * running on this node.
   */
  AT_BOUND;

  /**
   * The most runs of a job that may still be running on one node after the job has stopped waiting
   * for them. Each such run holds a thread, and often a connection of a small pool.
   */
  private static final int MAX_LEFT_BEHIND = 3;

  static Overtime of(JobRules rules, int leftBehind) {
    if (!rules.mayOverlap()) {
      return WAITS;
    }
    return leftBehind < MAX_LEFT_BEHIND ? RESTARTS : AT_BOUND;
  }
}
