package io.pacekeeper.core.promise;

import com.google.common.collect.Iterables;
import com.google.common.collect.Ordering;
import io.pacekeeper.core.cib.AttributeValue;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.LeaseObservation;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@code max-lease} at least as long as any node may run on promises. So whoever waits for a
 * deleted or damaged lease also waits for its promises.
 */
public final class OutageLimits {
  private OutageLimits() {}

  /** Returns whether a node with this limit may list witnesses. */
  public static boolean allows(@Nullable ConfigDocument config, Duration limit) {
    return config != null && limit.compareTo(config.options().maxLease()) <= 0;
  }

  /** Returns the limit that a lease or a member document needs, or zero. */
  public static Duration neededBy(Stored stored) {
    if (stored.document() instanceof LeaseDocument lease) {
      return lease.witnesses().limit();
    }
    PeerEndpoint peer = stored.document() instanceof MemberDocument member ? member.peer() : null;
    return peer == null ? Duration.ZERO : peer.limit();
  }

  /**
   * Returns the step by which a DC raises {@code max-lease} for a member, or null if none needs it.
   */
  public static Transaction.@Nullable Step raise(Documents documents, String dc, Instant now) {
    Stored stored = documents.get(DocumentKey.CONFIG);
    if (stored == null || !(stored.document() instanceof ConfigDocument config)) {
      return null;
    }
    for (Stored member : documents.all(DocumentKey.Kind.MEMBER)) {
      Duration limit = neededBy(member);
      if (limit.compareTo(config.options().maxLease()) > 0) {
        String value = AttributeValue.durationOf(limit);
        String what = "max-lease=%s, the outage limit of %s".formatted(value, member.key().node());
        ConfigDocument raised =
            config.withOptions(ClusterProperty.of("max-lease").set(config.options(), value));
        return new Transaction.Set(
            stored.key(),
            stored.version(),
            raised.with(new ChangeNote(dc, "the DC", now, dc, what)));
      }
    }
    return null;
  }

  /** Returns the {@code max-lease} that a node needs, or zero if the default is enough. */
  public static Duration beyondDefault(Duration lease, @Nullable PeerEndpoint peer) {
    Duration needed = peer == null ? lease : Ordering.natural().max(lease, peer.limit());
    return needed.compareTo(ClusterOptions.DEFAULTS.maxLease()) > 0 ? needed : Duration.ZERO;
  }

  /**
   * Returns how long a missing or unreadable lease may last. The configuration may have been lost
   * with it, and an older holder names no limit in its report. So every limit in these documents
   * counts.
   */
  public static Duration maxLease(Duration configured, Iterable<Stored> documents) {
    Duration longest = configured;
    for (Stored stored : documents) {
      longest = Ordering.natural().max(longest, neededBy(stored));
    }
    return longest;
  }

  /** Returns how long the lost lease of a node may last. The observer's own limit counts, too. */
  public static Duration maxLease(
      String node,
      @Nullable ConfigDocument config,
      Documents documents,
      @Nullable PeerEndpoint own) {
    Duration configured = (config == null ? ClusterOptions.DEFAULTS : config.options()).maxLease();
    Duration named = LeaseObservation.maxLeaseOf(node, configured, documents::get);
    return maxLease(
        own == null ? named : Ordering.natural().max(named, own.limit()),
        Iterables.concat(
            documents.all(DocumentKey.Kind.LEASE), documents.all(DocumentKey.Kind.MEMBER)));
  }
}
