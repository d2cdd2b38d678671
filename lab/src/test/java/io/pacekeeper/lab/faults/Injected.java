package io.pacekeeper.lab.faults;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A fault that was injected.
 *
 * @param kind which
 * @param victim the node that it is for, empty if it is for the store
 * @param words what was done to whom
 * @param advance is called from the end of its time until it returns true
 * @param proof looks whether it is in effect, at the end of its time
 * @param heal takes it away
 */
record Injected(
    FaultKind kind,
    String victim,
    String words,
    BooleanSupplier advance,
    Supplier<Proof> proof,
    Runnable heal) {
  Injected(FaultKind kind, String victim, String words, Supplier<Proof> proof, Runnable heal) {
    this(kind, victim, words, () -> true, proof, heal);
  }

  /** Whether a fault was seen to be in effect, and by what. */
  record Proof(boolean shown, String words) {}
}
