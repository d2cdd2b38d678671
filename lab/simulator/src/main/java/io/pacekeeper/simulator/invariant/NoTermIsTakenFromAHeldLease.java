package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.testkit.store.DocumentChange;
import org.jspecify.annotations.Nullable;

/** A node replaces the DC only if the DC's lease is over, or can never be renewed again. */
public final class NoTermIsTakenFromAHeldLease implements Invariant {
  @Override
  public void check(Happening happening, World world) {
    if (!(happening instanceof Happening.Written written) || written.process() == null) {
      return;
    }
    for (DocumentChange change : written.changes()) {
      if (document(change.before()) instanceof TermDocument before
          && document(change.after()) instanceof TermDocument after
          && !after.incarnation().equals(before.incarnation())
          && document(world.stored(DocumentKey.lease(before.node()))) instanceof LeaseDocument lease
          && lease.incarnation().equals(before.incarnation())
          && lease.state() == State.HELD) {
        throw new InvariantViolation(
            NoTermIsTakenFromAHeldLease.class,
            written.process() + " takes the term, but " + before.node() + " holds its lease");
      }
    }
  }

  private static @Nullable Document document(@Nullable Stored stored) {
    return stored == null ? null : stored.document();
  }
}
