package io.pacekeeper.core.scheduler.engine;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.FailureTimeout;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Place;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the Java services that must run beside a primary or its IP address, but that failures have
 * banned from the primary's node. The policy engine would normally move the primary for the sake of
 * such a service. But the service is retried forever, so if it fails on every node, the primary
 * would move again and again. The engine therefore must not move any active resource to satisfy the
 * colocations of these services.
 */
final class BannedFollowers {
  private final DecisionIndex decisionIndex;
  private final ReportedResources reported;

  /** The resources that each primary needs on its node. Computed on first use. */
  private final Supplier<Map<String, Set<String>>> needs = Suppliers.memoize(this::findNeeds);

  BannedFollowers(DecisionIndex decisionIndex, ReportedResources reported) {
    this.decisionIndex = decisionIndex;
    this.reported = reported;
  }

  /** Returns whether a resource, or a member of its group, is such a service. */
  boolean include(int r) {
    return Objects.requireNonNullElse(decisionIndex.groupOf(r), List.of(r)).stream()
        .anyMatch(this::contain);
  }

  /** Returns whether the resource itself is such a service. */
  boolean contain(int r) {
    return !reported.of(r).failures().isEmpty()
        && nodesOfPrimaries(r).anyMatch(node -> isBanned(r, node));
  }

  private Stream<Integer> nodesOfPrimaries(int r) {
    String id = decisionIndex.graphId(r);
    return Stream.concat(decisionIndex.graph.primariesBeside(id), primariesWithTheSameLeader(r))
        .flatMap(primary -> decisionIndex.members(primary).stream())
        .flatMap(primary -> reported.of(primary).active().stream())
        .filter(Place::isPromoted)
        .map(Place::node);
  }

  /** Returns the primaries that follow the same resource as a service, such as an address. */
  private Stream<String> primariesWithTheSameLeader(int r) {
    ResourceDefinition service = decisionIndex.resources.get(r);
    if (service.isPromotable()
        || !FailureTimeout.isLeftToCluster(service)
        || needs.get().isEmpty()) {
      return Stream.empty();
    }
    String id = decisionIndex.graphId(r);
    List<String> leaders =
        decisionIndex.graph.neededOnItsNode(id).stream().filter(this::isSingle).toList();
    return Maps.filterValues(
        needs.get(), needed -> !needed.contains(id) && leaders.stream().anyMatch(needed::contains))
        .keySet()
        .stream();
  }

  private Map<String, Set<String>> findNeeds() {
    return Maps.toMap(
        Maps.filterValues(decisionIndex.cib.resources(), ResourceDefinition::isPromotable).keySet(),
        decisionIndex.graph::neededOnItsNode);
  }

  private boolean isSingle(String id) {
    ResourceDefinition definition = decisionIndex.cib.resources().get(id);
    return definition != null && definition.cloning() == null;
  }

  private boolean isBanned(int r, int node) {
    ResourceDefinition definition = decisionIndex.resources.get(r);
    int threshold =
        definition.migrationThreshold() > 0 ? definition.migrationThreshold() : Score.INFINITY;
    // The status simulates the absence of a failing instance by removing its code from the node.
    boolean lacksCode = !decisionIndex.hasCode(r, node);
    return definition.agent() == null
        && reported.of(r).failures().stream()
            .filter(failures -> failures.node() == node)
            .anyMatch(failures -> failures.failcount() >= threshold || lacksCode);
  }
}
