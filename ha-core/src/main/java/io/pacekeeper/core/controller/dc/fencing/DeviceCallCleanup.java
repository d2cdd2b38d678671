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
import io.pacekeeper.core.document.PendingDeviceCall;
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
 * Removes left-over {@link PendingDeviceCall}s from the store. Each is a mark that says that a
 * fencing device may be powering a host off or on, and keeps the host's node from joining.
 *
 * <p>This node's own mark is left over when a call outlasts its request. For example, the node's
 * death is confirmed in another way while the device is still working; the mark is then removed
 * when the device answers. The mark of a caller that has vanished is removed when the mark's
 * duration has passed. Neither write requires this node to be DC, because a caller may have lost
 * that role during the call.
 */
final class DeviceCallCleanup {
  /**
   * How long a write of {@code fencing/<node>} is put off after this node has asked to read that
   * document again, for example because the previous write failed.
   */
  private static final long REREAD_NANOS = Duration.ofSeconds(1).toNanos();

  private record ObservedCall(PendingDeviceCall pending, long untilNanos) {}

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final FencingRequests requests;

  /**
   * The stored notes that a device may be powering a host off or on, by the host's node, each with
   * the time after which the call is certainly over.
   */
  private final SortedMap<String, ObservedCall> seen = new TreeMap<>();

  /**
   * The earliest time of the next write of {@code fencing/<node>}, by node. An entry is added when
   * that document has to be read again first.
   */
  private final Map<String, Long> nextWriteAtNanos = new HashMap<>();

  private final Set<String> writesInFlight = new HashSet<>();
  private long wakeAtNanos = Long.MAX_VALUE;

  DeviceCallCleanup(
      NodeIdentity self, ClusterDocuments documents, Outbox out, FencingRequests requests) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.requests = requests;
  }

  /**
   * Called when {@code fencing/<node>} has changed in the store. That document may hold a {@link
   * PendingDeviceCall}, which says that a device may be powering the node off or on. Starts the
   * expiry timer of a new mark, or drops the timer if the mark is gone.
   */
  void read(String node, Moment now) {
    PendingDeviceCall pending = document(node).switching();
    ObservedCall before = seen.get(node);
    if (pending == null) {
      seen.remove(node);
    } else if (before == null || !before.pending().equals(pending)) {
      seen.put(node, new ObservedCall(pending, now.nanos() + pending.lasts().toNanos()));
    }
  }

  boolean hasOwn() {
    return seen.values().stream().anyMatch(one -> one.pending().process().equals(self.process));
  }

  /**
   * Removes each {@link PendingDeviceCall} that has expired, or that this JVM has stored for a
   * device call that has ended. A mark keeps the fenced node from joining again. Does nothing
   * unless {@code hasStore}, which says that this node has a current view of the store.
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
    seen.forEach((node, one) -> {
      if (isReached(one.untilNanos(), now)
          && mayWrite(node, now)
          && !requests.switching().contains(node)) {
        write(
            node,
            document(node).abandoning(one.pending(), now.wall()),
            () -> warn(node, one.pending()),
            now);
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
      // Read fencing/<node> from the store, to see whether it still says that this JVM is calling a
      // fencing device. The document is not in this node's cache, but may exist: only the DC
      // and the nodes next in line keep it cached.
      readAgain(node, now);
    }
  }

  private void settled(String node, FencingDocument before, FencingDocument after) {
    requests.forget(node);
    // Publish NodeFenced for each death that has just been stored. Skip the event if the dead
    // node's lease has not ended yet: the DC publishes the event when it ends
    // that lease.
    for (Confirmation one : after.confirmations()) {
      if (!before.confirmations().contains(one) && documents.isGone(node)) {
        out.publish(
            new ClusterEvent.NodeFenced(
                node, one.incarnation(), MembershipAnnouncer.describe(one)));
      }
    }
  }

  private void warn(String node, PendingDeviceCall pending) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    if (!node.equals(self.node())
        && (lease == null || lease.incarnation().equals(pending.incarnation()))) {
      out.publish(
          new ClusterEvent.Warned(
              self.node(),
              PendingDeviceCall.abandoned(pending.by(), node).text(),
              Warning.Kind.FENCING));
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
