package io.pacekeeper.core.controller.dc.fencing;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.SwitchMark;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.fencing.FencingRequests;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Removes each {@link SwitchMark} that no fencing in progress removes: this node's mark when a call
 * has outlasted its request, and the mark of a vanished caller when its time is over. Neither write
 * needs the term, because a caller may have ceased to be DC.
 */
final class MarkRemoval {
  /** How long a write waits for its document to be read again. */
  private static final long READ_NANOS = Duration.ofSeconds(1).toNanos();

  private record Seen(SwitchMark mark, long untilNanos) {}

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final FencingRequests requests;

  /** The stored marks by node, each with the end of its time. */
  private final SortedMap<String, Seen> seen = new TreeMap<>();

  /** The nodes whose documents are being read again, and when to look at them. */
  private final Map<String, Long> lookAtNanos = new HashMap<>();

  private final Set<String> underWay = new HashSet<>();
  private long wakeAtNanos = Long.MAX_VALUE;

  MarkRemoval(NodeIdentity self, ClusterDocuments documents, Outbox out, FencingRequests requests) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.requests = requests;
  }

  /** The fencing document of a node has changed. */
  void read(String node, Moment now) {
    SwitchMark mark = document(node).switching();
    Seen before = seen.get(node);
    if (mark == null) {
      seen.remove(node);
    } else if (before == null || !before.mark().equals(mark)) {
      seen.put(node, new Seen(mark, now.nanos() + mark.lasts().toNanos()));
    }
  }

  boolean hasOwn() {
    return seen.values().stream().anyMatch(one -> one.mark().process().equals(self.process));
  }

  /** Writes what is due, if this node has the store. */
  void advance(boolean hasStore, Moment now) {
    wakeAtNanos = Long.MAX_VALUE;
    if (!hasStore || (seen.isEmpty() && requests.isEmpty())) {
      lookAtNanos.clear();
      return;
    }
    Set<String> finished = requests.finished();
    finished.forEach(node -> settle(node, now));
    List.copyOf(seen.keySet()).forEach(node -> read(node, now));
    seen.forEach(
        (node, one) -> {
          if (isReached(one.untilNanos(), now)
              && mayWrite(node, now)
              && !requests.switching().contains(node)) {
            write(node, document(node).withSwitching(null), () -> warn(node, one.mark()), now);
          }
        });
    lookAtNanos.keySet().removeIf(node -> !seen.containsKey(node) && !finished.contains(node));
  }

  private void settle(String node, Moment now) {
    FencingDocument known = document(node);
    FencingDocument next = requests.settled(node, known);
    if (!mayWrite(node, now)) {
      return;
    }
    if (next != null) {
      write(node, next, () -> settled(node, known, next), now);
    } else if (documents.has(DocumentKey.fencing(node)) || lookAtNanos.remove(node) != null) {
      requests.forget(node);
    } else {
      readAgain(node, now); // Only the DC and its candidates watch the document.
    }
  }

  private void settled(String node, FencingDocument before, FencingDocument after) {
    requests.forget(node);
    // The DC announces a confirmation by which it ends a lease.
    for (Confirmation one : after.confirmations()) {
      if (!before.confirmations().contains(one) && documents.isGone(node)) {
        out.publish(
            new ClusterEvent.NodeFenced(
                node, one.incarnation(), MembershipAnnouncer.describe(one)));
      }
    }
  }

  private void warn(String node, SwitchMark mark) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    if (!node.equals(self.node())
        && (lease == null || lease.incarnation().equals(mark.incarnation()))) {
      out.publish(
          new ClusterEvent.Warned(
              self.node(), SwitchMark.abandoned(mark.by(), node).text(), Warning.Kind.FENCING));
    }
  }

  private boolean mayWrite(String node, Moment now) {
    return !underWay.contains(node) && isReached(lookAtNanos.getOrDefault(node, now.nanos()), now);
  }

  private boolean isReached(long nanos, Moment now) {
    if (now.nanos() - nanos < 0) {
      wakeAtNanos = WakeTimes.earlier(wakeAtNanos, nanos);
    }
    return now.nanos() - nanos >= 0;
  }

  private void write(String node, FencingDocument next, Runnable committed, Moment now) {
    DocumentKey key = DocumentKey.fencing(node);
    underWay.add(node);
    out.commit(
        List.of(Transaction.write(key, documents.get(key), next)),
        answer -> {
          underWay.remove(node);
          if (answer.isCommitted()) {
            committed.run();
          } else {
            readAgain(node, now);
          }
        });
  }

  private void readAgain(String node, Moment now) {
    out.refresh(DocumentKey.fencing(node));
    lookAtNanos.put(node, now.nanos() + READ_NANOS);
    wakeAtNanos = WakeTimes.earlier(wakeAtNanos, now.nanos() + READ_NANOS);
  }

  private FencingDocument document(String node) {
    FencingDocument known = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    return known == null ? FencingDocument.EMPTY : known;
  }

  long wakeAtNanos() {
    return wakeAtNanos;
  }
}
