package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Witnesses;
import io.pacekeeper.core.lease.HeldLease;
import io.pacekeeper.core.promise.GivenPromises;
import io.pacekeeper.core.promise.OutageLimits;
import io.pacekeeper.core.promise.PeerKnowledge;
import io.pacekeeper.core.promise.PeerMessage;
import io.pacekeeper.core.promise.Peers;
import io.pacekeeper.core.promise.PromisedLease;
import io.pacekeeper.core.promise.WitnessChoice;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lets this node's services keep running while the store is down. The node regularly asks some of
 * its peers, called its witnesses, to promise that they will not start its services elsewhere for
 * one lease length. When all witnesses have answered a round of requests, the node's lease is
 * extended. This class also gives such promises to other nodes. A node asks and answers only while
 * its own lease, with any extension, is valid.
 *
 * <p>This class only sends messages. {@link LeaseKeeper} stores the list of witnesses in the lease
 * with each renewal.
 *
 * <p>If a node and all its witnesses are shutting down, the node empties that list, because their
 * JVMs may be killed together. With the list, the next JVMs would have to assume that the old ones
 * still extend each other's leases. Without it, they wait for at most two lease lengths.
 *
 * <p>See {@code docs/design/peers.md}.
 */
public final class PromiseKeeper {
  /** How many rounds there are within the length of a lease. */
  private static final int ROUNDS = 16;

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final NodeLifecycle lifecycle;
  private final NodeProfile profile;
  private final GivenPromises given;
  private final Peers peers;

  private Effect.@Nullable UsePeers used;
  private WitnessChoice choice = WitnessChoice.NOBODY;
  private long lastRound;
  private long askAtNanos = Long.MAX_VALUE;
  private long repeatAtNanos = Long.MAX_VALUE;
  private @Nullable PeerKnowledge knowledge;

