package io.pacekeeper.core.node;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.Prohibitions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Confirmed;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Witnesses;
import io.pacekeeper.core.lease.LeaseObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that a command waits for after it has forbidden something. A node is done when its
 * report confirms the change, or when its lease has ended: a node reads the documents again before
 * it acts under a new lease.
 *
 * <p>While anything is in maintenance or unmanaged, the command also waits for a node that has lost
 * the store and is kept alive by its peers, because that node could still monitor or stop a
 * resource.
 */
public final class NodeConfirmations {
  /** A node that has one of these documents could be active. */
  private static final Set<Kind> TRACES = Set.of(Kind.LEASE, Kind.MEMBER, Kind.ORDERS, Kind.REPORT);

  /** The versions that each open node has to confirm. */
  private final SortedMap<String, Confirmed> open = new TreeMap<>();

  private final Map<String, LeaseObservation> leases = new HashMap<>();
  private final SortedSet<String> onPromises = new TreeSet<>();

  /**
   * Begins to wait. Call {@link #update} next, with the same documents or newer ones.
   *
   * @param documents all documents, read after the change was written
   * @param affected the nodes that the change applies to
   */
  public NodeConfirmations(Collection<Stored> documents, Predicate<String> affected) {
    Reading reading = new Reading(documents);
    for (Stored stored : documents) {
      String node = stored.key().node();
      if (TRACES.contains(stored.key().kind()) && affected.test(node)) {
        open.put(node, reading.versions(node));
      }
    }
  }

  /**
   * Takes in a reading of all documents.
   *
   * @param sentNanos the monotonic time before it was asked for
   * @param answeredNanos the monotonic time after it arrived
   */
  public void update(
      Collection<Stored> documents, long sentNanos, long answeredNanos, Instant now) {
    Reading reading = new Reading(documents);
    ConfigDocument config =
        Objects.requireNonNullElse(
            reading.get(DocumentKey.CONFIG, ConfigDocument.class), ConfigDocument.EMPTY);
    for (String node : Set.copyOf(open.keySet())) {
      LeaseObservation lease =
          LeaseObservation.of(
              leases.get(node),
              reading.documents().get(DocumentKey.lease(node)),
              LeaseObservation.maxLeaseOf(
                  node, config.options().maxLease(), reading.documents()::get),
              answeredNanos);
      leases.put(node, lease);
      if (lease.hasLapsed(sentNanos) || isDone(node, reading)) {
        open.remove(node);
      }
    }
    if (!open.isEmpty()) {
      DirectivesDocument directives = reading.get(DocumentKey.DIRECTIVES, DirectivesDocument.class);
      EffectiveResources effective =
          EffectiveResources.of(
              config, Objects.requireNonNullElse(directives, DirectivesDocument.EMPTY), now);
      for (String node : Set.copyOf(open.keySet())) {
        Prohibitions forbidden = reading.prohibitions(effective, node, now);
        if (cannotBreak(node, forbidden, sentNanos)) {
          open.remove(node);
          if (!forbidden.isEmpty()) {
            onPromises.add(node);
          }
        }
      }
    }
  }

  /**
   * A node on which nothing is forbidden confirms nothing. One on promises starts nothing, but
   * still monitors and stops.
   */
  private boolean cannotBreak(String node, Prohibitions forbidden, long nanos) {
    LeaseObservation lease = Objects.requireNonNull(leases.get(node));
    return forbidden.isEmpty()
        || (!forbidden.forbidsAStop() && lease.ofRenewals().hasLapsed(nanos));
  }

  /** A witness that has the store refuses a node that has none, and then revokes its lease. */
  private static long endsWithin(LeaseObservation lease) {
    return Math.min(lease.longestWaitNanos(), Witnesses.PATIENCE.toNanos() + 2 * lease.waitNanos());
  }

  private boolean isDone(String node, Reading reading) {
    LeaseDocument lease = reading.get(DocumentKey.lease(node), LeaseDocument.class);
    if (lease == null) {
      return TRACES.stream()
          .noneMatch(kind -> reading.documents().containsKey(new DocumentKey(kind, node)));
    }
    if (lease.state().isOver()) {
      return true;
    }
    ReportDocument report = reading.get(DocumentKey.report(node), ReportDocument.class);
    if (report == null || !report.incarnation().equals(lease.incarnation())) {
      return false;
    }
    Confirmed confirmed = report.confirmed();
    return confirmed != null
        && (confirmed.covers(Objects.requireNonNull(open.get(node)))
            || confirmed.covers(reading.versions(node)));
  }

  /** Returns the nodes on which a forbidden operation could still begin. */
  public SortedSet<String> open() {
    return ImmutableSortedSet.copyOf(open.keySet());
  }

  /** Returns the nodes that start nothing, but may keep running what the change should stop. */
  public SortedSet<String> onPromises() {
    return ImmutableSortedSet.copyOf(onPromises);
  }

  /** Returns how long it takes at most to see that an open node has not renewed its lease. */
  public Duration maxLease() {
    return Duration.ofNanos(
        open.keySet().stream()
            .map(leases::get)
            .filter(Objects::nonNull)
            .mapToLong(NodeConfirmations::endsWithin)
            .max()
            .orElse(0));
  }

  private record Reading(Map<DocumentKey, Stored> documents) {
    Reading(Collection<Stored> all) {
      this(Maps.uniqueIndex(all, Stored::key));
    }

    <D extends Document> @Nullable D get(DocumentKey key, Class<D> type) {
      Stored stored = documents.get(key);
      return stored == null ? null : stored.as(type);
    }

    Confirmed versions(String node) {
      return new Confirmed(
          version(DocumentKey.CONFIG),
          version(DocumentKey.DIRECTIVES),
          version(DocumentKey.node(node)));
    }

    private long version(DocumentKey key) {
      Stored stored = documents.get(key);
      return stored == null || stored.problem() != null ? 0 : stored.modified();
    }

    Prohibitions prohibitions(EffectiveResources effective, String node, Instant now) {
      NodeDocument settings = get(DocumentKey.node(node), NodeDocument.class);
      return Prohibitions.of(
          effective,
          node,
          Objects.requireNonNullElse(settings, NodeDocument.EMPTY),
          get(DocumentKey.member(node), MemberDocument.class),
          now);
    }
  }
}
