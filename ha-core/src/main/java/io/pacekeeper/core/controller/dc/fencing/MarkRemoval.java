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
 * Removes left-over {@link SwitchMark}s from the store. Such a mark says that a fencing device may
 * be powering a host off or on, and keeps the host's node from joining.
 *
 * <p>This node's own mark is left over when a call outlasts its request. For example, a companion
 * confirms the death while the device is still working; the mark is then removed when the device
 * answers. The mark of a caller that has vanished is removed when the mark's duration has passed.
 * Neither write requires this node to be DC (the elected node that decides for the cluster),
 * because a caller may have lost that role during the call.
 */
final class MarkRemoval {
  /**
   * How long to wait for a fresh read of a node's stored fencing state, for example after a failed
   * write, before trying to write that state.
   */
  private static final long REREAD_NANOS = Duration.ofSeconds(1).toNanos();

  private record ObservedMark(SwitchMark mark, long untilNanos) {}

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final FencingRequests requests;

  /**
   * The stored notes that a device may be powering a host off or on, by the host's node, each with
   * the time after which the call is certainly over.
   */
  private final SortedMap<String, ObservedMark> seen = new TreeMap<>();

  /**
   * The nodes whose stored fencing state is being read again, each with the earliest time of the
   * next attempt to write that state.
   */
  private final Map<String, Long> nextWriteAtNanos = new HashMap<>();

  private final Set<String> writesInFlight = new HashSet<>();
  private long wakeAtNanos = Long.MAX_VALUE;

  MarkRemoval(NodeIdentity self, ClusterDocuments documents, Outbox out, FencingRequests requests) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.requests = requests;
  }

  /**
   * Called when the stored fencing state of a node has changed. Starts the expiry timer of a new
   * note that a device call is under way, or drops the timer if the note is gone.
   */
  void read(String node, Moment now) {
    SwitchMark mark = document(node).switching();
    ObservedMark before = seen.get(node);
    if (mark == null) {
      seen.remove(node);
    } else if (before == null || !before.mark().equals(mark)) {
      seen.put(node, new ObservedMark(mark, now.nanos() + mark.lasts().toNanos()));
    }
  }

  boolean hasOwn() {
    return seen.values().stream().anyMatch(one -> one.mark().process().equals(self.process));
  }

  /**
   * Removes the stored notes that a device call is under way, if this node's call has ended or the
   * note has expired, so that the fenced nodes can join again. Does nothing while this node has no
   * current view of the store.
   */
  void advance(boolean hasStore, Moment now) {
    wakeAtNanos = Long.MAX_VALUE;
    if (!hasStore || (seen.isEmpty() && requests.isEmpty())) {
      nextWriteAtNanos.clear();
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
    nextWriteAtNanos.keySet().removeIf(node -> !seen.containsKey(node) && !finished.contains(node));
  }

  private void settle(String node, Moment now) {
    FencingDocument known = document(node);
    FencingDocument next = requests.settled(node, known);
    if (!mayWrite(node, now)) {
      return;
    }
    if (next != null) {
      write(node, next, () -> settled(node, known, next), now);
    } else if (documents.has(DocumentKey.fencing(node)) || nextWriteAtNanos.remove(node) != null) {
      requests.forget(node);
    } else {
      // The node's fencing state may be in the store although it is not cached: only the DC and the
      // nodes next in line watch that state.
      readAgain(node, now);
    }
  }

  private void settled(String node, FencingDocument before, FencingDocument after) {
    requests.forget(node);
    // Announce a newly confirmed death only if the fenced node's lease is already over. Otherwise
    // the DC announces the death when it ends the lease.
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
    return !writesInFlight.contains(node)
        && isReached(nextWriteAtNanos.getOrDefault(node, now.nanos()), now);
  }

  private boolean isReached(long nanos, Moment now) {
    if (now.nanos() - nanos < 0) {
      wakeAtNanos = WakeTimes.earlier(wakeAtNanos, nanos);
    }
    return now.nanos() - nanos >= 0;
  }

  private void write(String node, FencingDocument next, Runnable committed, Moment now) {
    DocumentKey key = DocumentKey.fencing(node);
    writesInFlight.add(node);
    out.commit(
        List.of(Transaction.write(key, documents.get(key), next)),
        answer -> {
          writesInFlight.remove(node);
          if (answer.isCommitted()) {
            committed.run();
          } else {
            readAgain(node, now);
          }
        });
  }

  private void readAgain(String node, Moment now) {
    out.refresh(DocumentKey.fencing(node));
    nextWriteAtNanos.put(node, now.nanos() + REREAD_NANOS);
    wakeAtNanos = WakeTimes.earlier(wakeAtNanos, now.nanos() + REREAD_NANOS);
  }

  private FencingDocument document(String node) {
    FencingDocument known = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    return known == null ? FencingDocument.EMPTY : known;
  }

  long wakeAtNanos() {
    return wakeAtNanos;
  }
}
