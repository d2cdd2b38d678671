package io.pacekeeper.core.controller.dc;

import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.Documents;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Raises the cluster's feature set to the highest one that all members support, when the last node
 * has been upgraded. It is never lowered, because documents may already use it.
 */
final class FeatureSetUpgrade {
  private final NodeIdentity self;
  private final Documents documents;

  FeatureSetUpgrade(NodeIdentity self, Documents documents) {
    this.self = self;
    this.documents = documents;
  }

  /** Returns the step that raises the feature set, or null if it is as high as it can be. */
  Transaction.@Nullable Step raise(Moment now) {
    Stored stored = documents.get(DocumentKey.CONFIG);
    ConfigDocument config = stored == null ? null : stored.as(ConfigDocument.class);
    if (stored == null || config == null) {
      return null;
    }
    int all = knownByAll();
    if (all <= config.featureSet()) {
      return null;
    }
    ChangeNote note =
        new ChangeNote(
            self.node(),
            "the DC",
            now.wall(),
            self.node(),
            "the cluster works at feature set %s, which every member knows".formatted(all));
    return new Transaction.Set(
        DocumentKey.CONFIG,
        stored.version(),
        DeclaredProperties.upgraded(config).withFeatureSet(all).with(note));
  }

  /**
   * Returns the highest feature set that all members support; 0 while that of one of them is
   * unknown.
   */
  private int knownByAll() {
    int lowest = self.options.settings().joining().newestFeatureSet();
    for (Stored lease : documents.all(Kind.LEASE)) {
      LeaseDocument held = lease.as(LeaseDocument.class);
      String node = lease.key().node();
      if ((held == null || !held.state().isOver())
          && documents.get(DocumentKey.member(node), MemberDocument.class) == null) {
        return 0; // The node may still be alive, and its version is unknown.
      }
    }
    for (Stored stored : documents.all(Kind.MEMBER)) {
      MemberDocument member = stored.as(MemberDocument.class);
      lowest = member == null ? 0 : Math.min(lowest, member.featureSet());
    }
    return lowest;
  }

  /** Returns a warning for each member that is too old for the cluster. */
  List<String> warnings(ConfigDocument config) {
    List<String> warnings = new ArrayList<>();
    for (Stored stored : documents.all(Kind.MEMBER)) {
      MemberDocument member = stored.as(MemberDocument.class);
      if (member != null && member.featureSet() < config.featureSet()) {
        warnings.add(
            "%s is too old for the cluster: its version of Pacekeeper (%s) knows feature sets up to %s, and the cluster works at %s; nothing is run on it until it is upgraded"
                .formatted(
                    stored.key().node(),
                    member.version(),
                    member.featureSet(),
                    config.featureSet()));
      }
    }
    return warnings;
  }
}
