package io.pacekeeper.core.controller.resources;

/**
 * A probe that could not tell whether its resource runs.
 *
 * @param againAtNanos when the node probes again
 * @param stop whether the node tries a stop, whose success would be a proof, too
 */
record FailedProbe(long againAtNanos, Stop stop) {
  /** How far the one attempt to stop the resource is. */
  enum Stop {
    UNTRIED,
    DUE,
    TRIED
  }

  FailedProbe with(Stop next) {
    return new FailedProbe(againAtNanos, next);
  }
}
