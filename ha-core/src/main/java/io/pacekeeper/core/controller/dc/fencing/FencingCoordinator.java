package io.pacekeeper.core.controller.dc.fencing;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.Tickets;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Request;
import io.pacekeeper.core.document.FencingDocument.Scope;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.PendingDeviceCall;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.fencing.FencingRequests;
import io.pacekeeper.core.fencing.FencingRequests.Victim;
import io.pacekeeper.core.fencing.OwnDeviceCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Calls fencing devices for the nodes that are to be fenced, and acts on the answers. For example,
 * after {@code pk fence node node3}, the DC marks the lease of node3 as ending, which makes node3
 * stop its services. The DC also calls the device of node3. When the device succeeds, one
 * transaction stores the confirmed death and marks the lease as dead, unless the lease has changed
 * meanwhile.
 *
 * <p>A device may wrongly report success while the host still runs. The fenced node then stops its
 * services itself: when its next renewal is rejected or, if it cannot reach the store, when its
 * lease runs out.
 *
 * <p>A candidate for DC also uses this class, to fence a lost DC. The candidate keeps the same
 * coordinator when it is elected, so its device calls continue.
 *
 * <p>{@link FencingReasons} decides which nodes to fence, {@code FencingRequests} decides when, and
 * {@code VictimFencing} chooses the next device. This class requests a device call with {@link
 * Effect.Fence}, and gets the answer as {@link Input.Fenced}. It returns writes for its caller to
 * commit.
 *
 * <p>See {@code docs/design/fencing.md}.
 */
public final class FencingCoordinator {
  /**
   * The writes and events that result from a decision about fencing.
   *
   * @param steps the writes to commit in the DC's next transaction
   * @param withdrawals the writes that remove obsolete fencing requests. The DC commits them later,
   *     when it has no actions to order. They can conflict with another writer's change, and must
   *     not make an urgent transaction fail.
   * @param committed the events to publish once the steps are committed
   * @param ended the living nodes whose leases the DC ends, each with the reason
   */
  public record Outcome(
      List<Transaction.Step> steps,
      List<Transaction.Step> withdrawals,
      List<ClusterEvent> committed,
      SortedMap<String, String> ended) {
    private static Outcome empty() {
      return new Outcome(new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
    }
  }

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final FencingReasons reasons;
  private final FencingRequests requests;
  private final DeviceCallCleanup cleanup;
  private long callsEndAtNanos = Long.MAX_VALUE;

  private long wakeAtNanos = Long.MAX_VALUE;

  public FencingCoordinator(
      NodeIdentity self, ClusterDocuments documents, Outbox out, FencingReasons reasons) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reasons = reasons;
    OwnDeviceCalls own =
        new OwnDeviceCalls(self.node(), self.process, self.options.lease().length().dividedBy(2));
    this.requests =
        new FencingRequests(self.node(), own, reasons.setup(), self.options.deviceActions());
    this.cleanup = new DeviceCallCleanup(self, documents, out, requests);
  }

  /** Records the answer of a fencing device to a call. */
  public void answered(Input.Fenced answer, Moment now) {
    requests.answered(
        answer.call(), answer.result(), answer.splitsReboot(), now.nanos(), now.wall());
  }

  /**
   * Stops fencing any node, because this node has lost the right to fence. Device calls that have
   * begun run on.
   */
  public void end() {
    requests.releaseAll();
  }

  /**
   * Called when the stored fencing state of a node has changed. If that state newly says that a
   * device may be powering the host off or on, starts the timer after which the call counts as
   * over.
   */
  public void read(String node, Moment now) {
    cleanup.read(node, now);
  }

  /**
   * Continues the fencing that has already begun. Times out calls of fencing devices, and powers a
   * host on again for a reboot. When a call is over, removes its {@link PendingDeviceCall}, which
   * tells other nodes to wait for the call. Runs after each input, even if this node is not DC.
   */
  public void carryOn(NodeLifecycle lifecycle, ReadState reads, Moment now) {
    if (lifecycle.phase() == NodeLifecycle.Phase.FINISHED) {
      for (String node : requests.switching()) {
        out.publish(
            new ClusterEvent.Warned(
                self.node(),
                PendingDeviceCall.abandoned(self.node(), node).text(),
                Warning.Kind.FENCING));
      }
      return;
    }
    callsEndAtNanos = Long.MAX_VALUE;
    if (!requests.isEmpty()) {
      if (!lifecycle.leaseAllowsStarts(now)) {
        end();
      }
      FencingRequests.Step step = requests.carryOn(now.nanos(), now.wall());
      send(step);
      callsEndAtNanos = step.wakeAtNanos();
    }
    cleanup.advance(reads.isConnected() && reads.hasRead(), now);
  }

