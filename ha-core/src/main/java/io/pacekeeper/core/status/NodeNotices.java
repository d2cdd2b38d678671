package io.pacekeeper.core.status;

import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.pacekeeper.api.status.Warning.Kind;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.MemberDocument.LeftAlone;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.node.SparedResources;
import io.pacekeeper.core.protocol.FeatureSet;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.release.Differences;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Makes warnings of what nodes declare, and of what members say about that and their decisions. */
final class NodeNotices {
  private final DocumentSet documents;
  private final ConfigDocument config;

  /** Nodes of one release share one document, which has to be looked at only once. */
  private final IdentityHashMap<DeclaredDocument, Kind> kinds = new IdentityHashMap<>();

  NodeNotices(DocumentSet documents, ConfigDocument config) {
    this.documents = documents;
    this.config = config;
  }

  void addTo(Warnings warnings) {
    for (DocumentKey key : documents.keys(DocumentKey.Kind.MEMBER)) {
      MemberDocument member = documents.get(key, MemberDocument.class);
      if (member != null && member.notice() != null) {
        warnings.add(kind(key.node(), member), key.node(), key.node() + ": " + member.notice());
      }
    }
    if (config.featureSet() >= FeatureSet.UNATTENDED) {
      addAbsent(warnings);
    }
    addWithheld(warnings);
  }

  /** Names what a release waits for. That can take long, as in maintenance. */
  private void addWithheld(Warnings warnings) {
    Set<String> withheld = new HashSet<>();
    config.applications().values().forEach(one -> withheld.addAll(one.withheld()));
    if (withheld.isEmpty()) {
      return;
    }
    for (DocumentKey key : documents.keys(DocumentKey.Kind.REPORT)) {
      String node = key.node();
      boolean gone = documents.isGone(node);
      Set<String> active = gone ? SparedResources.on(documents, node, config) : activeOn(node);
      Set<String> awaited = Sets.intersection(active, withheld);
      if (!awaited.isEmpty()) {
        warnings.add(
            Kind.ROLLOUT,
            node,
            "a release removes or changes the kind of %s, and waits for the stop on %s: %s"
                .formatted(
                    String.join(", ", awaited),
                    node,
                    gone
                        ? "no-quorum-policy lets it run on there, so start that node, or switch it off and run pk cluster node delete "
                            + node
                        : "if that does not come, see pk resource explain"));
      }
    }
  }

  private Set<String> activeOn(String node) {
    Set<String> active = new TreeSet<>();
    ReportDocument report = documents.get(DocumentKey.report(node), ReportDocument.class);
    if (report != null) {
      Maps.filterValues(report.resources(), state -> state.phase().isPossiblyActive())
          .keySet()
          .forEach(name -> active.add(InstanceName.resource(name)));
    }
    return active;
  }

  /** Names the nodes that are down and hold up a deployment, or that alone have a service. */
  private void addAbsent(Warnings warnings) {
    Set<DeclaredDocument> running = Sets.newIdentityHashSet();
    for (DocumentKey key : documents.keys(DocumentKey.Kind.MEMBER)) {
      Optional.ofNullable(declared(key.node())).ifPresent(running::add);
    }
    for (DocumentKey key : documents.keys(DocumentKey.Kind.REPORT)) {
      String node = key.node();
      DeclaredDocument declared = declared(node);
      if (running.isEmpty()
          || !documents.isGone(node)
          || (declared != null && isReplaced(declared))
          || running.stream().anyMatch(one -> Objects.equals(one, declared))) {
        continue;
      }
      String effect =
          declared == null
              ? "its declarations are unknown, so the cluster drops no service"
              : "the cluster keeps what it has declared, though no running node declares the same";
      warnings.add(
          Kind.MEMBERSHIP,
          node,
          "%s is down, and %s: start it, or run pk cluster node delete %s if it is gone for good"
              .formatted(node, effect, node));
    }
  }

  private boolean isReplaced(DeclaredDocument declared) {
    Application inForce = config.applications().get(declared.application());
    return inForce != null && inForce.version() > declared.declarations().version();
  }

  private @Nullable DeclaredDocument declared(String node) {
    return documents.get(DocumentKey.declared(node), DeclaredDocument.class);
  }

  private Kind kind(String node, MemberDocument member) {
    if (!member.leftAlone().equals(LeftAlone.NOTHING)) {
      return Kind.DECISION;
    }
    DeclaredDocument declared = declared(node);
    return declared == null || config.featureSet() < FeatureSet.UNATTENDED
        ? Kind.CONFIGURATION
        : kinds.computeIfAbsent(
            declared, one -> isRollout(one) ? Kind.ROLLOUT : Kind.CONFIGURATION);
  }

  /** Returns whether only nodes with another release keep declarations from being in force. */
  private boolean isRollout(DeclaredDocument declared) {
    return new Differences(config, declared).endWithRollout(documents.declarations());
  }
}
