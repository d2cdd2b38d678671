package io.pacekeeper.core.controller.dc.fencing;

import com.google.common.collect.Lists;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.nodes.LeaseObservations;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Request;
import io.pacekeeper.core.document.FencingDocument.Scope;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.fencing.FencingRequests;
import io.pacekeeper.core.fencing.FencingRequests.Victim;
import io.pacekeeper.core.fencing.FencingSetup;
import io.pacekeeper.core.fencing.PriorityFencingDelay;
import io.pacekeeper.core.node.EarlierReadings;
import io.pacekeeper.core.node.ExternalStates;
import io.pacekeeper.core.node.ImportedHost;
import io.pacekeeper.core.node.NodeReading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a device is to fence a node, and why. The DC decides this for the other nodes,
 * and the candidates for DC decide it for the DC. The main reasons are:
 *
 * <ul>
 *   <li>The store has a request to fence the node. The node may be alive.
 *   <li>The node is lost: its session with the store has ended, and it has not renewed its lease
 *       for {@link LeaseDocument#silenceBeforeFencing}.
 *   <li>The node's lease is over, but its host may still run a resource that outlives the JVM, such
 *       as an IP address. This reason applies even if the node's session has not ended yet, as can
 *       happen to a node with peers.
 * </ul>
 *
 * <p>See {@code docs/design/fencing.md#four-invariants}.
 */
public final class FencingReasons {

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final NodeProfile profile;
  private final LeaseObservations observations;

  private FencingSetup setup = FencingSetup.of(ConfigDocument.EMPTY);
  private ConfigDocument configured = ConfigDocument.EMPTY;
  private long wakeAtNanos = Long.MAX_VALUE;

  public FencingReasons(
      NodeIdentity self,
      ClusterDocuments documents,
      NodeProfile profile,
      LeaseObservations observations) {
    this.self = self;
    this.documents = documents;
    this.profile = profile;
    this.observations = observations;
  }

  /** Returns the fencing devices of the last readable configuration. */
  public FencingSetup setup() {
    ConfigDocument config = documents.config();
    if (config != null && !config.equals(configured)) {
      configured = config;
      setup = FencingSetup.of(config);
    }
    return setup;
  }

  /**
   * Returns the warnings about fencing devices that are misconfigured, or whose code this node
   * lacks.
   */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(Lists.transform(setup().warnings(), Problem::text));
    warnings.addAll(setup().missing(profile.devices().keySet()));
    return warnings;
  }

  /**
   * Returns how a device is to fence a node: why, after which delay, and whether the JVM or the
   * whole host must be confirmed dead. Returns null if no device is to fence the node.
   */
  public @Nullable Victim victim(
      String node, LeaseDocument lease, SortedMap<String, NodeTracker.Entry> nodes, Moment now) {
    if (node.equals(self.node()) || !setup().canFence(node) || fencesThisNode(node, lease, nodes)) {
      return null;
    }
    Request request = request(node, lease);
    String reason = request != null ? request.reason() : lossReason(node, lease, nodes, now);
    if (reason == null) {
      return null;
    }
    // Apply priority-fencing-delay, which postpones the fencing of the node with the most important
    // resources, unless an administrator has requested the fencing. A request that is not signed
    // with a node's name is an administrator's.
    boolean lost = request == null || nodes.containsKey(request.by());
    Duration delay = lost ? delay(node, nodes) : Duration.ZERO;
    boolean freed = request != null && request.scope() == Scope.PROCESS && lease.state().isOver();
    Scope scope = lease.state().isOver() && !freed ? Scope.HOST : Scope.PROCESS;
    boolean waits =
        (freed && (documents.has(DocumentKey.member(node)) || mayReturn(node, lease, now)))
            || (lost && mayReturnAfterCall(node, lease, now));
    FencingDocument known = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    return new Victim(node, lease.incarnation(), scope, reason, delay, known, waits, freed);
  }

  /**
   * Returns whether all of a node's resources may start elsewhere as soon as the node's lease has
   * ended, without fencing.
   */
  boolean isFreedByLease(String node) {
    ConfigDocument config = documents.config();
    Set<String> resources = documents.effective().definitions().keySet();
    return documents.isLeaseEnough()
        && NodeReading.of(documents, node, config, resources, EarlierReadings.NONE)
            .revoked(documents, node, config)
            .leftovers()
            .isEmpty();
  }

  /**
   * Returns whether a device should fence the node if the node is lost. That is normally true, with
   * three exceptions:
   *
   * <ul>
   *   <li>The node never came up, as after a power cut. It is fenced only if its resources cannot
   *       otherwise start elsewhere, and never with {@code startup-fencing=false}.
   *   <li>The node has been silent since an outage that ended all leases. It is fenced only if its
   *       resources cannot otherwise start elsewhere.
   *   <li>An administrator has cancelled the node's fencing. It is fenced only if its resources
   *       cannot otherwise start elsewhere.
   * </ul>
   */
  boolean isFencedIfLost(String node) {
    boolean cameUp = observations.wasHeardOf(node);
    if (!isFreedByLease(node)) {
      return cameUp || setup().options().startup();
    }
    Stored lease = documents.get(DocumentKey.lease(node));
    return cameUp
        && !observations.isSilentSinceOutage(node)
        && lease != null
        && lease.modified() != fencingDocument(node).sparedLease();
  }

  private boolean mayReturn(String node, LeaseDocument lease, Moment now) {
    return awaitsReturn(observations.nanosToReturn(node, lease, now), lease, now);
  }

  /**
   * Returns whether a vanished caller may have rebooted the node's host a moment ago. The wait is
   * of use only if a new JVM can join without a confirmed death.
   */
  private boolean mayReturnAfterCall(String node, LeaseDocument lease, Moment now) {
    return (lease.state().isOver() || documents.expiryProvesDeath(lease))
        && awaitsReturn(observations.nanosToReturnAfterCall(node, lease, now), lease, now);
  }

  private boolean awaitsReturn(long toReturn, LeaseDocument lease, Moment now) {
    if (toReturn > 0) {
      // A renewal of the lease ends the time early, but does not wake this code.
      wakeAtNanos =
          WakeTimes.earlier(
              wakeAtNanos, now.nanos() + Math.min(toReturn, LeaseObservations.silence(lease)));
    }
    return toReturn > 0;
  }

  FencingDocument fencingDocument(String node) {
    FencingDocument known = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    return known == null ? FencingDocument.EMPTY : known;
  }

  /**
   * Returns whether the given node is alive, has taken this DC for lost, and is fencing it. A DC
   * that has come back must not fence that node in return.
   */
  private boolean fencesThisNode(
      String node, LeaseDocument lease, SortedMap<String, NodeTracker.Entry> nodes) {
    NodeTracker.Entry entry = nodes.get(node);
    LeaseDocument own = documents.get(self.leaseKey, LeaseDocument.class);
    Request open = own == null ? null : request(self.node(), own);
    return open != null
        && node.equals(open.candidate())
        && !lease.state().isOver()
        && entry != null
        && !entry.lapsed();
  }

  /**
   * Returns whether the node that was carrying out this fencing request ({@code open.candidate()})
   * has lost its own lease, and so may no longer call a fencing device. Returns false if the
   * request names no such node.
   */
  public boolean hasLostItsCandidate(Request open) {
    String candidate = open.candidate();
    LeaseDocument lease =
        candidate == null ? null : documents.get(DocumentKey.lease(candidate), LeaseDocument.class);
    return lease != null && lease.state().isOver();
  }

  /**
   * Returns the earliest time at which a postponed decision to fence a node is due, and resets that
   * time. MAX_VALUE if no decision was postponed.
   */
  long takeWakeAtNanos() {
    long taken = wakeAtNanos;
    wakeAtNanos = Long.MAX_VALUE;
    return taken;
  }

  /**
   * Returns the open request to fence a node, or null if there is no request or the request is
   * obsolete.
   */
  public @Nullable Request request(String node, LeaseDocument lease) {
    Request open = fencingDocument(node).request();
    return open == null || isObsolete(node, open, lease) ? null : open;
  }

  /**
   * Returns whether a fencing request is obsolete. Every request is obsolete once the node has
   * rejoined with a new lease. A request that needs only the JVM dead, not the host, is also
   * obsolete in these cases:
   *
   * <ul>
   *   <li>The node was taken for lost, but is back.
   *   <li>The node has left cleanly, or is known to be dead.
   *   <li>The node's lease is revoked, and no device can fence the node.
   * </ul>
   */
  private boolean isObsolete(String node, Request open, LeaseDocument lease) {
    if (!open.incarnation().equals(lease.incarnation())) {
      return true;
    } else if (open.scope() == Scope.HOST) {
      return false;
    }
    return switch (lease.state()) {
      case HELD -> isBackBetweenCalls(node, open);
      case ENDING -> false;
      case REVOKED ->
          !setup().canFence(node)
              || documents.has(DocumentKey.host(node))
              || fencingDocument(node).death(open.incarnation(), Scope.PROCESS) != null;
      case RELEASED, DEAD -> true;
    };
  }

  /**
   * Returns whether a node that seemed lost is back, so that the request to fence it can be
   * dropped. Returns false while the store shows a device call for the node as due or under way,
   * because the device may already be acting.
   *
   * <p>A node that returns during such a call loses its lease, and has to join again. If the call
   * fails, the next call may begin before the node has joined.
   */
  private boolean isBackBetweenCalls(String node, Request open) {
    // Another node counts as back only if the store lists it as a member. This node knows that it
    // is back itself, even if the store does not list it yet after a reconnect.
    return (node.equals(self.node()) || documents.has(DocumentKey.member(node)))
        && endsWithReturn(node, open)
        && (fencingDocument(node).switching() == null
            || (open.term() == FencingRequests.NO_TERM && open.candidate() == null));
  }

  /**
   * Returns whether a request to fence a node should be withdrawn if that node comes back. That is
   * so if another node made the request only because the node seemed lost. An administrator's
   * request stays.
   */
  boolean endsWithReturn(String node, Request open) {
    return open.scope() == Scope.PROCESS
        && setup().canFence(node)
        && documents.has(DocumentKey.lease(open.by()));
  }

  /**
   * Returns whether a node holds its lease and has renewed it recently. To fence such a living
   * node, the DC first ends the node's lease.
   *
   * <p>For this node itself, the result is true only if it holds its lease and another node is
   * online. So the DC never ends its own lease when no node could take over.
   */
  boolean isAlive(
      String node, LeaseDocument lease, SortedMap<String, NodeTracker.Entry> nodes, Moment now) {
    if (lease.state() != State.HELD) {
      return false;
    }
    if (node.equals(self.node())) {
      return nodes.entrySet().stream()
          .anyMatch(other ->
              !other.getKey().equals(node)
                  && other.getValue().facts().membership() == Membership.ONLINE);
    }
    return now.nanos() - observations.observe(node, now).sinceNanos()
        < LeaseObservations.silence(lease);
  }

  /**
   * Decides whether to fence a node for being lost, when the store has no request to fence it.
   * Returns the reason, or null if the node is not to be fenced now.
   */
  private @Nullable String lossReason(
      String node, LeaseDocument lease, SortedMap<String, NodeTracker.Entry> nodes, Moment now) {
    NodeTracker.Entry entry = nodes.get(node);
    if (entry == null
        || entry.facts().membership() != Membership.UNCLEAN
        || isSparedByMaintenance(node, entry.reading())) {
      return null;
    }
    if (mayReturn(node, lease, now) && (!hasRevokedTicket() || ticketReason(node, nodes) == null)) {
      return null;
    }
    if (lease.state().isOver()) {
      return leftoverReason(node, lease, entry, nodes, now);
    }
    if (!lease.witnesses().isEmpty() && hasRevokedTicket()) {
      return ticketReason(node, nodes);
    }
    if (!lease.witnesses().isEmpty()) {
      // The node may still run services legitimately, because other nodes (its witnesses) can
      // extend its lease while it cannot reach the store.
      return null;
    }
    if (lease.state() == State.ENDING) {
      return isFreedByLease(node) && !isFencedIfLost(node)
          ? null
          : "its lease was ended, but has not expired yet";
    }
    // Fence the node only once it has not renewed its lease for a while. The node is missing from
    // the store's list of members, but it may still be alive: any client of the store can delete an
    // entry of that list.
    long silentAt =
        observations.observe(node, now).sinceNanos() + lease.silenceBeforeFencing().toNanos();
    if (now.nanos() - silentAt < 0) {
      wakeAtNanos = WakeTimes.earlier(wakeAtNanos, silentAt);
      return null;
    }
    return isFencedIfLost(node)
        ? "it is not a member any more, and does not renew its lease"
        : null;
  }

  /**
   * Returns whether a node would be fenced now if its lease could not be extended. Other nodes (its
   * witnesses) can extend the lease while the node cannot reach the store, so the silent node may
   * still be running services rightfully.
   */
  public boolean wasPutOff(String node, LeaseDocument lease, NodeReading reading, Moment now) {
    return !lease.witnesses().isEmpty()
        && setup().canFence(node)
        && (lease.state() == State.ENDING
            || (!documents.has(DocumentKey.member(node)) && isFencedIfLost(node)))
        && observations.nanosToReturn(node, lease, now) == 0
        && !isSparedByMaintenance(node, reading);
  }

  boolean hasRevokedTicket() {
    ConfigDocument config = documents.config();
    return config != null && config.tickets().containsValue(TicketStatus.REVOKED);
  }

  /**
   * Returns why a node, alive or not, must be fenced because its resources have lost a ticket (a
   * revocable permission to run in this cluster). Returns null if no ticket demands that.
   */
  private @Nullable String ticketReason(String node, SortedMap<String, NodeTracker.Entry> nodes) {
    Cib cib = NodeTracker.cib(documents, nodes);
    NodeState state = cib.nodes().get(node);
    return state == null ? null : Tickets.reasonToFence(cib, state);
  }

  /**
   * Returns whether a lost node must not be fenced because the whole cluster is in maintenance, and
   * resources may still run on the node's host. Maintenance promises to leave them running.
   */
  private boolean isSparedByMaintenance(String node, NodeReading reading) {
    return documents.effective().options().maintenanceMode()
        && !reading.revoked(documents, node, documents.config()).leftovers().isEmpty();
  }

  /**
   * Returns the reason to fence the host of a node whose lease is over: resources that outlive the
   * JVM, such as an IP address, may still be active there. Returns null if the host is not to be
   * fenced, or not yet.
   */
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
      // Do not fence yet, although resources may be left on the host. A fencing confirms the death
      // of the lease's holder. But this lease has no holder, or its holder is not the one that
      // reported those resources, because the node has begun to join again.
      return null;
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
    return setup().options().startup() || observations.wasHeardOf(node)
        ? "its lease is over, but its host may still run " + String.join(", ", left)
        : null;
  }

  private Duration delay(String node, SortedMap<String, NodeTracker.Entry> nodes) {
    Duration option = setup().options().priorityDelay();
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
}
