package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long other nodes have already waited for a lease to expire since its last renewal. The age is
 * stored so that a waiting node can continue the wait after its JVM restarts. It is a duration and
 * not a time, so it needs no common clock, and is a valid lower bound for every later reader.
 *
 * <p>The age is not stored in the lease itself, because writing the lease would take it from a
 * holder that could still renew it.
 *
 * <p>Once the renewals have stopped, the age is stored every half lease length. So a restart loses
 * up to half a lease of waiting, plus the time for which the JVM was down. A JVM that runs for less
 * than one lease length adds nothing to the age.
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
