package io.pacekeeper.api;

/** What happens to an active resource when its ticket is revoked. */
public enum LossPolicy {
  /** The resource is stopped. */
  STOP,
  /** Promoted instances are demoted. Unpromoted instances need no ticket. */
  DEMOTE,
  /** The nodes on which the resource is active are fenced. */
  FENCE,
  /** The resource stays as it is, but is not started again. */
  FREEZE
}
