package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.NodeKnowledge;
import io.pacekeeper.core.controller.state.NodeContext;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.TermDocument;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Tells the application's meters what the node knows, whenever that has changed. */
public final class KnowledgeAnnouncer {
  private final NodeContext self;
  private boolean changed;
  private @Nullable LeaseDocument lease;
  private @Nullable NodeKnowledge told;

  public KnowledgeAnnouncer(NodeContext self) {
    this.self = self;
  }

  /** A document was read that may have changed. */
  public void read(DocumentKey key) {
    if (key.equals(self.leaseKey)) {
      LeaseDocument before = lease;
      lease = self.documents.get(key, LeaseDocument.class);
      changed |= !Objects.equals(before, lease); // A renewal is no news.
      return;
    }
    changed |=
        self.observes()
            || key.kind() == Kind.MEMBER
            || key.kind() == Kind.TERM
            || key.equals(self.reportKey);
  }

  public void advance() {
    EffectiveResources effective = self.effective();
    LocalStatus.State state = state(self.phase());
    if (!changed && isTold(state, effective)) {
      return;
    }
    changed = false;
    SortedSet<String> members = new TreeSet<>();
    self.documents.all(Kind.MEMBER).forEach(stored -> members.add(stored.key().node()));
    told =
        new NodeKnowledge(
            state,
            self.isConnected(),
            dc(),
            members,
            effective,
            report(),
            knowsAll() ? self.documents.all() : null);
    self.out.add(new Effect.Known(told));
  }

  // The resources are made anew after each change, so the same object says that nothing changed.
  @SuppressWarnings("ReferenceEquality")
  private boolean isTold(LocalStatus.State state, EffectiveResources effective) {
    NodeKnowledge last = told;
    return last != null
        && last.state() == state
        && last.connected() == self.isConnected()
        && last.effective() == effective
        && (last.documents() != null) == knowsAll();
  }

  private boolean knowsAll() {
    return self.observes() && self.hasRead();
  }

  private @Nullable String dc() {
    TermDocument term = self.documents.get(DocumentKey.TERM, TermDocument.class);
    if (term == null) {
      return null;
    }
    MemberDocument dc = self.documents.get(DocumentKey.member(term.node()), MemberDocument.class);
    return dc != null && dc.incarnation().equals(term.incarnation()) ? term.node() : null;
  }

  private @Nullable ReportDocument report() {
    ReportDocument report = self.documents.get(self.reportKey, ReportDocument.class);
    return report != null && report.incarnation().equals(self.incarnation()) ? report : null;
  }

  private static LocalStatus.State state(NodeContext.Phase phase) {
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
