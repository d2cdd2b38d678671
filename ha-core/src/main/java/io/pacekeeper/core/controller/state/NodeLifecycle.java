package io.pacekeeper.core.controller.state;

import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.lease.HeldLease;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.promise.PromisedLease;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Where this node is between joining and leaving, and what its lease allows it to do.
 *
 * <pre>
 *       +----------------------------------------------------------+
 *       |         it has left because it is no longer admitted     |
 *       |                                                          |
 *       |     takes                     asked to leave,            |
 *       v     its lease                 or no longer admitted      |
 *    JOINING ------------> JOINED -----------------------------> LEAVING
 *    ^    ^                  |                                     |  |
 *    |    |                  +-------------------------------------+  |
 *    |    |                  | loses its lease                        |
 *    |    |   everything     v                                        | has left, as the
 *    |    +--------------- LOST                                       | application asked
 *    v        has stopped                                             v
 *    WAITING, until it is admitted                                 FINISHED
 * </pre>
 *
 * <p>A node that is {@code JOINING}, {@code WAITING} or {@code LOST} has no lease to release. If
 * the application asks it to leave, it goes straight to {@code FINISHED}.
 */
public final class NodeLifecycle {
  /** Where a node is between joining and leaving. */
  public enum Phase {
    /** It is joining. */
    JOINING,
    /** It waits until an administrator lets it join. */
    WAITING,
    /** It takes part. */
    JOINED,
    /** It is leaving: its resources are moved away or stopped. */
    LEAVING,
    /** It has lost its lease. It stops its resources, and then joins again as a new incarnation. */
    LOST,
    /** It has left for good. */
    FINISHED
  }

  /**
   * The legal transitions: for each phase, the phases that may follow it. {@code JOINING} and
   * {@code WAITING} may follow themselves, because a node enters one of them each time it checks
   * whether it is admitted.
   */
  private static final Map<Phase, Set<Phase>> TRANSITIONS =
      Map.of(
          Phase.JOINING, Set.of(Phase.JOINING, Phase.WAITING, Phase.JOINED, Phase.FINISHED),
          Phase.WAITING, Set.of(Phase.WAITING, Phase.JOINING, Phase.FINISHED),
          Phase.JOINED, Set.of(Phase.LEAVING, Phase.LOST),
          Phase.LEAVING, Set.of(Phase.JOINING, Phase.LOST, Phase.FINISHED),
          Phase.LOST, Set.of(Phase.JOINING, Phase.FINISHED),
          Phase.FINISHED, Set.of());

  private final ControllerOptions options;
  private final Documents documents;
  private final ReadState reads;
  private final Consumer<String> onIllegalTransition;
  private final Set<String> lived = new HashSet<>();
  private final LeaseChain chain = new LeaseChain();
  private final Pauses pauses = new Pauses();
  private Phase phase = Phase.JOINING;
  private String incarnation;
  private @Nullable HeldLease lease;
  private PromisedLease promised;
  private long joinedNanos;
  private boolean releasing;
  private long upSince;
  private @Nullable String leaveReason;

  /**
   * Creates the lifecycle of a node that is about to join.
   *
   * @param onIllegalTransition receives a description of each transition that is not legal
   */
  public NodeLifecycle(
      NodeIdentity self,
      Documents documents,
      ReadState reads,
      Consumer<String> onIllegalTransition) {
    this.options = self.options;
    this.documents = documents;
    this.reads = reads;
    this.onIllegalTransition = onIllegalTransition;
    this.incarnation = self.process;
    this.promised = new PromisedLease(options.lease().length());
  }

  /** Returns whether an incarnation was of this JVM, is over, and has nothing active any more. */
  public boolean hasLived(String former) {
    return lived.contains(former);
  }

  /** Returns the transaction since which the cluster is known to have had a living member, or 0. */
  public long upSince() {
    return upSince;
  }

  /** The cluster has had a living member since this transaction; 0 tells nothing. */
  public void wasUpSince(long transaction) {
    if (transaction > 0 && (upSince == 0 || transaction < upSince)) {
      upSince = transaction;
    }
  }

  public LeaseChain chain() {
    return chain;
  }

  public Pauses pauses() {
    return pauses;
  }

  public Phase phase() {
    return phase;
  }

