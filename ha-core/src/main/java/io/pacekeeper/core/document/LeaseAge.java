package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A stored note of how long a lost node's lease has gone without a renewal. If peers may be
 * extending that lease, other nodes have to wait a long time for it to expire. With this note, a
 * waiting node whose JVM restarts can continue the wait instead of starting over.
 *
 * <p>The note holds a duration and not a point in time, so the nodes need no common clock. It is
 * stored in the lost node's {@link FencingDocument}. It cannot be in the lease, because the holder
 * loses its lease as soon as another node writes it.
 *
 * <p>A waiting JVM first watches the lease for about one lease length, and then updates the note
 * about twice per lease length. After a restart, the time since the last update has to be waited
 * again.
 *
 * @param incarnation the holder of the lease
 * @param written the store's transaction that last wrote the lease
 * @param atLeast a lower bound for the time since that write, by the clocks of the waiting nodes
 */
public record LeaseAge(String incarnation, long written, Duration atLeast) {
  public LeaseAge {
    atLeast = Durations.atMostTenYears(atLeast);
  }

  /** Returns the age of this version of a lease by a node's fencing document, or zero. */
  public static Duration of(Stored lease, @Nullable FencingDocument fencing) {
    LeaseAge age = fencing == null ? null : fencing.leaseAge();
    return age != null
            && age.written == lease.modified()
            && lease.document() instanceof LeaseDocument read
            && read.incarnation().equals(age.incarnation)
        ? age.atLeast
        : Duration.ZERO;
  }
}
