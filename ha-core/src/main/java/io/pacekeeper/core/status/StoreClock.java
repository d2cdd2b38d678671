package io.pacekeeper.core.status;

import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseTimes;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the store's current time, which is needed to tell whether a lease has expired. Some
 * stores do not report their time, but only when each lease was last renewed.
 *
 * <p>Normally the latest renewal is close to the local time, and the local clock is used. If it is
 * not close, either the two clocks differ or all nodes have stopped renewing. To find out which,
 * the caller keeps reading for about one renewal interval. If a new renewal appears, its timestamp
 * is taken as the store's time.
 *
 * <p>One case goes unnoticed: all nodes stopped renewing a minute ago, say, and the local clock
 * happens to be a minute behind. The leases then look fresh.
 */
public final class StoreClock {
  /** How long a reader pauses before it reads again. */
  public static final Duration PAUSE = Duration.ofMillis(300);

  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  private @Nullable Instant firstNewest;
  private long sinceNanos;

  /** Returns the times with that of the store, or null if the caller has to read again first. */
  public @Nullable LeaseTimes complete(LeaseTimes times, Collection<Stored> documents, Moment now) {
    Instant newest = times.newest();
    Duration renewal = renewalInterval(documents);
    if (times.now() != null || newest == null || renewal == null || agrees(newest, renewal, now)) {
      return byReader(times, now);
    }
    if (firstNewest == null) {
      firstNewest = newest;
      sinceNanos = now.nanos();
    }
    Duration waited = Duration.ofNanos(now.nanos() - sinceNanos);
    if (!newest.equals(firstNewest)) {
      return times.at(newest);
    } else if (waited.compareTo(renewal.plus(renewal.dividedBy(4))) < 0
        && waited.compareTo(MAX_WAIT) < 0) {
      return null;
    }
    // If the reader's clock is behind, nothing tells for how long nobody has renewed.
    boolean behind = newest.isAfter(now.wall().minus(waited));
    return times.at(behind ? newest.plus(renewal.multipliedBy(LeaseOptions.RENEWALS)) : now.wall());
  }

  /**
   * The same for a node, which need not wait.
   *
   * @param renews whether it knows that its own lease is fresh
   */
  public static LeaseTimes ofNode(LeaseTimes times, boolean renews, Moment now) {
    Instant newest = times.newest();
    return times.now() == null && renews && newest != null
        ? times.at(newest)
        : byReader(times, now);
  }

  private static LeaseTimes byReader(LeaseTimes times, Moment now) {
    Instant newest = Objects.requireNonNullElse(times.newest(), now.wall());
    return times.now() != null ? times : times.at(newest.isAfter(now.wall()) ? newest : now.wall());
  }

  private static boolean agrees(Instant newest, Duration renewal, Moment now) {
    return Duration.between(newest, now.wall()).abs().compareTo(renewal.plus(renewal.dividedBy(2)))
        < 0;
  }

  /** Returns how often the member with the shortest lease renews it; null if there is no member. */
  private static @Nullable Duration renewalInterval(Collection<Stored> documents) {
    DocumentSet set = new DocumentSet(documents);
    return set.keys(DocumentKey.Kind.MEMBER).stream()
        .map(key -> set.get(DocumentKey.lease(key.node()), LeaseDocument.class))
        .filter(lease -> lease != null && lease.state() == LeaseDocument.State.HELD)
        .map(lease -> Objects.requireNonNull(lease).length().dividedBy(LeaseOptions.RENEWALS))
        .min(Comparator.naturalOrder())
        .orElse(null);
  }
}
