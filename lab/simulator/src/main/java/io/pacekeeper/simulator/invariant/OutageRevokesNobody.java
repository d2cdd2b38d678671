package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * After an outage of the store, no lease is revoked before its holder had the length of a lease to
 * reconnect. The first node that is back must not take the outage for the death of the others. A
 * lease that had already expired while the store was up may be revoked at once.
 */
public final class OutageRevokesNobody implements Invariant {
  /** By how much a node's clock may be too fast or too slow, as the lease's margin allows for. */
  private static final double DRIFT = 0.048;

  private long lostAtNanos = Long.MAX_VALUE;
  private long regainedAtNanos = Long.MIN_VALUE;
  private long outageNanos;

  /** When each lease was last written, or when the last outage ended if that was later. */
  private final Map<DocumentKey, Long> writtenAtNanos = new HashMap<>();

  /** For how long each lease had not been written when the last outage began. */
  private final Map<DocumentKey, Long> silentNanos = new HashMap<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.QuorumLost) {
      lostAtNanos = world.nanos();
      writtenAtNanos.forEach((key, at) -> silentNanos.put(key, lostAtNanos - at));
    } else if (happening instanceof Happening.QuorumRegained) {
      regainedAtNanos = world.nanos();
      outageNanos = regainedAtNanos - lostAtNanos;
      writtenAtNanos.replaceAll((_, _) -> regainedAtNanos);
    } else if (happening instanceof Happening.Written written) {
      for (DocumentChange change : written.changes()) {
        if (change.key().kind() == Kind.LEASE) {
          if (written.process() != null) {
            check(change, written.process(), world);
          }
          writtenAtNanos.put(change.key(), world.nanos());
        }
      }
    }
  }

  private void check(DocumentChange change, String process, World world) {
    LeaseDocument before = lease(change.before());
    LeaseDocument after = lease(change.after());
    if (before == null
        || after == null
        || after.state() != State.REVOKED
        || before.state() == State.REVOKED) {
      return;
    }
    double length = before.length().toNanos();
    long since = world.nanos() - regainedAtNanos;
    boolean sentBefore = since == 0; // What survived the former leader is done at once.
    boolean expiredBefore = silentNanos.getOrDefault(change.key(), 0L) > length;
    if (outageNanos > length / (1 - DRIFT) && !sentBefore && !expiredBefore && since < length) {
      throw new InvariantViolation(
          OutageRevokesNobody.class,
          process
              + " revokes "
              + change.key()
              + " only "
              + since / 1_000_000
              + " ms after an outage of "
              + outageNanos / 1_000_000
              + " ms");
    }
  }

  private static @Nullable LeaseDocument lease(@Nullable Stored stored) {
    return stored == null ? null : stored.as(LeaseDocument.class);
  }
}
