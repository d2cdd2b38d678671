package io.pacekeeper.core.status;

import com.google.common.collect.Sets;
import io.pacekeeper.api.status.Warning.Kind;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.MemberDocument.LeftAlone;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.release.Differences;
import io.pacekeeper.core.release.Rollback;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes warnings of what nodes declare, and of what members say about that and their decisions. */
final class NodeNotices {
  private final DocumentSet documents;
  private final ConfigDocument config;
  private final Set<String> resources;

  /** Nodes of one release share one document, which has to be looked at only once. */
  private final IdentityHashMap<DeclaredDocument, Kind> kinds = new IdentityHashMap<>();

  NodeNotices(DocumentSet documents, ConfigDocument config, Set<String> resources) {
    this.resources = resources;
    this.documents = documents;
    this.config = config;
  }

  void addTo(Warnings warnings) {
    for (DocumentKey key : documents.keys(DocumentKey.Kind.MEMBER)) {
      MemberDocument member = documents.get(key, MemberDocument.class);
      if (member != null && member.notice() != null) {
        Problem notice = Problem.stored(member.notice()).after(key.node() + ": ");
        warnings.add(
            kind(key.node(), member),
            key.node(),
            notice.holdingBack(member.leftAlone().everything() ? resources : Set.of()));
      }
    }
    addAbsent(warnings);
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
          || (declared != null && isReplaced(declared, running))
          || running.stream().anyMatch(one -> one.declaresTheSameAs(declared))) {
        continue;
      }
      String effect =
          declared == null
              ? "its declarations are unknown, so the cluster drops no service"
              : "no running node declares the same, so any service that only it has stays wanted";
      warnings.add(
          Kind.MEMBERSHIP,
          node,
          "%s is down, and %s".formatted(node, effect),
          "start it or, if it is gone for good, run pk cluster node delete " + node);
    }
  }

  /** Returns whether a higher version is in force, and no service is missed with this node. */
  private boolean isReplaced(DeclaredDocument declared, Set<DeclaredDocument> running) {
    Application inForce = config.applications().get(declared.application());
    return inForce != null
        && inForce.version() > declared.declarations().version()
        && Rollback.missedWithout(declared, config, running).isEmpty()
        && Sets.intersection(
                declared.declarations().resources().keySet(), inForce.resources().keySet())
            .stream()
            .allMatch(id ->
                running.stream().anyMatch(one -> one.declarations().resources().containsKey(id)));
  }

  private @Nullable DeclaredDocument declared(String node) {
    return documents.get(DocumentKey.declared(node), DeclaredDocument.class);
  }

  private Kind kind(String node, MemberDocument member) {
    if (!member.leftAlone().equals(LeftAlone.NOTHING)) {
      return Kind.DECISION;
    }
    DeclaredDocument declared = declared(node);
    return declared == null
        ? Kind.CONFIGURATION
        : kinds.computeIfAbsent(
            declared, one -> isRollout(one) ? Kind.ROLLOUT : Kind.CONFIGURATION);
  }

  /** Returns whether only nodes with another release keep declarations from being in force. */
  private boolean isRollout(DeclaredDocument declared) {
    return new Differences(config, declared).endWithRollout(documents.declarations());
  }
}
