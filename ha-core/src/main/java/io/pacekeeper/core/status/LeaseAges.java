package io.pacekeeper.core.status;

import com.google.common.collect.Sets;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseTimes;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Classifies each lease by its age, so that the status can show a lost node even if there is no DC.
 * The status warns after about half of a lease, and shows the node as unclean from when the node
 * begins to stop its services. On PostgreSQL, this needs version 2 of the schema.
 *
 * <p>Commands decide without these ages, which rest on wall clocks.
 */
final class LeaseAges {
  private final LeaseTimes times;
  private final SortedMap<String, Freshness> stale = new TreeMap<>();

  /** The nodes that hold a lease whose age is known. */
  private final Set<String> held = new HashSet<>();

  /** The members whose leases are too old only because they may not renew them yet. */
  private final SortedMap<String, MemberDocument> waiting = new TreeMap<>();

  LeaseAges(Collection<Stored> documents, LeaseTimes times) {
    this.times = times;
    Instant now = times.now();
    for (Stored stored : documents) {
      Instant written = times.written().get(stored.key().node());
      if (now != null && written != null && stored.document() instanceof LeaseDocument lease) {
        stale.put(stored.key().node(), Freshness.of(lease, Duration.between(written, now)));
        if (lease.state() == LeaseDocument.State.HELD) {
          held.add(stored.key().node());
        }
      }
    }
    stale.values().removeIf(Freshness.FRESH::equals);
    for (Stored stored : documents) {
      String node = stored.key().node();
      if (stale.get(node) == Freshness.TOO_OLD
          && stored.document() instanceof MemberDocument member
          && awaitsOthers(node, member, documents)) {
        waiting.put(node, member);
      }
    }
  }

  /**
   * After a failover of the database, no node renews its lease until all have reached the new
   * primary. That wait ends with the longest lease, so an older notice is that of a dead node.
   */
  private boolean awaitsOthers(String node, MemberDocument member, Collection<Stored> documents) {
    String notice = member.notice();
    Duration age = age(node).orElseThrow();
    return notice != null
        && StoredText.awaitsOthers(notice)
        && documents.stream()
            .anyMatch(one ->
                one.document() instanceof LeaseDocument lease
                    && !lease.state().isOver()
                    && age.compareTo(lease.longestWait()) < 0);
  }

  /**
   * Returns the member document of a node that is not lost, but waits for others on a new primary;
   * else null. It cannot report meanwhile, so its services count as those of a lost node.
   */
  @Nullable MemberDocument waiting(String node) {
    return waiting.get(node);
  }

  /** A session can outlast its lease. Such a node is shown as if that session had ended. */
  List<Stored> withoutLostMembers(Collection<Stored> documents) {
    return documents.stream()
        .filter(one ->
            one.key().kind() != DocumentKey.Kind.MEMBER
                || stale.get(one.key().node()) != Freshness.TOO_OLD)
        .toList();
  }

  /** Returns whether the age of a node's lease is known. */
  boolean judges(String node) {
    return times.now() != null && times.written().containsKey(node);
  }

  /** Returns how long ago a node's lease was last written, if that is known. */
  Optional<Duration> age(String node) {
    Instant now = times.now();
    Instant written = times.written().get(node);
    return now == null || written == null
        ? Optional.empty()
        : Optional.of(Duration.between(written, now));
  }

  /** Returns the second in which a node's lease was last written, or null if that is unknown. */
  @Nullable Instant lastWrite(String node) {
    Instant written = times.written().get(node);
    return written == null ? null : written.truncatedTo(ChronoUnit.SECONDS);
  }

  /**
   * Returns since when a node that is no member has been away, or null if that is unknown. A
   * renewal that is not overdue does not tell: after an outage, a node renews its lease just before
   * it becomes a member again.
   */
  @Nullable Instant awaySince(String node) {
    return held.contains(node) && !stale.containsKey(node) ? null : lastWrite(node);
  }

  void addTo(Warnings warnings) {
    waiting.forEach((node, member) ->
        warnings.add(
            Warning.Kind.STORE,
            node,
            Problem.stored(String.valueOf(member.notice())).after(node + ": ")));
    Sets.difference(stale.keySet(), waiting.keySet())
        .forEach(node ->
            warnings.add(
                Warning.Kind.LEASE,
                node,
                "%s has not renewed its lease since %s".formatted(node, lastWrite(node)),
                LeaseWarnings.REMEDY));
  }
}
