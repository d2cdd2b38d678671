package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How long one version of a lease has been waited for. It is a duration, so it needs no common
 * clock, and stays true for every later reader.
 *
 * <p>A local file would need the same folder and monotonic clock, which a replaced pod lacks. A
 * write into the lease would cost the holder a lease that it could still have renewed. The age is
 * stored twice per lease length once the renewals have lapsed. So a restart loses up to half a
 * lease plus the time without a JVM, and a JVM that lives for less than a lease adds nothing.
 *
 * @param incarnation the holder of the lease
 * @param written the store's transaction that wrote the version
 * @param atLeast how long that was ago at least, by the clocks of observers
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
