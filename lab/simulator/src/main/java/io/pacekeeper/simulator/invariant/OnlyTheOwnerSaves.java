package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.HashMap;
import java.util.Map;

/** No checkpoints are written after a newer activation has begun, or after the lease has ended. */
public final class OnlyTheOwnerSaves implements Invariant {
  private final Map<String, Long> newest = new HashMap<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.CheckpointsReceived received) {
      newest.merge(received.resource(), received.token(), Math::max);
    } else if (happening instanceof Happening.Written written) {
      String process = written.process();
      for (DocumentChange change : written.changes()) {
        Stored after = change.after();
        if (process != null
            && after != null
            && after.document() instanceof CheckpointsDocument document) {
          if (document.token() < newest.getOrDefault(change.key().node(), 0L)) {
            throw new InvariantViolation(
                OnlyTheOwnerSaves.class, change + " comes after a newer activation");
          } else if (!holdsLease(process, world)) {
            throw new InvariantViolation(
                OnlyTheOwnerSaves.class, change + " comes after the lease of " + process);
          }
        }
      }
    }
  }

  private static boolean holdsLease(String process, World world) {
    Stored stored = world.stored(DocumentKey.lease(world.nodeOf(process)));
    return stored != null
        && stored.document() instanceof LeaseDocument lease
        && lease.state() == LeaseDocument.State.HELD
        && world.processOf(lease.incarnation()).equals(process);
  }
}
