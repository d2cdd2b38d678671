package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.testkit.store.DocumentChange;

/** No node takes a stale read, an outage or a damaged document for a store that went back. */
public final class OnlyLostWritesCountAsRollback implements Invariant {
  private boolean wentBack;

  @Override
  public void check(Happening happening, World world) {
    wentBack |=
        happening instanceof Happening.StoreWentBack
            || happening instanceof Happening.ReplicaPromoted;
    if (!wentBack && happening instanceof Happening.Written written) {
      for (DocumentChange change : written.changes()) {
        Stored after = change.after();
        if (after != null
            && after.document() instanceof TermDocument term
            && !term.hold().isZero()) {
          throw new InvariantViolation(
              OnlyLostWritesCountAsRollback.class, written.process() + " writes " + term);
        }
      }
    }
  }
}
