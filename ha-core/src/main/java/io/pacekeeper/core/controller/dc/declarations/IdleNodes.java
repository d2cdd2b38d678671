package io.pacekeeper.core.controller.dc.declarations;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.cib.FailureTimeout;
import io.pacekeeper.core.cib.NodeHealth;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.facts.SlowStops;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes that cannot run anything, which are called idle. The DC prefers to put in force
 * the release of a node that is not idle. Otherwise an idle node could keep its release in force
 * although no node can run that release. If all nodes of an application are idle, idleness does not
 * affect the choice.
 *
 * <p>A node is idle if it:
 *
 * <ul>
 *   <li>is in standby or unhealthy,
 *   <li>lacks a required companion,
 *   <li>is in maintenance with nothing running, or
 *   <li>is leaving, and only waits for slow stops, such as those of jobs, to finish.
 * </ul>
 *
 * <p>See {@code docs/design/deployments.md#idle-nodes}.
 */
final class IdleNodes {
  private IdleNodes() {}

  static boolean isIdle(
      NodeFacts facts, @Nullable DeclaredDocument declared, ClusterDocuments documents) {
    ConfigDocument config = documents.config();
    MemberDocument member = facts.member();
    if (config == null || member == null || declared == null) {
      return false;
    }
    NodeDocument node = Objects.requireNonNullElse(facts.node(), NodeDocument.EMPTY);
    if (node.isMaintenance(documents.wall())) {
      // It starts nothing, but what runs there goes on.
      return facts.resources().values().stream()
          .noneMatch(state -> state.phase().isPossiblyActive() && !state.isUnprobed());
    }
    return node.isStandby(documents.wall())
        || waitsOnlyForRuns(facts, documents)
        || member.obstacle() != null
        || facts.resources().entrySet().stream()
            .anyMatch(one -> causesStandby(one.getKey(), one.getValue(), documents))
        || isUnhealthy(node.attributesWith(member), declared, config);
  }

  /** A leave lasts as long as a run. Until then the node starts nothing, as in standby. */
  private static boolean waitsOnlyForRuns(NodeFacts facts, ClusterDocuments documents) {
    if (!facts.leaving()) {
      return false;
    }
    List<@Nullable ResourceDefinition> stopping = new ArrayList<>();
    facts
        .resources()
        .forEach((name, state) -> {
          if (state.phase() == ResourceState.Phase.STOPPING) {
            stopping.add(documents.effective().definitions().get(InstanceName.resource(name)));
          }
        });
    // A job that the other release lacks has no definition any more.
    return !stopping.isEmpty()
        && stopping.stream().allMatch(one -> one == null || SlowStops.has(one));
  }

  private static boolean causesStandby(
      String name, ResourceState state, ClusterDocuments documents) {
    Failure failure = state.failure();
    if (failure == null || failure.onFail() != OnFail.STANDBY) {
      return false;
    }
    ResourceDefinition definition =
        documents.effective().definitions().get(InstanceName.resource(name));
    return definition != null && !FailureTimeout.isExpired(definition, state, documents.wall());
  }

  /** Judges by the properties of the node's own release, or else two releases could take turns. */
  private static boolean isUnhealthy(
      Map<String, String> attributes, DeclaredDocument declared, ConfigDocument config) {
    if (attributes.entrySet().stream()
        .noneMatch(
            one -> one.getKey().startsWith(NodeHealth.PREFIX) && !one.getValue().equals("green"))) {
      return false;
    }
    SortedMap<String, Application> withOwn = new TreeMap<>(config.applications());
    withOwn.put(declared.application(), declared.declarations());
    NodeHealth health =
        NodeHealth.of(
            DeclaredProperties.apply(config, withOwn).options().placement().health(), attributes);
    return health != null && health.score() <= -Score.INFINITY;
  }
}
