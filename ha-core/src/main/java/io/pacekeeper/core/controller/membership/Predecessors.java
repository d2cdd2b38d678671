package io.pacekeeper.core.controller.membership;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.DocumentCache;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.DeathCertificate;
import io.pacekeeper.core.node.Documents;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Before this node joins, confirms the deaths of earlier JVMs on its machine that no companion has
 * reported. The cluster then need not wait for their leases and their jobs' grace periods to
 * expire.
 *
 * <p>The node's runtime checks which processes have ended, and this class writes the same
 * confirmation as a companion would. The earlier JVM may have had another node name, as long as the
 * cluster still knows that node. A death is confirmed even if the JVM's lease is already revoked,
 * because a job may still be waiting for its grace period to end.
 *
 * <p>If the earlier JVM ran external agents, its death is confirmed only after its lease was
 * revoked. Until then, its companion may still be stopping the agents' resources. An earlier
 * confirmation would make the cluster fence the host to get rid of those resources.
 *
 * <p>See {@code docs/design/companion.md#when-the-companion-dies-too}.
 */
public final class Predecessors {
  private static final int ATTEMPTS = 3;

  private final NodeIdentity self;
  private final Outbox out;
  private final ReadState reads;

  /** The ids of processes and incarnations that have ended. */
  private Set<String> ended = Set.of();

  private int attempts;
  private boolean unsettled;

  /** How many requests have no answer yet. */
  private int underWay;

  public Predecessors(NodeIdentity self, Outbox out, ReadState reads) {
    this.self = self;
    this.out = out;
    this.reads = reads;
  }

  /** Takes in an input, and returns whether it was only about predecessors. */
  public boolean take(Input input) {
    if (input instanceof Input.ProcessesEnded proof) {
      ended = proof.processes();
      unsettled = !ended.isEmpty();
      return true;
    }
    return false;
  }

  /** Goes on with the confirmations. Returns whether none is left, so that the node can join. */
  public boolean settle() {
    if (unsettled && attempts < ATTEMPTS && underWay == 0 && reads.hasRead()) {
      attempts++;
      underWay++;
      // A predecessor may have had another name, and only its lease outlasts its session.
      out.read(
          new Effect.Interest(self.node(), true),
          (found, now) -> {
            underWay--;
            found.ifPresent(documents -> confirm(documents, now));
          });
    }
    return underWay == 0;
  }

  private void confirm(List<Stored> documents, Moment now) {
    DocumentCache read = new DocumentCache();
    documents.forEach(read::put);
    unsettled = false;
    for (Stored lease : read.all(Kind.LEASE)) {
      Transaction evidence = evidence(lease.key().node(), read, now);
      if (evidence != null) {
        underWay++;
        out.commit(
            read,
            evidence.steps(),
            answer -> {
              underWay--;
              unsettled |= !answer.isCommitted();
              reads.waitForRead();
            });
      }
    }
  }

  private @Nullable Transaction evidence(String node, Documents read, Moment now) {
    LeaseDocument lease = read.get(DocumentKey.lease(node), LeaseDocument.class);
    if (lease == null || !hasEnded(node, lease, read) || !needsProof(node, lease, read)) {
      return null;
    }
    return DeathCertificate.ofSuccessor(node, lease.incarnation())
        .write(
            read.get(DocumentKey.lease(node)),
            read.get(DocumentKey.fencing(node)),
            read.get(DocumentKey.member(node)),
            now.wall());
  }

  private boolean hasEnded(String node, LeaseDocument lease, Documents read) {
    MemberDocument member = read.get(DocumentKey.member(node), MemberDocument.class);
    if (member != null && ended.contains(member.process())) {
      return member.incarnation().equals(lease.incarnation());
    }
    return ended.contains(lease.incarnation()) || ended.contains(lease.process());
  }

  private boolean needsProof(String node, LeaseDocument lease, Documents read) {
    if (lease.state() == LeaseDocument.State.REVOKED) {
      // A job may still wait for a grace. The host of a forgotten node counts as off.
      return lease.host() == LeaseDocument.Host.UNKNOWN
          || (lease.host() == LeaseDocument.Host.OFF && node.equals(self.node()));
    }
    ReportDocument report = read.get(DocumentKey.report(node), ReportDocument.class);
    // What agents have started outlives the JVM, and a companion may still be stopping it.
    return !lease.state().isOver() && report != null && report.probes().host().isEmpty();
  }
}
