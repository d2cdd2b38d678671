package io.pacekeeper.core.controller.dc.declarations;

import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.node.Documents;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Raises the cluster's feature set to that of this version, when all nodes support it. A node that
 * is down may be an old one that restarts, so it counts for as long as its declarations do. The
 * feature set is never lowered, because documents may already use it.
 *
 * <p>{@code DesignatedController} calls it before each decision, and commits its write of {@code
 * config}.
 *
 * <p>See {@code docs/design/deployments.md#versions-of-pacekeeper}.
 */
public final class FeatureSetUpgrade {
  private final NodeIdentity self;
  private final Documents documents;

  /** The nodes whose last member document had the new feature set. */
  private final Set<String> upgraded = new HashSet<>();

  /** Until when each other node that is down is expected back. */
  private final Map<String, Long> absenceEnds = new HashMap<>();

  private long wakeAtNanos = Long.MAX_VALUE;

  public FeatureSetUpgrade(NodeIdentity self, Documents documents) {
    this.self = self;
    this.documents = documents;
  }

  /** Returns the step that raises the feature set, or null if it is as high as it can be. */
  public Transaction.@Nullable Step raise(Moment now) {
    wakeAtNanos = Long.MAX_VALUE;
    Stored stored = documents.get(DocumentKey.CONFIG);
    ConfigDocument config = stored == null ? null : stored.as(ConfigDocument.class);
    if (stored == null || config == null) {
      return null;
    }
    JoinOptions knows = self.options.settings().joining();
    int newest = knows.newestFeatureSet();
    // From a feature set that is too old for it, this node is leaving.
    boolean applies =
        config.featureSet() >= knows.oldestFeatureSet() && config.featureSet() < newest;
    if (!applies || !allSupport(newest, now) || waitsAsOlder(config, newest)) {
      return null;
    }
    ChangeNote note =
        new ChangeNote(
            self.node(),
            "the DC",
            now.wall(),
            self.node(),
            "the cluster works at feature set %s, which every member knows".formatted(newest));
    return new Transaction.Set(
        DocumentKey.CONFIG, stored.version(), config.withFeatureSet(newest).with(note));
  }

  /** Returns whether an old JVM runs that an administrator has only stopped or disabled. */
  private boolean waitsAsOlder(ConfigDocument config, int featureSet) {
    return documents.all(Kind.HOST).stream()
        .anyMatch(
            stored ->
                stored.document() instanceof HostDocument host
                    && config.admits(stored.key().node())
                    && host.featureSet() >= config.featureSet()
                    && host.featureSet() < featureSet);
  }

  private boolean allSupport(int featureSet, Moment now) {
    Set<String> nodes = new TreeSet<>();
    documents.all(Kind.LEASE).forEach(lease -> nodes.add(lease.key().node()));
    documents.all(Kind.MEMBER).forEach(member -> nodes.add(member.key().node()));
    upgraded.retainAll(nodes);
    absenceEnds.keySet().retainAll(nodes);
    boolean all = true;
    for (String node : nodes) {
      // No shortcut: the absences of all nodes run side by side.
      all &= supports(node, featureSet, now);
    }
    return all;
  }

  private boolean supports(String node, int featureSet, Moment now) {
    LeaseDocument lease = documents.get(DocumentKey.lease(node), LeaseDocument.class);
    if (lease == null || !lease.state().isOver()) {
      absenceEnds.remove(node);
      MemberDocument member = documents.get(DocumentKey.member(node), MemberDocument.class);
      boolean supports = member != null && member.featureSet() >= featureSet;
      if (supports) {
        upgraded.add(node);
      } else if (member != null) {
        upgraded.remove(node);
      }
      return supports;
    }
    if (upgraded.contains(node)) {
      return true;
    }
    long end = absenceEnds.computeIfAbsent(node, any -> now.nanos() + DeclarationUpdate.GRACE);
    if (now.nanos() - end < 0) {
      wakeAtNanos = WakeTimes.earlier(wakeAtNanos, end);
      return false;
    }
    return true;
  }

  public long wakeAtNanos() {
    return wakeAtNanos;
  }

  /** Returns a warning for each member that is too old for the cluster. */
  public List<String> warnings(ConfigDocument config) {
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
