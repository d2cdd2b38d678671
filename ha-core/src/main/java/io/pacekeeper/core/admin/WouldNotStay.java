package io.pacekeeper.core.admin;

import io.pacekeeper.api.ChangeRefusedException;

/**
 * The cause of the refusal of a move that needs a constraint to last. Its message has no remedy, so
 * that a tool can add its own word for a sticky move.
 */
public final class WouldNotStay extends Exception {
  private static final long serialVersionUID = 1;

  private WouldNotStay(String fact) {
    super(fact, null, false, false);
  }

  static ChangeRefusedException refusal(String fact) {
    ChangeRefusedException refusal =
        Refusals.nothingChanged(
            fact + "; to keep it there with a constraint, make the move sticky (in pk: --sticky)");
    refusal.initCause(new WouldNotStay(fact));
    return refusal;
  }
}