  /**
   * Returns whether this node still has a device powering a host off or on, or has yet to store the
   * result. A node that is leaving the cluster waits for that work.
   */
  public boolean isAtWork() {
    return !requests.isEmpty() && (!requests.switching().isEmpty() || cleanup.hasOwn());
  }

  /**
   * Returns when {@link #carryOn} must run next, to time out a device call or to remove the stored
   * note that a call is under way.
   */
  public long carryOnAtNanos() {
    return WakeTimes.earlier(callsEndAtNanos, cleanup.wakeAtNanos());
  }

  /**
   * Decides which fencing devices the DC calls next, and what the DC writes to the store. Also
   * updates {@code nodes}: a node whose lease the DC ends becomes unclean (it may still run
   * services), and a node that is confirmed dead becomes offline.
   */
  public Outcome advance(
      TermDocument term, SortedMap<String, NodeTracker.Entry> nodes, Moment now) {
    Outcome outcome = Outcome.empty();
    List<Victim> victims = new ArrayList<>();
    for (Map.Entry<String, NodeTracker.Entry> node : nodes.entrySet()) {
      LeaseDocument lease = documents.get(DocumentKey.lease(node.getKey()), LeaseDocument.class);
      if (lease != null && (lease.state().isOver() || !lease.isOfNobody())) {
        decideAbout(node.getKey(), lease, nodes, outcome, victims, now);
      }
    }
    if (reasons.hasRevokedTicket()) {
      endWithoutTicket(nodes, outcome, now);
    }
    stepRequests(victims, term.term(), nodes, outcome, now);
    outcome
        .ended()
        .keySet()
        .forEach(node -> outcome.steps().add(end(node, lease -> lease.with(State.ENDING))));
    outcome
        .ended()
        .keySet()
        .forEach(node -> nodes.computeIfPresent(node, (name, entry) -> entry.unclean()));
    return outcome;
  }

  /**
   * Advances the fencing of a lost DC by this node, which is next in line to become DC. Returns the
   * writes to commit.
   */
  public List<Transaction.Step> advanceAsCandidate(
      List<Victim> victims, SortedMap<String, NodeTracker.Entry> nodes, Moment now) {
    Outcome outcome = Outcome.empty();
    stepRequests(victims, FencingRequests.NO_TERM, nodes, outcome, now);
    return outcome.steps();
  }

  private void stepRequests(
      List<Victim> victims,
      long term,
      SortedMap<String, NodeTracker.Entry> nodes,
      Outcome outcome,
      Moment now) {
    requests.use(reasons.setup(), now.nanos());
    FencingRequests.Step step = requests.step(victims, term, now.nanos(), now.wall());
    send(step);
    step.writes().forEach((node, document) -> outcome.steps().add(write(node, document)));
    step.confirmed().forEach((node, what) -> confirm(node, what, nodes, outcome));
    step.writes().forEach((node, document) -> requireSameLease(node, document, outcome));
    wakeAtNanos = WakeTimes.earlier(reasons.takeWakeAtNanos(), step.wakeAtNanos());
  }

  private void send(FencingRequests.Step step) {
    step.events().forEach(out::publish);
    step.calls().forEach(call -> out.add(new Effect.Fence(call)));
  }

  /**
   * Makes the transaction fail if the node's lease has changed since it was read. Applies only if
   * {@code written} says that a fencing device is about to be called, or is being called. The call
   * waits for this transaction, so a node that has just renewed its lease or rejoined is not
   * powered off.
   */
  private void requireSameLease(String node, FencingDocument written, Outcome outcome) {
    Stored lease = documents.get(DocumentKey.lease(node));
    if (written.switching() != null
        && lease != null
        && !outcome.ended().containsKey(node)
        && outcome.steps().stream().noneMatch(step -> step.key().equals(lease.key()))) {
      outcome.steps().add(new Transaction.Check(lease.key(), lease.version()));
    }
  }

