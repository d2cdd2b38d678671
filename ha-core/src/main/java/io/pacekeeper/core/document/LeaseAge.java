package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long observers have already waited for one version of a lease to expire. It is stored so that
 * a restarted JVM can continue the wait. A duration needs no common clock, and stays a valid lower
 * bound for every later reader.
 *
 * <p>The age is not stored in the lease itself, because that write would take the lease from a
 * holder that could still renew it. It is stored twice per lease length once the renewals have
 * stopped. So a restart loses up to half a lease plus the time without a JVM, and a JVM that lives
 * for less than a lease adds nothing.
 *
 * @param incarnation the holder of the lease
 * @param written the store's transaction that wrote this version of the lease
 * @param atLeast a lower bound for the time since that write, by the clocks of the observers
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
