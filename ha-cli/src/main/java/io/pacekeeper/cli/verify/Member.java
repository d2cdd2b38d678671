package io.pacekeeper.cli.verify;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Witnesses;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A node whose settings can be checked: it takes part, and its documents are readable.
 *
 * @param lease the length of its lease
 * @param witnesses the peers that keep its lease
 */
record Member(String name, MemberDocument document, Duration lease, Witnesses witnesses) {
  /** Returns the members of a cluster, by name. */
  static List<Member> of(ClusterView view) {
    Map<DocumentKey, Stored> documents = new HashMap<>();
    view.stored().forEach(stored -> documents.put(stored.key(), stored));
    List<Member> members = new ArrayList<>();
    for (String node : view.cib().nodes().keySet()) {
      Stored member = documents.get(DocumentKey.member(node));
      Stored lease = documents.get(DocumentKey.lease(node));
      if (member != null
          && lease != null
          && member.document() instanceof MemberDocument document
          && lease.document() instanceof LeaseDocument held
          && held.state() == LeaseDocument.State.HELD
          && held.incarnation().equals(document.incarnation())) {
        members.add(new Member(node, document, held.length(), held.witnesses()));
      }
    }
    return members;
  }

  /** Returns how long its lease can last without the store. */
  Duration leaseWithPromises() {
    return witnesses.isEmpty() ? lease : witnesses.limit();
  }

  /** Returns the shortest lease of these members, unless there are none. */
  static Optional<Duration> shortestLease(List<Member> members) {
    return members.stream().map(Member::lease).min(Comparator.naturalOrder());
  }
}
