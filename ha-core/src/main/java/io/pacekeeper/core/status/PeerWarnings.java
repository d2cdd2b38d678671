package io.pacekeeper.core.status;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.Witnesses;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Warns of peers that do not answer, and of lost nodes that may run on promises. */
final class PeerWarnings {
  private PeerWarnings() {}

  static void addTo(Warnings warnings, DocumentSet documents, LeaseAges ages) {
    for (DocumentKey key : documents.keys(DocumentKey.Kind.LEASE)) {
      LeaseDocument lease = documents.get(key, LeaseDocument.class);
      if (lease != null && documents.has(DocumentKey.member(key.node()))) {
        addUnreached(warnings, documents, key.node(), lease.witnesses());
      } else if (lease != null && ages.waiting(key.node()) == null) {
        addLongWait(warnings, documents, ages, key.node(), lease);
      }
    }
  }

  private static void addUnreached(
      Warnings warnings, DocumentSet documents, String node, Witnesses witnesses) {
    List<String> silent = new ArrayList<>();
    for (String other : witnesses.unreached()) {
      MemberDocument member = documents.get(DocumentKey.member(other), MemberDocument.class);
      PeerEndpoint peer = member == null ? null : member.peer();
      if (peer != null && !documents.isGone(other)) {
        silent.add(other + " at " + peer.address());
      }
    }
    if (!silent.isEmpty()) {
      warnings.add(
          Warning.Kind.MEMBERSHIP,
          node,
          "%s gets no answer from %s".formatted(node, String.join(", ", silent)),
          "check the peer addresses, and that UDP passes both ways");
    }
  }

  private static void addLongWait(
      Warnings warnings, DocumentSet documents, LeaseAges ages, String node, LeaseDocument lease) {
    Set<String> witnesses = lease.witnesses().listed().keySet();
    if (!witnesses.isEmpty()
        && witnesses.stream()
            .noneMatch(one ->
                documents.has(DocumentKey.member(one))
                    || ages.waiting(one) != null
                    || documents.isGone(one))) {
      warnings.add(
          Warning.Kind.FENCING,
          node,
          "%s is lost with its witnesses (%s), and may run on their promises, so the cluster waits up to %s"
              .formatted(node, String.join(", ", witnesses), Durations.format(lease.longestWait())),
          "if you are sure that it is dead, run pk fence confirm " + node);
    } else if (!witnesses.isEmpty()) {
      warnings.add(
          Warning.Kind.LEASE,
          node,
          Problem.brief(
              "%s has no session, but may still run its services on the promises of %s"
                  .formatted(node, String.join(", ", witnesses)),
              LeaseWarnings.REMEDY));
    }
  }
}
