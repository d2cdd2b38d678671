package io.pacekeeper.core.controller.membership;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.DocumentCache;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.DeathCertificate;
import io.pacekeeper.core.node.Documents;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Before a node joins, confirms the deaths of earlier JVMs of its machine that no companion has
 * reported. If that fails, their leases are waited for.
 */
public final class Predecessors {
  private static final int ATTEMPTS = 3;

  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final ReadState reads;
  private final Map<String, Integer> attempts = new HashMap<>();
  private Set<String> ended = Set.of();

  /** The node whose documents are being read or written. */
  private @Nullable String underWay;

  private long request;

  public Predecessors(NodeIdentity self, ClusterDocuments documents, Outbox out, ReadState reads) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;
  }

  /** Takes in an input, and returns whether it was only about predecessors. */
  public boolean take(Input input, Moment now) {
    if (input instanceof Input.ProcessesEnded proof) {
      ended = proof.processes();
    } else if (underWay != null
        && input instanceof Input.ReadDone done
        && done.request() == request) {
      DocumentCache read = new DocumentCache();
      done.documents().forEach(read::put);
      confirm(underWay, read, now);
    } else if (input instanceof Input.ReadFailed failed && failed.request() == request) {
      underWay = null;
    } else {
      return false;
    }
    return true;
  }

  /** Goes on with the next predecessor. Returns whether none is left, so that the node can join. */
  public boolean settle() {
    if (!ended.isEmpty() && underWay == null && reads.hasRead()) {
      underWay =
          Stream.concat(
                  Stream.of(self.node()),
                  documents.all(Kind.MEMBER).stream().map(member -> member.key().node()))
              .filter(
                  node ->
                      attempts.getOrDefault(node, 0) < ATTEMPTS
                          && deadIncarnation(node, documents) != null)
              .findFirst()
              .orElse(null);
      if (underWay == null) {
        ended = Set.of();
      } else {
        attempts.merge(underWay, 1, Integer::sum);
        request = out.read(new Effect.Interest(underWay, false));
      }
    }
    return underWay == null;
  }

  private @Nullable String deadIncarnation(String node, Documents read) {
    MemberDocument member = read.get(DocumentKey.member(node), MemberDocument.class);
    if (member != null && ended.contains(member.process())) {
      return member.incarnation();
    }
    // The member document ends with its session. But a process has the id of its first incarnation,
    // and a later lease with witnesses names it.
    LeaseDocument lease = read.get(DocumentKey.lease(node), LeaseDocument.class);
    return lease != null && !lease.state().isOver() && ended.contains(lease.process())
        ? lease.incarnation()
        : null;
  }

  private void confirm(String node, Documents read, Moment now) {
    Transaction evidence = evidence(node, read, now);
    if (evidence == null) {
      attempts.put(node, ATTEMPTS);
      underWay = null;
      return;
    }
    out.commit(
        read,
        evidence.steps(),
        answer -> {
          underWay = null;
          reads.waitForRead();
        });
  }

  private @Nullable Transaction evidence(String node, Documents read, Moment now) {
    String dead = deadIncarnation(node, read);
    LeaseDocument lease = read.get(DocumentKey.lease(node), LeaseDocument.class);
    ReportDocument report = read.get(DocumentKey.report(node), ReportDocument.class);
    // What agents have started outlives the JVM, and a companion may still be stopping it.
    boolean onlyJava = report != null && report.probes().host().isEmpty();
    if (lease == null || lease.state().isOver() || !lease.incarnation().equals(dead) || !onlyJava) {
      return null;
    }
    return DeathCertificate.ofSuccessor(node, lease.incarnation())
        .write(
            read.get(DocumentKey.lease(node)),
            read.get(DocumentKey.fencing(node)),
            read.get(DocumentKey.member(node)),
            now.wall());
  }
}
