package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import java.time.Duration;

/**
 * Tells when a cluster has had time enough for the next step of a fencing. Time counts only while
 * one DC renews its lease, nothing new fails, and no device is at work.
 */
final class FencingDeadline {
  /** The longest pause between two rounds, and some time for delays and decisions. */
  private static final Duration PAUSE = Duration.ofSeconds(45);

  private final Duration timeouts;
  private long longestLeaseNanos;
  private String dc = "";
  private long renewedNanos;
  private long calmSinceNanos;
  private int calls;

  FencingDeadline(Duration timeouts) {
    this.timeouts = timeouts;
  }

  void observe(Happening happening, World world) {
    Renewal renewal = Renewal.of(happening, world);
    if (renewal != null) {
      renewed(renewal, world);
    } else if (happening instanceof Happening.DeviceCalled) {
      calls++;
    } else if (happening instanceof Happening.DeviceFinished) {
      calls--;
      calmSinceNanos = world.nanos();
    } else if (happening instanceof Happening.Fault) {
      calmSinceNanos = world.nanos();
    }
  }

  private void renewed(Renewal renewal, World world) {
    LeaseDocument lease = renewal.lease();
    longestLeaseNanos = Math.max(longestLeaseNanos, lease.longestWait().toNanos());
    Stored stored = world.stored(DocumentKey.TERM);
    if (stored != null
        && stored.document() instanceof TermDocument term
        && term.incarnation().equals(lease.incarnation())) {
      if (!dc.equals(lease.incarnation())
          || world.nanos() - renewedNanos > lease.length().toNanos() / 4) {
        calmSinceNanos = world.nanos();
      }
      dc = lease.incarnation();
      renewedNanos = world.nanos();
    }
  }

  /** Returns whether a step that has been due since then is late, if it may take so much more. */
  boolean hasPassed(long sinceNanos, Duration more) {
    // One lease to end, two to return, and one for a caller that has vanished.
    long allowed = 4 * longestLeaseNanos + timeouts.plus(PAUSE).plus(more).toNanos();
    return calls == 0 && renewedNanos - Math.max(sinceNanos, calmSinceNanos) > allowed;
  }
}
