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
 * Decides whether a device is to fence a node, and why: because it is lost, or because a request
 * names it, even if it is alive. The DC asks this of the other nodes, and its candidates of the DC.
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

  /** Returns how a device is to fence a node, or null if none is. */
  public @Nullable Victim victim(
      String node, LeaseDocument lease, SortedMap<String, NodeTracker.Entry> nodes, Moment now) {
    if (node.equals(self.node()) || !setup().canFence(node) || fencesThisNode(node, lease, nodes)) {
      return null;
    }
    Request asked = request(node, lease);
    String reason = asked != null ? asked.reason() : lossReason(node, lease, nodes, now);
    if (reason == null) {
      return null;
    }
    // The delay begins once the request is stored. That of an administrator gets none.
    boolean lost = asked == null || nodes.containsKey(asked.by());
    Duration delay = lost ? delay(node, nodes) : Duration.ZERO;
    boolean freed = asked != null && asked.scope() == Scope.PROCESS && lease.state().isOver();
    Scope scope = lease.state().isOver() && !freed ? Scope.HOST : Scope.PROCESS;
    boolean waits =
        freed && (documents.has(DocumentKey.member(node)) || mayReturn(node, lease, now));
    FencingDocument known = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    return new Victim(node, lease.incarnation(), scope, reason, delay, known, waits, freed);
  }

  /**
   * Returns the steps that revoke the lease of a node. That frees its Java services, but does not
   * end its fencing: the same transaction keeps the request, or stores one. Nothing else makes a
   * victim of a node that the lease has freed, so no upgrade, restore or new device does.
   */
  public List<Transaction.Step> revocation(String node, Moment now) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    Request open = null;
    if (lease != null
        && !lease.isOfNobody()
        && setup().canFence(node)
        && isFreedByLease(node)
        && ledger(node).death(lease.incarnation(), Scope.PROCESS) == null) {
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
   * A node that never came up, or that an administrator has spared, is fenced only if services need
   * that.
   */
  private boolean isFencedIfLost(String node) {
    boolean heard = observations.wasHeardOf(node);
    if (!isFreedByLease(node)) {
      return heard || setup().options().startup();
    }
    Stored lease = documents.get(DocumentKey.lease(node));
    return heard && lease != null && lease.modified() != ledger(node).sparedLease();
  }

  private boolean mayReturn(String node, LeaseDocument lease, Moment now) {
    long toReturn = observations.nanosToReturn(node, lease, now);
    if (toReturn > 0) {
      // A renewal ends that time, but is no reason to decide again.
      wakeAtNanos =
          WakeTimes.earlier(
              wakeAtNanos, now.nanos() + Math.min(toReturn, LeaseObservations.silence(lease)));
    }
    return toReturn > 0;
  }

  private FencingDocument ledger(String node) {
    FencingDocument known = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    return known == null ? FencingDocument.EMPTY : known;
  }

  /** A DC that is back must not fence the candidate that may be fencing it. */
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

  /** Returns when a node that was spared since the last call may become a victim. */
  long takeWakeAtNanos() {
    long taken = wakeAtNanos;
    wakeAtNanos = Long.MAX_VALUE;
    return taken;
  }

  /** Returns the request to fence a node, or null if there is none that has a purpose. */
  public @Nullable Request request(String node, LeaseDocument lease) {
    Request open = ledger(node).request();
    return open == null || isMoot(node, open, lease) ? null : open;
  }

  /** Returns whether the node is back, is known to be dead, or has no device to outdo its lease. */
  private boolean isMoot(String node, Request open, LeaseDocument lease) {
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
              || ledger(node).death(open.incarnation(), Scope.PROCESS) != null;
      case RELEASED, DEAD -> true;
    };
  }

  /** Returns whether a node is back, and the store shows that no call is due. */
  private boolean isBackBetweenCalls(String node, Request open) {
    // A DC with a new session decides before it has written its member document.
    return (node.equals(self.node()) || documents.has(DocumentKey.member(node)))
        && endsWithReturn(node, open)
        && (ledger(node).switching() == null
            || (open.term() == FencingRequests.NO_TERM && open.candidate() == null));
  }

  /** Returns whether a request is there only because another node took this one for lost. */
  boolean endsWithReturn(String node, Request open) {
    return open.scope() == Scope.PROCESS
        && setup().canFence(node)
        && documents.has(DocumentKey.lease(open.by()));
  }

  /**
   * Returns whether a node renews its lease, as far as is known. The DC ends its own lease only if
   * another node can take over.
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

  /** Returns why a node is to be fenced although nobody asked for it, or null if it is not. */
  private @Nullable String lossReason(
      String node, LeaseDocument lease, SortedMap<String, NodeTracker.Entry> nodes, Moment now) {
    NodeTracker.Entry entry = nodes.get(node);
    if (entry == null
        || entry.facts().membership() != Membership.UNCLEAN
        || isLeftAlone(node, entry.reading())) {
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
      return null; // It may run on promises.
    }
    if (lease.state() == State.ENDING) {
      return isFreedByLease(node) && !isFencedIfLost(node)
          ? null
          : "its lease was ended, but has not expired yet";
    }
    // A missing member document proves nothing: any client can delete it.
    long silentAt = observations.observe(node, now).sinceNanos() + LeaseObservations.silence(lease);
    if (now.nanos() - silentAt < 0) {
      wakeAtNanos = WakeTimes.earlier(wakeAtNanos, silentAt);
      return null;
    }
    return isFencedIfLost(node)
        ? "it is not a member any more, and does not renew its lease"
        : null;
  }

  /** Returns whether only its witnesses have kept a device from being called for a node. */
  public boolean wasPutOff(String node, LeaseDocument lease, NodeReading reading, Moment now) {
    return !lease.witnesses().isEmpty()
        && setup().canFence(node)
        && (lease.state() == State.ENDING
            || (!documents.has(DocumentKey.member(node)) && isFencedIfLost(node)))
        && observations.nanosToReturn(node, lease, now) == 0
        && !isLeftAlone(node, reading);
  }

  boolean hasRevokedTicket() {
    ConfigDocument config = documents.config();
    return config != null && config.tickets().containsValue(TicketStatus.REVOKED);
  }

  /** Returns why a revoked ticket fences a node, even one that lives, or null. */
  private @Nullable String ticketReason(String node, SortedMap<String, NodeTracker.Entry> nodes) {
    Cib cib = NodeTracker.cib(documents, nodes);
    NodeState state = cib.nodes().get(node);
    return state == null ? null : Tickets.reasonToFence(cib, state);
  }

  /** While the whole cluster is in maintenance, fencing would only end what has to keep running. */
  private boolean isLeftAlone(String node, NodeReading reading) {
    return documents.effective().options().maintenanceMode()
        && !reading.revoked(documents, node, documents.config()).leftovers().isEmpty();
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
