package io.pacekeeper.core.controller.dc.nodes;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.history.HistoryWriter;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.Pauses;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.lease.LeaseObservation;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Warns when a member has not renewed its lease for half the lease's length, so that administrators
 * know before the member's services are moved. Time during which this JVM was paused does not
 * count, because the member may have made renewals that this node has not read yet.
 */
public final class SilentLeaseWarnings {
  private final NodeIdentity self;
  private final Documents documents;
  private final Outbox out;
  private final LeaseObservations observations;
  private final HistoryWriter history;
  private final Pauses pauses;

  /** For each warning, since when the lease has not been renewed. */
  private final Map<String, Long> told = new HashMap<>();

  private long wakeAtNanos;

  public SilentLeaseWarnings(
      NodeIdentity self,
      Documents documents,
      Outbox out,
      LeaseObservations observations,
      HistoryWriter history,
      Pauses pauses) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.observations = observations;
    this.history = history;
    this.pauses = pauses;
    this.wakeAtNanos = Long.MAX_VALUE;
  }

  /** Checks the leases of all members. */
  public void advance(Moment now) {
    wakeAtNanos = Long.MAX_VALUE;
    for (Stored member : documents.all(Kind.MEMBER)) {
      String node = member.key().node();
      LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
      LeaseObservation seen = observations.get(node);
      if (node.equals(self.node())
          || lease == null
          || seen == null
          || lease.state() != LeaseDocument.State.HELD) {
        told.remove(node);
        continue;
      }
      look(node, lease, seen, now);
    }
  }

  private void look(String node, LeaseDocument lease, LeaseObservation seen, Moment now) {
    long since = seen.sinceNanos();
    Long last = told.get(node);
    if (last != null && last != since) {
      told.remove(node);
      history.renewed(node);
      last = null;
    }
    long at = since + lease.length().toNanos() / 2 + pauses.since(since);
    if (last != null) {
      return;
    }
    if (now.nanos() - at < 0) {
      wakeAtNanos = WakeTimes.earlier(wakeAtNanos, at);
      return;
    }
    told.put(node, since);
    String text =
        "%s has not renewed its lease for %s ms: if it does not within %s ms more, its services are started elsewhere"
            .formatted(
                node,
                Duration.ofNanos(now.nanos() - since).toMillis(),
                Duration.ofNanos(Math.max(0, seen.dueAtNanos() - now.nanos())).toMillis());
    if (!lease.witnesses().isEmpty()) {
      text += ", unless its witnesses still hear from it";
    }
    history.lease(node, text);
    out.publish(new ClusterEvent.Warned(self.node(), text, Warning.Kind.LEASE));
  }

  public long wakeAtNanos() {
    return wakeAtNanos;
  }
}
