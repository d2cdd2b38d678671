package io.pacekeeper.core.controller.dc;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Request;
import io.pacekeeper.core.document.FencingDocument.Scope;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.fencing.FencingRequests;
import io.pacekeeper.core.fencing.FencingRequests.Victim;
import io.pacekeeper.core.fencing.FencingSetup;
import io.pacekeeper.core.fencing.PriorityFencingDelay;
import io.pacekeeper.core.node.ExternalStates;
import io.pacekeeper.core.node.ImportedHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides which nodes to fence, has devices called, and acts on their answers.
 *
 * <p>A node is fenced if it is lost and a device can fence it, or if a request names it, even if it
 * is alive; in that case the DC also ends its lease. The confirmation of a device and the end of
 * the lease are written in one transaction, which compares the lease.
 */
final class FencingCoordinator {
  /**
   * A lease counts as silent when it has not been renewed for its length divided by this: two
   * renewals.
   */
  private static final int SILENCE = 4;

  /**
   * What the DC has to write.
   *
   * @param steps with whatever else is written now
   * @param withdrawals requests that are moot; to be written only when nothing else is, since
   *     somebody may be writing the same document just now
   * @param committed what there is to tell when that has been written
   * @param ended of whom the lease is ended though they live, and why
   */
  record Outcome(
      List<Transaction.Step> steps,
      List<Transaction.Step> withdrawals,
      List<ClusterEvent> committed,
      SortedMap<String, String> ended) {}

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final NodeProfile profile;
  private final LeaseObservations observations;
  private final NodeTracker tracker;
  private final FencingRequests requests;
  private FencingSetup setup = FencingSetup.of(ConfigDocument.EMPTY);
  private ConfigDocument configured = ConfigDocument.EMPTY;
  private List<String> warnings = List.of();
  private long wakeAtNanos = Long.MAX_VALUE;

