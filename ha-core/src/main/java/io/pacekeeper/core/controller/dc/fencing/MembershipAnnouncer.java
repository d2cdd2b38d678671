package io.pacekeeper.core.controller.dc.fencing;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.fencing.FormerAnnouncements.Announced;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Scope;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Publishes events about the other nodes: who joins and leaves, who is unclean (lost, but not yet
 * fenced), and how a death was confirmed.
 */
public final class MembershipAnnouncer {
  /**
   * How long the event about a dead node waits for the stored record of how the death was
   * confirmed. The node's ended lease may be read before that record.
   */
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(1);

  private final NodeIdentity self;
  private final Documents documents;
  private final Consumer<? super ClusterEvent> listener;
  private final Map<String, Announced> announced = new HashMap<>();
  private final Map<String, String> lapsed = new HashMap<>();
  private final Map<String, Long> confirmationDeadlines = new HashMap<>();
  private @Nullable FormerAnnouncements former;

  public MembershipAnnouncer(
      NodeIdentity self, Documents documents, Consumer<? super ClusterEvent> listener) {
    this.self = self;
    this.documents = documents;
    this.listener = listener;
  }

  /**
   * Works out which joins and leaves former DCs have announced, so that none is repeated or
   * omitted. Must be called before this DC's first write.
   */
  public void begin() {
    if (former == null) {
      former = new FormerAnnouncements(documents);
    }
  }

  /**
   * Publishes that a node is unclean: it may still run services, and is not fenced yet. Called when
   * the DC expels a running node by ending its lease, for example because the node does not respond
   * to instructions.
   */
  public void ended(String node, String why) {
    unclean(node, why + ": the DC has ended its lease and waits until it expires");
  }

  /**
   * Announces a node as unclean (lost, but not fenced), because its lease has expired and this
   * cluster does not accept an expiry as proof of death. Announces each loss only once.
   */
  void lapsed(String node, NodeTracker.Entry entry) {
    String incarnation = entry.incarnation();
    if (incarnation != null && !incarnation.equals(lapsed.put(node, incarnation))) {
      unclean(
          node,
          "its lease has ended, but fencing is set to companion: its companion, a fencing"
              + " device or pk fence confirm must confirm it dead");
    }
  }

  private void unclean(String node, String why) {
    announced.put(node, new Announced(Membership.UNCLEAN, lastAnnounced(node).incarnation()));
    listener.accept(new ClusterEvent.NodeUnclean(node, why));
  }

  /**
   * Records an event that the DC publishes without this class. If the event says that a node was
   * fenced, this class does not announce that fencing a second time.
   */
  public void published(ClusterEvent event) {
    if (event instanceof ClusterEvent.NodeFenced fenced) {
      announced.put(fenced.node(), Announced.NOTHING);
    }
  }

  private Announced lastAnnounced(String node) {
    begin();
    return announced.computeIfAbsent(node, Objects.requireNonNull(former)::about);
  }

  /**
   * Publishes an event for each node whose membership has changed, and forgets offline nodes that
   * are missing from {@code nodes}.
   */
  public void announce(Map<String, NodeTracker.Entry> nodes, Moment now) {
    nodes.forEach((node, entry) -> announce(node, entry, now));
    // Forget the nodes that were removed from the cluster. To save time, search for them only if
    // the map "announced" is unusually large. It normally has one entry fewer than "nodes", because
    // this node never announces itself.
    if (announced.size() >= nodes.size()) {
      announced
          .entrySet()
          .removeIf(one ->
              one.getValue().membership() == Membership.OFFLINE
                  && !nodes.containsKey(one.getKey()));
      lapsed.keySet().retainAll(announced.keySet());
    }
  }

