package io.pacekeeper.simulator.invariant;

/** Thrown when an event breaks an invariant. */
public final class InvariantViolation extends RuntimeException {
  /** Makes one that says which invariant is violated, and how. */
  public InvariantViolation(Class<? extends Invariant> invariant, String how) {
    super(invariant.getSimpleName() + ": " + how);
  }
}
