package io.pacekeeper.core.status;

import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.LeaseDocument;
import java.time.Duration;

/**
 * Classifies a lease by the time since its last renewal, for the status.
 *
 * <p>A lease should count as {@link #TOO_OLD} by the time that its node begins to stop its
 * services. But the node measures the age from when it sent the renewal, and the status measures it
 * from when the store received the renewal. So a slow renewal can make the status lag behind the
 * node. With the default settings, that happens only if the renewal took over 1.5 s to arrive.
 */
public enum Freshness {
  FRESH,
  /** The status warns. */
  LATE,
  /** Its node has begun to stop its services, unless it has witnesses. */
  TOO_OLD;

  /** Judges a lease that was last written this long ago. */
  public static Freshness of(LeaseDocument lease, Duration age) {
    if (lease.state() != LeaseDocument.State.HELD || age.compareTo(LATE.from(lease)) < 0) {
      return FRESH;
    }
    return age.compareTo(TOO_OLD.from(lease)) < 0 ? LATE : TOO_OLD;
  }

  /** Returns the time after a renewal from which a lease has this age. */
  public Duration from(LeaseDocument lease) {
    Duration length = lease.length();
    LeaseOptions terms =
        LeaseOptions.ofLength(
            length.compareTo(LeaseOptions.SHORTEST) < 0 ? LeaseOptions.SHORTEST : length);
    Duration half = length.dividedBy(2);
    // A node that misses the answer to its last renewal stops that much earlier, and its clock may
    // be fast.
    Duration earliestStop = terms.riddenOut().multipliedBy(7).dividedBy(8);
    return switch (this) {
      case FRESH -> Duration.ZERO;
      case LATE -> half.compareTo(earliestStop) < 0 ? half : earliestStop;
      case TOO_OLD -> terms.riddenOut().plus(terms.renewEvery());
    };
  }
}