  private void announce(String node, NodeTracker.Entry entry, Moment now) {
    if (node.equals(self.node())) {
      return;
    }
    Membership membership = entry.facts().membership();
    Announced before = lastAnnounced(node);
    if (membership == Membership.UNCLEAN
        && before.membership() != Membership.ONLINE
        && entry.unknown()) {
      // Do not announce the node as lost. Most likely the node is just joining, and its lease was
      // read before its entry as a member.
      return;
    }
    String incarnation = entry.incarnation() == null ? before.incarnation() : entry.incarnation();
    boolean another = before.incarnation() != null && !before.incarnation().equals(incarnation);
    if (before.membership() != Membership.OFFLINE
        && (membership == Membership.OFFLINE || another)) {
      if (!announceEnd(node, before.incarnation(), now)) {
        return;
      }
      before = Announced.NOTHING;
    }
    confirmationDeadlines.remove(node);
    if (membership == Membership.PENDING && before.membership() == Membership.ONLINE) {
      // Announce nothing, because the node has not left. The DC has asked the node for a new list
      // of its resources, and the node is PENDING until that list arrives.
      return;
    }
    announced.put(node, new Announced(membership, incarnation));
    if (membership == before.membership()) {
      return;
    }
    if (membership == Membership.ONLINE) {
      listener.accept(new ClusterEvent.NodeOnline(node));
    } else if (membership == Membership.UNCLEAN) {
      listener.accept(
          new ClusterEvent.NodeUnclean(
              node,
              entry.reading().ended()
                  ? "its lease is over, but its host may still run "
                      + String.join(", ", entry.reading().leftovers())
                  : "it is not a member any more, and its lease has not been released"));
    }
  }

  /**
   * Publishes that a node has left the cluster cleanly, or that it was fenced.
   *
   * @param incarnation the id that the node got when it joined; null if unknown
   * @return false if the event has to wait, because the record of how the node died has not been
   *     read yet
   */
  private boolean announceEnd(String node, @Nullable String incarnation, Moment now) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    if (incarnation == null || lease == null) {
      return true;
    }
    boolean last = lease.incarnation().equals(incarnation);
    if (last && lease.state() == LeaseDocument.State.RELEASED) {
      listener.accept(new ClusterEvent.NodeOffline(node));
      return true;
    }
    FencingDocument known = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    Confirmation confirmation =
        known == null ? null : known.confirmation(incarnation, Scope.PROCESS);
    if (confirmation == null && awaitsConfirmation(node, now)) {
      return false;
    }
    if (confirmation != null || last) {
      String unknown =
          lease.state() == LeaseDocument.State.DEAD
              ? "an unknown source"
              : ClusterEvent.NodeFenced.BY_LEASE;
      String by = confirmation == null ? unknown : describe(confirmation);
      listener.accept(new ClusterEvent.NodeFenced(node, incarnation, by));
    } else {
      listener.accept(new ClusterEvent.NodeOffline(node));
    }
    return true;
  }

  /**
   * Returns when the earliest wait for the confirmation of a death ends, so that {@code announce}
   * must run again.
   */
  public long wakeAtNanos() {
    long wake = Long.MAX_VALUE;
    for (long until : confirmationDeadlines.values()) {
      wake = WakeTimes.earlier(wake, until);
    }
    return wake;
  }

  /** Describes how a death was confirmed. */
  static String describe(Confirmation confirmation) {
    return switch (confirmation.means()) {
      case COMPANION ->
          confirmation.isBySuccessor()
              ? confirmation.by()
              : "its companion, which saw its process gone";
      case LEASE -> ClusterEvent.NodeFenced.BY_LEASE;
      case DEVICE -> confirmation.detail().isEmpty() ? "a device" : confirmation.detail();
      case HAND -> "the administrator " + confirmation.by();
    };
  }

  private boolean awaitsConfirmation(String node, Moment now) {
    long until =
        confirmationDeadlines.computeIfAbsent(
            node, name -> now.nanos() + CONFIRMATION_TIMEOUT.toNanos());
    return now.nanos() - until < 0;
  }
}
