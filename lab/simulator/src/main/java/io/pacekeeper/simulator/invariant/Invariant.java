package io.pacekeeper.simulator.invariant;

/** A rule that must hold after every event. An instance sees one history, in order. */
public interface Invariant {
  /**
   * Takes in what has just happened.
   *
   * @throws InvariantViolation if it must not
   */
  void check(Happening happening, World world);
}
