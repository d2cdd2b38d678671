package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.NodeKnowledge;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.ReadState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.promise.PeerKnowledge;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Tells the application's meters what the node knows, whenever that has changed. */
public final class KnowledgeAnnouncer {
  private final NodeIdentity self;
  private final ClusterDocuments documents;
  private final Outbox out;
  private final ReadState reads;
  private final NodeLifecycle lifecycle;
  private boolean changed;
  private @Nullable LeaseDocument lease;
  private @Nullable NodeKnowledge told;

  public KnowledgeAnnouncer(
      NodeIdentity self,
      ClusterDocuments documents,
      Outbox out,
      ReadState reads,
      NodeLifecycle lifecycle) {
    this.self = self;
    this.documents = documents;
    this.out = out;
    this.reads = reads;
    this.lifecycle = lifecycle;
  }

  /** A document was read that may have changed. */
  public void read(DocumentKey key) {
    if (key.equals(self.leaseKey)) {
      LeaseDocument before = lease;
      lease = documents.get(key, LeaseDocument.class);
      changed |= !Objects.equals(before, lease); // A renewal is no news.
      return;
    }
    changed |=
        reads.observes()
            || key.kind() == Kind.MEMBER
            || key.kind() == Kind.TERM
            || key.equals(self.reportKey);
  }

  public void advance(@Nullable PeerKnowledge peers) {
    EffectiveResources effective = documents.effective();
    LocalStatus.State state = state(lifecycle.phase());
    if (!changed && isTold(state, effective, peers)) {
      return;
    }
    changed = false;
    SortedSet<String> members = new TreeSet<>();
    documents.all(Kind.MEMBER).forEach(stored -> members.add(stored.key().node()));
    told =
        new NodeKnowledge(
            state,
            reads.isConnected(),
            dc(),
            members,
            effective,
            report(),
            knowsAll() ? documents.all() : null,
            peers);
    out.add(new Effect.Known(told));
  }

  // The resources are made anew after each change, so the same object says that nothing changed.
  @SuppressWarnings("ReferenceEquality")
  private boolean isTold(
      LocalStatus.State state, EffectiveResources effective, @Nullable PeerKnowledge peers) {
    NodeKnowledge last = told;
    return last != null
        && last.state() == state
        && last.connected() == reads.isConnected()
        && last.effective() == effective
        && Objects.equals(last.peers(), peers)
        && (last.documents() != null) == knowsAll();
  }

  private boolean knowsAll() {
    return reads.observes() && reads.hasRead();
  }

  private @Nullable String dc() {
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    if (term == null) {
      return null;
    }
    MemberDocument dc = documents.get(DocumentKey.member(term.node()), MemberDocument.class);
    return dc != null && dc.incarnation().equals(term.incarnation()) ? term.node() : null;
  }

  private @Nullable ReportDocument report() {
    ReportDocument report = documents.get(self.reportKey, ReportDocument.class);
    return report != null && report.incarnation().equals(lifecycle.incarnation()) ? report : null;
  }

  private static LocalStatus.State state(NodeLifecycle.Phase phase) {
    return switch (phase) {
      case JOINING -> LocalStatus.State.JOINING;
      case WAITING -> LocalStatus.State.WAITING;
      case JOINED -> LocalStatus.State.ONLINE;
      case LEAVING -> LocalStatus.State.LEAVING;
      case LOST -> LocalStatus.State.LOST;
      case FINISHED -> LocalStatus.State.OFFLINE;
    };
  }
}
