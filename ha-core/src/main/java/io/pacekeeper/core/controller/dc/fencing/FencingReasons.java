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
import io.pacekeeper.core.controller.state.LeaseRevocation;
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
import io.pacekeeper.core.document.Transaction;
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
 * Decides whether a device is to fence a node, and why: because the node is lost, or because a
 * request names the node, which may be alive. For example, a node counts as lost when its session
 * has ended and its lease has not been renewed for a quarter of the lease's length. The DC decides
 * so about the other nodes, and the candidates decide so about the DC.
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

  /** Returns the devices of the last readable configuration. */
  public FencingSetup setup() {
    ConfigDocument config = documents.config();
    if (config != null && !config.equals(configured)) {
      configured = config;
      setup = FencingSetup.of(config);
    }
    return setup;
  }

  /** Returns what is wrong with the fencing devices and topologies. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>(Lists.transform(setup().warnings(), Problem::text));
    warnings.addAll(setup().missing(profile.devices().keySet()));
    return warnings;
  }

  /**
   * Returns the reason, scope and delay with which a device is to fence a node, or null if no
   * device is to fence the node.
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
    // The priority delay applies only to a fencing that the cluster itself requests, not to an
    // administrator's request. The delay begins once the request is stored.
    boolean lost = request == null || nodes.containsKey(request.by());
    Duration delay = lost ? delay(node, nodes) : Duration.ZERO;
    boolean freed = request != null && request.scope() == Scope.PROCESS && lease.state().isOver();
    Scope scope = lease.state().isOver() && !freed ? Scope.HOST : Scope.PROCESS;
    boolean waits =
        freed && (documents.has(DocumentKey.member(node)) || mayReturn(node, lease, now));
    FencingDocument known = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    return new Victim(node, lease.incarnation(), scope, reason, delay, known, waits, freed);
  }

  /**
   * Returns the writes that revoke the lease of a node. The revocation lets the node's Java
   * services start elsewhere, but does not end the node's fencing: the same transaction keeps the
   * open request, or stores a new request. Only this transaction requests the fencing of a node
   * whose resources the lease has freed. So an upgrade, a restore or a new device never fences a
   * node that was lost long ago.
   */
  public List<Transaction.Step> revocation(String node, Moment now) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    Request open = null;
    if (lease != null
        && !lease.isOfNobody()
        && setup().canFence(node)
        && isFreedByLease(node)
        && fencingDocument(node).death(lease.incarnation(), Scope.PROCESS) == null) {
      open = request(node, lease);
      if (open == null && isFencedIfLost(node)) {
        open =
            new Request(
                lease.incarnation(),
                Scope.PROCESS,
                setup().options().action(),
                "it has lost its lease, and has not returned",
                self.node(),
                now.wall(),
                FencingRequests.NO_TERM);
      }
    }
    return LeaseRevocation.steps(self, documents, node, open, now);
  }

  /** Returns whether the end of a node's lease lets all that the node ran start elsewhere. */
  private boolean isFreedByLease(String node) {
    ConfigDocument config = documents.config();
    Set<String> resources = documents.effective().definitions().keySet();
    return documents.isLeaseEnough()
        && NodeReading.of(documents, node, config, resources, EarlierReadings.NONE)
            .revoked(documents, node, config)
            .leftovers()
            .isEmpty();
  }

  /**
   * Returns whether a device is to fence a node if the node is lost. A node that never came up, or
   * whose request an administrator has withdrawn, is fenced only if the end of its lease does not
   * free its resources. With {@code startup-fencing=false}, a node that never came up is not fenced
   * at all.
   */
  private boolean isFencedIfLost(String node) {
    boolean cameUp = observations.wasHeardOf(node);
    if (!isFreedByLease(node)) {
      return cameUp || setup().options().startup();
    }
    Stored lease = documents.get(DocumentKey.lease(node));
    return cameUp && lease != null && lease.modified() != fencingDocument(node).sparedLease();
  }

  private boolean mayReturn(String node, LeaseDocument lease, Moment now) {
    long toReturn = observations.nanosToReturn(node, lease, now);
    if (toReturn > 0) {
      // Wake up after a quarter of the lease at the latest. A renewal ends the node's time to
      // return, but does not itself trigger a new decision.
      wakeAtNanos =
          WakeTimes.earlier(
              wakeAtNanos, now.nanos() + Math.min(toReturn, LeaseObservations.silence(lease)));
    }
    return toReturn > 0;
  }

  private FencingDocument fencingDocument(String node) {
    FencingDocument known = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    return known == null ? FencingDocument.EMPTY : known;
  }

  /**
   * Returns whether the given node is a live candidate that is carrying out a request to fence this
   * node. A DC that has come back must not fence that candidate.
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

  /** Returns whether the candidate that a request names can no longer call a device. */
  public boolean hasLostItsCandidate(Request open) {
    String candidate = open.candidate();
    LeaseDocument lease =
        candidate == null ? null : documents.get(DocumentKey.lease(candidate), LeaseDocument.class);
    return lease != null && lease.state().isOver();
  }

  /**
   * Returns the earliest time at which a node whose fencing was postponed may become a victim, and
   * resets that time. MAX_VALUE if no fencing was postponed.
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
   * Returns whether a fencing request is obsolete: the request names another incarnation, or the
   * node is back, has left or is known to be dead, or its lease is revoked and no device can fence
   * the node. A request to fence the host is obsolete only in the first case.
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
   * Returns whether a node that was taken for lost is a member again, and its fencing document
   * shows that no device call is due or under way.
   */
  private boolean isBackBetweenCalls(String node, Request open) {
    // This node counts as back even without a member document, because a DC with a new session
    // decides before writing that document.
    return (node.equals(self.node()) || documents.has(DocumentKey.member(node)))
        && endsWithReturn(node, open)
        && (fencingDocument(node).switching() == null
            || (open.term() == FencingRequests.NO_TERM && open.candidate() == null));
  }

  /**
   * Returns whether a request ends when the given node returns. That holds for a request that
   * another node made only because the given node seemed lost, but not for an administrator's
   * request.
   */
  boolean endsWithReturn(String node, Request open) {
    return open.scope() == Scope.PROCESS
        && setup().canFence(node)
        && documents.has(DocumentKey.lease(open.by()));
  }

  /**
   * Returns whether a node has renewed its lease recently. For this node itself, returns true only
   * if another node is online, because the DC ends its own lease only if another node can take
   * over.
   */
  boolean isAlive(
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
    return now.nanos() - observations.observe(node, now).sinceNanos()
        < LeaseObservations.silence(lease);
  }

  /**
   * Returns why a lost node is to be fenced although no request exists, or null if the node is not
   * to be fenced now.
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
      // The node may still be running services, on a lease that its witnesses extend.
      return null;
    }
    if (lease.state() == State.ENDING) {
      return isFreedByLease(node) && !isFencedIfLost(node)
          ? null
          : "its lease was ended, but has not expired yet";
    }
    // Wait until the renewals of the lease have stopped, too. A missing member document alone
    // proves nothing, because any client of the store can delete the document.
    long silentAt = observations.observe(node, now).sinceNanos() + LeaseObservations.silence(lease);
    if (now.nanos() - silentAt < 0) {
      wakeAtNanos = WakeTimes.earlier(wakeAtNanos, silentAt);
      return null;
    }
    return isFencedIfLost(node)
        ? "it is not a member any more, and does not renew its lease"
        : null;
  }

  /**
   * Returns whether a device would already have been called for a node, had the node's witnesses
   * not been able to extend its lease.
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
   * Returns why a node, alive or not, must be fenced because a ticket of its resources was revoked,
   * or null.
   */
  private @Nullable String ticketReason(String node, SortedMap<String, NodeTracker.Entry> nodes) {
    Cib cib = NodeTracker.cib(documents, nodes);
    NodeState state = cib.nodes().get(node);
    return state == null ? null : Tickets.reasonToFence(cib, state);
  }

  /**
   * Returns whether a lost node is spared because the whole cluster is in maintenance and resources
   * may still run on the node's host. Fencing would end resources that maintenance must keep
   * running.
   */
  private boolean isSparedByMaintenance(String node, NodeReading reading) {
    return documents.effective().options().maintenanceMode()
        && !reading.revoked(documents, node, documents.config()).leftovers().isEmpty();
  }

  /**
   * Returns why the host of a node whose lease is over must be fenced: resources may still run on
   * the host. Returns null if the host is spared, or its fencing has to wait.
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
      // The incarnation that ran the resources is unknown, so no confirmation could name that
      // incarnation.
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
