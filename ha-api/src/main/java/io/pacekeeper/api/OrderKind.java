package io.pacekeeper.api;

/** How strict an ordering constraint is, like Pacemaker's {@code kind}. */
public enum OrderKind {
  /**
   * The second resource is active only while the first one is, and stops when the first one stops.
   */
  MANDATORY,
  /** The order applies only if both resources start, or stop, at the same time. */
  OPTIONAL,
  /** The two resources never start or stop at the same time; either may go first. */
  SERIALIZE
}