  /**
   * Ends the leases of the nodes that must be fenced because their resources have lost a ticket, a
   * revocable permission to run in this cluster. Devices then fence these nodes like lost nodes.
   */
  private void endWithoutTicket(
      SortedMap<String, NodeTracker.Entry> nodes, Outcome outcome, Moment now) {
    Tickets.toFence(NodeTracker.cib(documents, nodes))
        .forEach((node, reason) -> {
          LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
          if (lease != null
              && (reasons.isAlive(node, lease, nodes, now) || mayLiveOnPromises(node, lease))) {
            outcome.ended().putIfAbsent(node, "it is to be fenced: " + reason);
          }
        });
  }

  private boolean mayLiveOnPromises(String node, LeaseDocument lease) {
    return lease.state() == State.HELD && !lease.witnesses().isEmpty() && !node.equals(self.node());
  }

  /**
   * Returns when the fencing must be decided again even without new input, such as at the end of a
   * delay.
   */
  public long wakeAtNanos() {
    return wakeAtNanos;
  }

  /**
   * Decides about the fencing of one node. Adds the node to {@code victims} if a device is to fence
   * it, ends its lease if it is alive and a request names it, and withdraws an obsolete request.
   */
  private void decideAbout(
      String node,
      LeaseDocument lease,
      SortedMap<String, NodeTracker.Entry> nodes,
      Outcome outcome,
      List<Victim> victims,
      Moment now) {
    FencingDocument known = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    Request request = reasons.request(node, lease);
    if (request != null
        && node.equals(self.node())
        && request.scope() == Scope.PROCESS
        && reasons.hasLostItsCandidate(request)) {
      // Drop the request to fence this node, which is evidently alive. The node that was carrying
      // the request out has lost its own lease. If the request stayed in the store, the next node
      // to join would power this node off.
      request = null;
    }
    if (known != null
        && request != null
        && reasons.isAlive(node, lease, nodes, now)
        && reasons.endsWithReturn(node, request)
        && requests.isBetweenCalls(node, known)) {
      // The node was taken for lost, but is renewing its lease again. No fencing device is being
      // called for it, so the request to fence it can safely be withdrawn. This check uses what
      // this JVM knows, because the store can show a call that is still waiting for a busy device,
      // or may not list the node as a member yet.
      outcome.withdrawals().add(write(node, known.withdrawn()));
      return;
    }
    // Check whether the node needs fencing even if request is null. A stored request can be ignored
    // because the store lists the node as a member, although the node is dead: a dead node stays
    // listed until its session with the store expires.
    Victim victim = reasons.victim(node, lease, nodes, now);
    if (known != null && known.request() != null && request == null && victim == null) {
      outcome.withdrawals().add(write(node, known.withdrawn()));
    }
    if (request != null && reasons.isAlive(node, lease, nodes, now)) {
      outcome.ended().put(node, "it is to be fenced: " + request.reason());
    }

    if (victim != null) {
      victims.add(victim);
    }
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

    boolean clearsLeftovers =
        off && entry != null && !entry.revoked(documents, node).reading().leftovers().isEmpty();
    if (lease.state().isOver() && !clearsLeftovers) {
      String by = MembershipAnnouncer.describe(confirmation);
      outcome.committed().add(new ClusterEvent.NodeFenced(node, lease.incarnation(), by));
      return;
    }
    outcome.steps().add(end(node, held -> held.dead(off ? LeaseDocument.Host.OFF : held.host())));
    Stored member = documents.get(DocumentKey.member(node));
    MemberDocument memberDocument = member == null ? null : member.as(MemberDocument.class);
    if (member != null
        && memberDocument != null
        && memberDocument.incarnation().equals(lease.incarnation())) {
      outcome.steps().add(new Transaction.Delete(member.key(), member.version()));
    }
    nodes.computeIfPresent(
        node, (name, was) -> off ? was.switchedOff(documents, name) : was.revoked(documents, name));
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
