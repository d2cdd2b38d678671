package io.pacekeeper.core.controller.history;

import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.activations.ActivationLog.LoggedActivation;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.controller.history.Fact.NodeGone;
import io.pacekeeper.core.controller.history.Fact.NodeGone.How;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.node.Documents;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether an incarnation of a node was lost or has left. The lease decides that. The session
 * does not, because it can outlast the lease.
 */
final class NodeFates {
  /** How long after it has begun to stop resources for its lease a node may still begin a stop. */
  private static final Duration STOPPING = Duration.ofMinutes(1);

  private final Documents documents;
  private final Map<String, NodeFacts> nodes;
  private final Set<String> fenced = new HashSet<>();

  NodeFates(Documents documents, Map<String, NodeFacts> nodes) {
    this.documents = documents;
    this.nodes = nodes;
  }

  /** Takes in that the next transaction ends a node's lease. The documents do not show that yet. */
  void fenced(String node) {
    fenced.add(node);
  }

  /** Returns the incarnation that holds or last held a node's lease, or "" if that is not known. */
  String incarnation(String node) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    return lease == null ? "" : lease.incarnation();
  }

  /**
   * Returns what became of an incarnation, or nothing if it goes on.
   *
   * @param last its last report, or null if that is not known
   */
  Optional<NodeGone> of(String node, String incarnation, @Nullable ReportDocument last) {
    return Optional.ofNullable(how(node, incarnation, last)).map(how -> new NodeGone(node, how));
  }

  private @Nullable How how(String node, String incarnation, @Nullable ReportDocument last) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    if (lease == null || !lease.incarnation().equals(incarnation)) {
      // The node is forgotten, or has joined again.
      boolean left = last != null && last.leaving() && !isConfirmedDead(node, incarnation);
      return left ? How.LEFT : How.LOST;
    }
    NodeFacts facts = nodes.get(node);
    return switch (lease.state()) {
      case RELEASED -> How.LEFT;
      case ENDING, REVOKED, DEAD -> How.LOST;
      case HELD -> {
        if (fenced.contains(node) || facts == null || facts.membership() == Membership.UNCLEAN) {
          yield How.LOST;
        }
        yield facts.leaving() ? How.LEAVING : null;
      }
    };
  }

  private boolean isConfirmedDead(String node, String incarnation) {
    FencingDocument fencing = documents.get(DocumentKey.fencing(node), FencingDocument.class);
    return fencing != null
        && fencing.confirmations().stream().anyMatch(one -> one.incarnation().equals(incarnation));
  }

  /** Returns whether a node has ended its last activation of an instance because of its lease. */
  boolean stoppedForLease(String node, String name) {
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    ActivationLog log = report == null ? null : report.log();
    if (log == null) {
      return false;
    }
    for (LoggedActivation last : log.activations().reversed()) {
      if (last.resource().equals(name)) {
        return log.leaseStops().stream()
            .map(ActivationLog.LeaseStop::at)
            .filter(at -> at.isAfter(last.from()) && !at.isAfter(last.over()))
            .anyMatch(at -> at.plus(STOPPING).isAfter(last.until()));
      }
    }
    return false;
  }
}
