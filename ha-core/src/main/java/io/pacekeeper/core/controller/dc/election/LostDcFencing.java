package io.pacekeeper.core.controller.dc.election;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.dc.fencing.FencingCoordinator;
import io.pacekeeper.core.controller.dc.fencing.FencingReasons;
import io.pacekeeper.core.controller.dc.nodes.LeaseObservations;
import io.pacekeeper.core.controller.dc.nodes.NodeTracker;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument.Request;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.fencing.FencingRequests.Victim;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Lets a candidate for DC fence a lost DC, by the same rules by which the DC fences other nodes.
 * When a device confirms the death, the DC's lease ends, so the {@link Election} can begin. This
 * class runs on the nodes that are not DC. {@link FencingCoordinator} makes the decisions, and this
 * class commits the resulting writes.
 *
 * <p>Only one candidate calls the device. The stored fencing request names that candidate.
 *
 * <p>A candidate that is itself cut off from the store must not fence the DC. So just before a
 * call, the candidate commits a transaction. The commit proves that the candidate reaches the
 * store, and that the term, the DC's lease and the request have not changed.
 *
 * <p>See {@code docs/design/fencing.md#a-lost-dc}.
 */
public final class LostDcFencing {
  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private final LeaseObservations observations;
  private final Election election;
  private final FencingReasons reasons;
  private final FencingCoordinator fencing;

  private boolean changed;
  private boolean underWay;
  private long dueAtNanos = Long.MAX_VALUE;

  /** Since when the DC is to be fenced, or null. */
  private @Nullable Long wantedSince;

  /** When the transaction was sent whose commit this step has heard of, or null. */
  private @Nullable Long provedAtNanos;

  public LostDcFencing(
      NodeIdentity self,
      ClusterDocuments documents,
      Outbox out,
      ReadState reads,
      NodeLifecycle lifecycle,
      LeaseObservations observations,
      Election election,
      FencingReasons reasons,
      FencingCoordinator fencing) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;
    this.lifecycle = lifecycle;
    this.observations = observations;
    this.election = election;
    this.reasons = reasons;
    this.fencing = fencing;
  }

  /** Something was read, or a device has answered. */
  public void changed() {
    changed = true;
  }

  /** Goes on. Called in each step of a node that is not DC. */
  public void advance(Moment now) {
    // An answer that was held up, as by a pause of this JVM, says nothing of the present.
    boolean proved =
        provedAtNanos != null
            && now.nanos() - provedAtNanos < self.options.lease().renewEvery().toNanos();
    provedAtNanos = null;
    if (!lifecycle.takesPart() || !reads.observes()) {
      fencing.end();
    } else if (mayAct(now)
        && (changed || (dueAtNanos != Long.MAX_VALUE && now.nanos() - dueAtNanos >= 0))) {
      changed = false;
      dueAtNanos = Long.MAX_VALUE;
      act(proved, now);
    }
  }

  private boolean mayAct(Moment now) {
    return !underWay && reads.isFresh() && lifecycle.mayAct(now) && !election.isHeld();
  }

  private void act(boolean proved, Moment now) {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    if (term == null || Election.isGone(term, documents.get(DocumentKey.lease(term.node())))) {
      wantedSince = null;
      return; // The election comes first, so that a call goes on if this node wins.
    }
    String dc = term.node();
    LeaseDocument lease = documents.get(DocumentKey.lease(dc), LeaseDocument.class);
    SortedMap<String, NodeTracker.Entry> nodes = new TreeMap<>();
    Victim victim = null;
    if (lease != null && isInDoubt(dc, lease) && mayFence(dc, lease)) {
      Set<String> resources = documents.effective().definitions().keySet();
      nodes = new NodeTracker(self, documents, observations).entries(resources, now);
      victim = reasons.victim(dc, lease, nodes, now);
    }
    if (victim == null) {
      wantedSince = null;
      fencing.advanceAsCandidate(List.of(), nodes, now);
      dueAtNanos = fencing.wakeAtNanos();
    } else if (proved) {
      List<Transaction.Step> steps = fencing.advanceAsCandidate(List.of(victim), nodes, now);
      dueAtNanos = fencing.wakeAtNanos();
      if (!steps.isEmpty()) {
        commit(victim, steps, now);
      }
    } else if (hasTurn(now)) {
      commit(victim, List.of(), now);
    }
  }

  /** Spares a look at all nodes while the DC is well, or while no device could fence it. */
  private boolean isInDoubt(String dc, LeaseDocument lease) {
    boolean well =
        lease.state() == State.HELD
            && documents.has(DocumentKey.member(dc))
            && reasons.request(dc, lease) == null;
    return !well && reasons.setup().canFence(dc);
  }

  /** Returns false if this node is to be fenced itself, or if another candidate may be at work. */
  private boolean mayFence(String dc, LeaseDocument lease) {
    LeaseDocument own = documents.get(self.leaseKey, LeaseDocument.class);
    if (own == null || reasons.request(self.node(), own) != null) {
      return false;
    }
    Request open = reasons.request(dc, lease);
    return open == null || otherCandidate(open) == null || reasons.hasLostItsCandidate(open);
  }

  private @Nullable String otherCandidate(@Nullable Request request) {
    return request == null || self.node().equals(request.candidate()) ? null : request.candidate();
  }

  /** Keeps the order of the election, so that the node which calls the device becomes DC. */
  private boolean hasTurn(Moment now) {
    wantedSince = wantedSince == null ? now.nanos() : wantedSince;
    dueAtNanos = wantedSince + election.stagger();
    return now.nanos() - dueAtNanos >= 0;
  }

  private void commit(Victim victim, List<Transaction.Step> changes, Moment now) {
    String dc = victim.node();
    List<DocumentKey> compared =
        new ArrayList<>(List.of(DocumentKey.TERM, DocumentKey.lease(dc), DocumentKey.fencing(dc)));
    String former = otherCandidate(victim.known() == null ? null : victim.known().request());
    if (former != null) {
      compared.add(DocumentKey.lease(former));
    }
    List<Transaction.Step> steps = new ArrayList<>();
    for (DocumentKey key : compared) {
      Stored stored = documents.get(key);
      if (stored != null && changes.stream().noneMatch(step -> step.key().equals(key))) {
        steps.add(new Transaction.Check(key, stored.version()));
      }
    }
    steps.addAll(changes);
    underWay = true;
    out.commit(
        steps,
        answer -> {
          underWay = false;
          changed = true;
          if (answer.isCommitted()) {
            provedAtNanos = now.nanos();
          } else {
            reads.reread();
          }
        });
  }

  public long wakeAtNanos(Moment now) {
    return mayAct(now) && reads.observes() ? dueAtNanos : Long.MAX_VALUE;
  }
}