  /**
   * Changes the phase. An illegal transition is a bug, and is first passed to {@code
   * onIllegalTransition}. Unless that callback throws, the phase changes anyway, because the caller
   * continues on the assumption that it has changed.
   */
  public void enter(Phase next) {
    if (!TRANSITIONS.getOrDefault(phase, Set.of()).contains(next)) {
      onIllegalTransition.accept(
          "illegal transition of node " + options.node() + " from " + phase + " to " + next);
    }
    phase = next;
  }

  /**
   * Returns the id of the node's current stay in the cluster: each time it joins it has another.
   */
  public String incarnation() {
    return incarnation;
  }

  /** Begins a new incarnation; nothing of the last one may be active any more. */
  public void beginIncarnation() {
    lived.add(incarnation);
    incarnation = options.incarnations().get();
    promised = new PromisedLease(options.lease().length());
  }

  /** Returns what peers have promised this incarnation. */
  public PromisedLease promised() {
    return promised;
  }

  public @Nullable HeldLease lease() {
    return lease;
  }

  public void setLease(@Nullable HeldLease held) {
    lease = held;
  }

  /** Returns when this incarnation joined. */
  public long joinedNanos() {
    return joinedNanos;
  }

  public void setJoinedNanos(long nanos) {
    joinedNanos = nanos;
  }

  /** Returns whether the lease is being released or has been: nothing may be started any more. */
  public boolean isReleasing() {
    return releasing;
  }

  public void setReleasing(boolean releases) {
    releasing = releases;
  }

  /** Returns why the application wants the node to leave, or null if it does not. */
  public @Nullable String leaveReason() {
    return leaveReason;
  }

  public void setLeaveReason(String reason) {
    leaveReason = reason;
  }

  public boolean takesPart() {
    return phase == Phase.JOINED || phase == Phase.LEAVING;
  }

  /** Returns whether the term names this incarnation. */
  public boolean isDc() {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    return term != null && term.incarnation().equals(incarnation);
  }

  /**
   * Returns until when operations may begin: the end of the lease minus the time that stopping may
   * take.
   */
  public long beginUntilNanos() {
    return renewedUntilNanos() - budgetNanos();
  }

  /** Returns when the right to be active ends, by renewals and promises. */
  public long untilNanos() {
    return promised.orLater(renewedUntilNanos());
  }

  /** Returns when the node has to begin to stop its resources. */
  public long stopAtNanos() {
    return untilNanos() - budgetNanos();
  }

  /** Returns how long before the end of its right the node stops its resources. */
  public long budgetNanos() {
    return options.lease().stopBudget().toNanos() + options.lease().killBudget().toNanos();
  }

  private long renewedUntilNanos() {
    HeldLease held = lease;
    if (held == null) {
      throw new IllegalStateException("no lease is held");
    }
    return held.untilNanos();
  }

  /**
   * Returns whether this node's resources may stay active: as far as the node knows, its lease is
   * not lost, and has not run out. Promises of witnesses extend that time.
   */
  public boolean mayStayActive(Moment now) {
    HeldLease held = lease;
    return held != null && !held.lost() && now.nanos() - untilNanos() < 0;
  }

  /** Returns whether the lease is valid, and the node has not begun to give it up. */
  public boolean keepsValidLease(Moment now) {
    return takesPart() && !releasing && mayStayActive(now);
  }

  /** Returns whether promises alone would keep the resources active. They allow no start. */
  public boolean hasPromises(Moment now) {
    return !releasing && mayStayActive(now) && promised.outlasts(now.nanos() + budgetNanos());
  }

  /**
   * Returns whether the lease allows this node to start operations and to decide: more of the
   * renewed lease is left than stopping may take. Promises of witnesses do not count.
   */
  public boolean leaseAllowsStarts(Moment now) {
    HeldLease held = lease;
    return held != null && !held.lost() && now.nanos() - beginUntilNanos() < 0;
  }

  /**
   * Returns whether this node may act on what it has read: it takes part, is connected, and has a
   * lease.
   */
  public boolean mayAct(Moment now) {
    return takesPart()
        && reads.isConnected()
        && reads.hasRead()
        && !releasing
        && leaseAllowsStarts(now);
  }
}