  FencingCoordinator(
      NodeIdentity self,
      ClusterDocuments documents,
      Outbox out,
      NodeProfile profile,
      LeaseObservations observations,
      NodeTracker tracker,
      TermDocument term) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.profile = profile;
    this.observations = observations;
    this.tracker = tracker;
    this.requests = new FencingRequests(self.node(), term.term(), setup);
  }

  /** Returns what is wrong with the fencing devices and topologies of a configuration. */
  List<String> warnings(ConfigDocument config) {
    if (!config.equals(configured)) {
      configured = config;
      setup = FencingSetup.of(config);
      warnings = new ArrayList<>(setup.warnings());
      warnings.addAll(setup.missing(profile.devices().keySet()));
    }
    return warnings;
  }

  /** A device has answered. */
  void answered(Input.Fenced answer, Moment now) {
    requests.answered(answer.call(), answer.result(), now.nanos(), now.wall());
  }

  /** The term is over: calls of devices are given up. */
  void end() {
    requests.abandon().forEach(call -> out.add(new Effect.InterruptFencing(call)));
  }

  /**
   * Decides what to do next. Marks nodes that are to be fenced as unclean in the given entries, and
   * nodes that are confirmed dead as offline.
   */
  Outcome advance(ConfigDocument config, SortedMap<String, NodeTracker.Entry> nodes, Moment now) {
    warnings(config);
    requests.use(setup, now.nanos());
    wakeAtNanos = Long.MAX_VALUE;
    Outcome outcome =
        new Outcome(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
    List<Victim> victims = new ArrayList<>();
    for (Map.Entry<String, NodeTracker.Entry> node : nodes.entrySet()) {
      LeaseDocument lease = documents.get(DocumentKey.lease(node.getKey()), LeaseDocument.class);
      if (lease != null && (lease.state().isOver() || !lease.isOfNobody())) {
        consider(node.getKey(), lease, nodes, outcome, victims, now);
      }
    }
    if (config.tickets().containsValue(TicketStatus.REVOKED)) {
      endWithoutTicket(nodes, outcome, now);
    }
    FencingRequests.Step step = requests.step(victims, now.nanos(), now.wall());
    step.events().forEach(out::publish);
    step.calls().forEach(call -> out.add(new Effect.Fence(call)));
    step.interrupts().forEach(call -> out.add(new Effect.InterruptFencing(call)));
    step.writes().forEach((node, document) -> outcome.steps().add(write(node, document)));
    step.confirmed().forEach((node, what) -> confirm(node, what, nodes, outcome));
    outcome
        .ended()
        .keySet()
        .forEach(node -> outcome.steps().add(end(node, lease -> lease.with(State.ENDING))));
    outcome
        .ended()
        .keySet()
        .forEach(node -> nodes.computeIfPresent(node, (name, entry) -> entry.unclean()));
    wakeAtNanos = WakeTimes.earlier(wakeAtNanos, step.wakeAtNanos());
    return outcome;
  }

  /**
   * Ends the leases of the nodes that a revoked ticket fences. Devices follow, as for any unclean
   * node.
   */
  private void endWithoutTicket(
      SortedMap<String, NodeTracker.Entry> nodes, Outcome outcome, Moment now) {
    Tickets.toFence(NodeTracker.cib(documents, nodes))
        .forEach(
            (node, reason) -> {
              LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
              if (lease != null
                  && (isAlive(node, lease, nodes, now) || mayLiveOnPromises(node, lease))) {
                outcome.ended().putIfAbsent(node, "it is to be fenced: " + reason);
              }
            });
  }

  private boolean mayLiveOnPromises(String node, LeaseDocument lease) {
    return lease.state() == State.HELD && !lease.witnesses().isEmpty() && !node.equals(self.node());
  }

  /** Returns when to decide again even if nothing changes. */
  long wakeAtNanos() {
    return wakeAtNanos;
  }

  /** Decides whether a node is to be fenced, and how. */
  private void consider(
      String node,
      LeaseDocument lease,
      SortedMap<String, NodeTracker.Entry> nodes,
      Outcome outcome,
      List<Victim> victims,
      Moment now) {
    FencingDocument known = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    Request open = known == null ? null : known.request();
    Request asked = open == null || isMoot(open, lease) ? null : open;
    if (known != null && open != null && asked == null) {
      outcome.withdrawals().add(write(node, known.withdrawn()));
    }
    boolean own = node.equals(self.node());
    if (asked != null && isAlive(node, lease, nodes, now)) {
      outcome.ended().put(node, "it is to be fenced: " + asked.reason());
    }
    String reason = asked != null ? asked.reason() : lossReason(node, lease, nodes, now);
    if (reason != null && !own && setup.canFence(node)) {
      Duration delay = asked == null ? delay(node, nodes) : Duration.ZERO;
      Scope scope = lease.state().isOver() ? Scope.HOST : Scope.PROCESS;
      victims.add(new Victim(node, lease.incarnation(), scope, reason, delay, known));
    }
  }

  /** Returns whether a request has no purpose any more, because its incarnation is already over. */
  private static boolean isMoot(Request open, LeaseDocument lease) {
    return !open.incarnation().equals(lease.incarnation())
        || (lease.state().isOver() && open.scope() == Scope.PROCESS);
  }

  /**
   * Returns whether a node renews its lease, as far as is known. The DC ends its own lease only if
   * another node can take over.
   */
  private boolean isAlive(
      String node, LeaseDocument lease, SortedMap<String, NodeTracker.Entry> nodes, Moment now) {
    if (lease.state() != State.HELD) {
      return false;
    }
    if (node.equals(self.node())) {
      return nodes.entrySet().stream()
          .anyMatch(
              other ->
                  !other.getKey().equals(node)
                      && other.getValue().facts().membership() == Membership.ONLINE);
    }
    return now.nanos() - silentAtNanos(node, lease, now) < 0;
  }

  /** Returns why a node is to be fenced although nobody asked for it, or null if it is not. */
  private @Nullable String lossReason(
      String node, LeaseDocument lease, SortedMap<String, NodeTracker.Entry> nodes, Moment now) {
    NodeTracker.Entry entry = nodes.get(node);
    if (entry == null
        || entry.facts().membership() != Membership.UNCLEAN
        || isLeftAlone(node, entry)) {
      return null;
    }
    if (lease.state().isOver()) {
      return leftoverReason(node, lease, entry, nodes, now);
    }
    if (!lease.witnesses().isEmpty() && configured.tickets().containsValue(TicketStatus.REVOKED)) {
      return ticketReason(node, nodes);
    }
    if (!lease.witnesses().isEmpty()) {
      return null; // It may run on promises.
    }
    if (lease.state() == State.ENDING) {
      return "its lease was ended, but has not expired yet";
    }
    // A missing member document proves nothing: any client can delete it.
    long silentAt = silentAtNanos(node, lease, now);
    if (now.nanos() - silentAt < 0) {
      wakeAtNanos = WakeTimes.earlier(wakeAtNanos, silentAt);
      return null;
    }
    return setup.options().startup() || wasHeardOf(node)
        ? "it is not a member any more, and does not renew its lease"
        : null;
  }

  /** Returns whether only its witnesses have kept a device from being called for a node. */
  boolean wasPutOff(
      ConfigDocument config, String node, LeaseDocument lease, NodeTracker.Entry entry) {
    warnings(config);
    boolean lost =
        !documents.has(DocumentKey.member(node)) && (setup.options().startup() || wasHeardOf(node));
    return (lost || lease.state() == State.ENDING)
        && setup.canFence(node)
        && !isLeftAlone(node, entry);
  }

  /** Returns why a revoked ticket fences a node, even one that lives, or null. */
  private @Nullable String ticketReason(String node, SortedMap<String, NodeTracker.Entry> nodes) {
    Cib cib = NodeTracker.cib(documents, nodes);
    NodeState state = cib.nodes().get(node);
    return state == null ? null : Tickets.reasonToFence(cib, state);
  }

  /** While the whole cluster is in maintenance, fencing would only end what has to keep running. */
  private boolean isLeftAlone(String node, NodeTracker.Entry entry) {
    return documents.effective().options().maintenanceMode()
        && !tracker.revoked(node, entry).reading().leftovers().isEmpty();
  }

  /** Returns why the host of a dead JVM is to be fenced, or null if that has to wait. */
  private @Nullable String leftoverReason(
      String node,
      LeaseDocument lease,
      NodeTracker.Entry entry,
      SortedMap<String, NodeTracker.Entry> nodes,
      Moment now) {
    boolean rejoins =
        entry.report() == null
            && !ImportedHost.has(lease)
            && documents.get(DocumentKey.report(node), ReportDocument.class) != null;
    if (lease.isOfNobody() || rejoins) {
      return null; // No confirmation could name the right incarnation.
    }
    Set<String> left = entry.reading().leftovers();
    if (ExternalStates.isSpared(documents, node, left)) {
      return ticketReason(node, nodes);
    }
    if (lease.host() == LeaseDocument.Host.STOPPING) {
      long until =
          observations.observe(node, now).sinceNanos()
              + ExternalStates.stopTime(left, profile::definition).toNanos();
      if (now.nanos() - until < 0) {
        wakeAtNanos = WakeTimes.earlier(wakeAtNanos, until);
        return null;
      }
    }
    return setup.options().startup() || wasHeardOf(node)
        ? "its lease is over, but its host may still run " + String.join(", ", left)
        : null;
  }

  /**
   * Returns whether a node wrote its lease after the first of today's members had joined. The
   * store's transaction numbers decide, so that every DC comes to the same result.
   */
  private boolean wasHeardOf(String node) {
    Stored lease = documents.get(DocumentKey.lease(node));
    long began =
        documents.all(DocumentKey.Kind.MEMBER).stream()
            .mapToLong(Stored::created)
            .min()
            .orElse(Long.MAX_VALUE);
    return lease != null && lease.modified() > began;
  }

  private long silentAtNanos(String node, LeaseDocument lease, Moment now) {
    return observations.observe(node, now).sinceNanos() + lease.length().toNanos() / SILENCE;
  }

  private Duration delay(String node, SortedMap<String, NodeTracker.Entry> nodes) {
    Duration option = setup.options().priorityDelay();
    NodeTracker.Entry target = nodes.get(node);
    if (option.isZero() || target == null) {
      return Duration.ZERO;
    }
    SortedMap<String, ResourceDefinition> definitions = documents.effective().definitions();
    return PriorityFencingDelay.of(
        option,
        peer(target, definitions),
        nodes.values().stream().map(entry -> peer(entry, definitions)).toList());
  }

  private static PriorityFencingDelay.Peer peer(
      NodeTracker.Entry entry, SortedMap<String, ResourceDefinition> definitions) {
    int priority = 0;
    for (Map.Entry<String, ResourceState> resource : entry.facts().resources().entrySet()) {
      ResourceDefinition definition = definitions.get(resource.getKey());
      if (definition != null && resource.getValue().phase().isPossiblyActive()) {
        priority += definition.priority();
      }
    }
    return new PriorityFencingDelay.Peer(entry.facts().membership() == Membership.ONLINE, priority);
  }

  /**
   * Ends the lease of a node that is confirmed dead, in the transaction that writes the
   * confirmation.
   */
  private void confirm(
      String node,
      Confirmation confirmation,
      SortedMap<String, NodeTracker.Entry> nodes,
      Outcome outcome) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    if (lease == null || !lease.incarnation().equals(confirmation.incarnation())) {
      return;
    }
    outcome.ended().remove(node);
    boolean off = confirmation.means().confirms(Scope.HOST);
    NodeTracker.Entry entry = nodes.get(node);

    boolean proves =
        off && entry != null && !tracker.revoked(node, entry).reading().leftovers().isEmpty();
    if (lease.state().isOver() && !proves) {
      String by = MembershipAnnouncer.describe(confirmation);
      outcome.committed().add(new ClusterEvent.NodeFenced(node, lease.incarnation(), by));
      return;
    }
    outcome.steps().add(end(node, held -> held.dead(off ? LeaseDocument.Host.OFF : held.host())));
    Stored member = documents.get(DocumentKey.member(node));
    MemberDocument shown = member == null ? null : member.as(MemberDocument.class);
    if (member != null && shown != null && shown.incarnation().equals(lease.incarnation())) {
      outcome.steps().add(new Transaction.Delete(member.key(), member.version()));
    }
    nodes.computeIfPresent(node, off ? tracker::switchedOff : tracker::revoked);
  }

  private Transaction.Step end(String node, UnaryOperator<LeaseDocument> change) {
    Stored stored = documents.get(DocumentKey.lease(node));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    if (stored == null || lease == null) {
      throw new IllegalStateException("the lease of " + node + " was readable before");
    }
    return new Transaction.Set(stored.key(), stored.version(), change.apply(lease));
  }

  private Transaction.Step write(String node, FencingDocument document) {
    DocumentKey key = DocumentKey.fencing(node);
    return Transaction.write(key, documents.get(key), document);
  }
}