  public PromiseKeeper(
      NodeIdentity self,
      ClusterDocuments documents,
      Outbox out,
      NodeLifecycle lifecycle,
      NodeProfile profile) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.lifecycle = lifecycle;
    this.profile = profile;
    this.given = new GivenPromises(self.options.lease().renewEvery());
    this.peers = new Peers(self.options.lease().length());
  }

  /** Returns the promises that this JVM has given. */
  public GivenPromises given() {
    return given;
  }

  /** Takes in a message. */
  public void heard(PeerMessage message, Moment now) {
    if (!mayTalk(now)
        || !message.to().equals(lifecycle.incarnation())
        || !peers.heard(message, now.nanos())) {
      return;
    }
    switch (message.kind()) {
      case ASK, ASK_WITHOUT_STORE, PROBE -> answer(message, now);
      case PROMISE -> lifecycle.promised().count(message);
      case ECHO -> {
        // It only shows that the peer is reached.
      }
    }
  }

  /** A node that misses the DC would stop in an outage, so nobody should rely on it. */
  private void answer(PeerMessage request, Moment now) {
    if (!choice.dcIsSilent()
        && (request.kind() == PeerMessage.Kind.PROBE || given.grant(request, now.nanos()))) {
      out.add(new Effect.ToPeer(request.answer()));
    }
  }

  /** Without a right a node neither asks, counts nor answers: rules P4 and P5. */
  private boolean mayTalk(Moment now) {
    return lifecycle.keepsValidLease(now);
  }

  /** Returns the list for the renewal that is about to be sent. */
  Witnesses renewing() {
    PeerEndpoint own = profile.peer();
    if (own == null || !OutageLimits.allows(documents.config(), own.limit())) {
      return lifecycle.promised().renewing(Witnesses.NONE);
    }
    choose();
    Map<String, String> listed = isConfined() || allLeave() ? Map.of() : choice.listed();
    return lifecycle.promised().renewing(witnesses(own.limit(), listed));
  }

  /** Adds what the next JVM needs to recognise this one's end, or the reboot of its machine. */
  private Witnesses witnesses(Duration limit, Map<String, String> listed) {
    Machine own = self.options.machine();
    return new Witnesses(
        limit,
        listed,
        choice.unreached(),
        own.hardware().isEmpty() ? Machine.UNKNOWN : own,
        self.process.equals(lifecycle.incarnation()) ? "" : self.process);
  }

  /**
   * Returns whether the members that would outlive this node's zone or host could not revoke its
   * lease. If they can revoke that of the DC as its witnesses, all others follow.
   */
  private boolean isConfined() {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    LeaseDocument dc =
        term == null ? null : documents.get(DocumentKey.lease(term.node()), LeaseDocument.class);
    return choice.confined() && (lifecycle.isDc() || dc == null || dc.witnesses().isEmpty());
  }

  /**
   * Nodes that leave together may be killed together, and then nobody could end their leases. It is
   * enough that the DC knows, which reads all reports.
   */
  private boolean allLeave() {
    return lifecycle.phase() == NodeLifecycle.Phase.LEAVING
        && choice.listed().entrySet().stream()
            .allMatch(one -> leaves(one.getKey(), one.getValue()));
  }

  private boolean leaves(String node, String incarnation) {
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    return report != null && report.leaving() && report.incarnation().equals(incarnation);
  }

  /** The renewal that was sent at this time is committed. */
  void renewed(long sentNanos) {
    given.renewed(sentNanos);
    lifecycle.promised().renewed(sentNanos);
  }

  /** Asks if that is due. Like a renewal, it needs operation threads that answer. */
  void advance(ThreadLiveness threads, Moment now) {
    if (profile.peer() == null) {
      return;
    }
    if (!mayTalk(now) || !threads.areAlive(now)) {
      askAtNanos = Long.MAX_VALUE;
      repeatAtNanos = Long.MAX_VALUE;
    } else if (askAtNanos == Long.MAX_VALUE || now.nanos() - askAtNanos >= 0) {
      long pause = self.options.lease().length().toNanos() / ROUNDS;
      askAtNanos = now.nanos() + pause;
      repeatAtNanos = now.nanos() + pause / 2;
      followMembers(now);
      ask(now);
      if (isWithoutStore(now)) {
        threads.ask(now);
      }
    } else if (lifecycle.promised().missing().isEmpty()) {
      repeatAtNanos = Long.MAX_VALUE;
    } else if (repeatAtNanos != Long.MAX_VALUE && now.nanos() - repeatAtNanos >= 0) {
      repeatAtNanos = Long.MAX_VALUE;
      askTheMissing(now);
    }
    announce(now);
  }

  private void followMembers(Moment now) {
    peers.follow(
        documents.all(DocumentKey.Kind.MEMBER), lifecycle.promised().witnesses(), now.nanos());
    Effect.UsePeers next =
        new Effect.UsePeers(lifecycle.incarnation(), peers.endpoints(self.node()));
    if (!next.equals(used)) {
      used = next;
      given.retain(next.peers().keySet());
      out.add(next);
    }
  }

  private void choose() {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    choice = peers.choose(lifecycle.incarnation(), term == null ? "" : term.incarnation());
  }

  private void ask(Moment now) {
    PromisedLease promisedLease = lifecycle.promised();
    choose();
    promisedLease.ask(++lastRound, now.nanos());
    askTheMissing(now);
    Set<String> asked = new TreeSet<>(promisedLease.missing());
    for (String contact : choice.contacts()) {
      if (asked.add(contact)) {
        send(PeerMessage.Kind.PROBE, contact, lastRound);
      }
    }
    peers.asked(asked);
  }

  private void askTheMissing(Moment now) {
    PeerMessage.Kind kind =
        isWithoutStore(now) ? PeerMessage.Kind.ASK_WITHOUT_STORE : PeerMessage.Kind.ASK;
    PromisedLease promisedLease = lifecycle.promised();
    promisedLease.missing().forEach(witness -> send(kind, witness, promisedLease.round()));
  }

  private boolean isWithoutStore(Moment now) {
    HeldLease lease = lifecycle.lease();
    return lease == null || lease.hasMissedARenewal(self.options.lease().renewEvery(), now.nanos());
  }

  private void send(PeerMessage.Kind kind, String to, long round) {
    out.add(new Effect.ToPeer(new PeerMessage(kind, lifecycle.incarnation(), to, round)));
  }

  private void announce(Moment now) {
    PromisedLease promisedLease = lifecycle.promised();
    boolean promised = lifecycle.hasPromises(now);
    Set<String> witnesses = promised ? peers.nodes(promisedLease.witnesses()) : Set.of();
    Long stopsAt =
        promised && !lifecycle.leaseAllowsStarts(now)
            ? promisedLease.limitNanos() - lifecycle.budgetNanos()
            : null;
    if (stopsAt != null
        && !witnesses.isEmpty()
        && (knowledge == null || knowledge.stopsAtNanos() == null)) {
      Instant until = now.wall().plusNanos(stopsAt - now.nanos()).truncatedTo(ChronoUnit.SECONDS);
      out.publish(
          new ClusterEvent.Warned(
              self.node(),
              "it cannot renew its lease, and runs on the promises of %s until %s at the latest: nothing starts there before it reaches the store again"
                  .formatted(String.join(", ", new TreeSet<>(witnesses)), until),
              Warning.Kind.LEASE));
    }
    if (knowledge != null && !knowledge.unreached().containsAll(choice.unreached())) {
      String text =
          "it gets no answer on the peer port from " + String.join(", ", choice.unreached());
      out.publish(new ClusterEvent.Warned(self.node(), text, Warning.Kind.MEMBERSHIP));
    }
    knowledge = new PeerKnowledge(witnesses, choice.unreached(), stopsAt);
  }

  /**
   * Returns why promises do not keep the lease, as the end of a sentence; empty without a peer
   * port.
   */
  String whyNotKept(Moment now) {
    PromisedLease promisedLease = lifecycle.promised();
    if (promisedLease.witnesses().isEmpty()) {
      return profile.peer() == null ? "" : ", and it has no witnesses";
    } else if (now.nanos() + lifecycle.budgetNanos() - promisedLease.limitNanos() >= 0) {
      return ", and its outage limit is reached";
    }
    Set<String> silent = new TreeSet<>(peers.nodes(promisedLease.missing()));
    return silent.isEmpty() ? "" : ", and it gets no promise from " + String.join(", ", silent);
  }

  /** Returns what the node knows of its peers, or null if it has no peer port. */
  public @Nullable PeerKnowledge knowledge() {
    return knowledge;
  }

  long wakeAtNanos() {
    return WakeTimes.earlier(askAtNanos, repeatAtNanos);
  }
}
