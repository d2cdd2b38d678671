package io.pacekeeper.web;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.collect.Multimaps;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterHistory;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.ServiceTimeline;
import io.pacekeeper.store.json.StatusJson;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The cluster as JSON for the page: its head, its nodes, its history, and each resource. It is the
 * status as {@code pk} prints it, cut into parts so that only what has changed is sent again.
 */
final class ClusterParts {
  /** The status without what the other parts have, and without its time, which always changes. */
  record Head(
      String cluster,
      @JsonUnwrapped
          @JsonIgnoreProperties({"lastUpdated", "nodes", "resources", "instances", "failures"})
          ClusterStatus status) {}

  /** Only what the page shows of a node. Whoever knows its session's id can end that session. */
  record Node(
      String name,
      ClusterStatus.Membership membership,
      boolean standby,
      @Nullable String standbyBy,
      boolean maintenance,
      boolean leaving,
      List<ClusterStatus.Claim> standbyClaims,
      List<ClusterStatus.Claim> maintenanceClaims,
      @Nullable Instant awaySince,
      @Nullable String waitsFor,
      @Nullable String unguarded,
      ClusterStatus.@Nullable Coverage coverage) {
    static Node of(ClusterStatus.NodeStatus node) {
      return new Node(
          node.name(),
          node.membership(),
          node.standby(),
          node.standbyBy(),
          node.maintenance(),
          node.leaving(),
          node.details().standbyClaims(),
          node.details().maintenanceClaims(),
          node.details().awaySince(),
          node.details().waitsFor(),
          node.details().unguarded(),
          node.details().coverage());
    }
  }

  /** What the page shows of a resource. */
  record Row(
      @JsonUnwrapped @JsonIgnoreProperties({"active", "failcounts"})
          ClusterStatus.ResourceStatus status,
      @JsonIgnoreProperties({"reason", "fencingToken", "fencingTokenText"})
          List<ClusterStatus.Activity> active,
      List<InstanceCount> instances,
      List<ClusterStatus.FailedOperation> failures,
      @Nullable GroupMembership group,
      @Nullable String kind,
      boolean job,
      List<Pin> pins,
      List<Bars.Bar> spans) {}

  /** A move or a ban. */
  record Pin(@Nullable String node, boolean ban, @Nullable Instant until) {}

  private ClusterParts() {}

  static Map<String, String> of(String cluster, ClusterView view, ClusterStatus status) {
    ServiceTimeline timeline = new ServiceTimeline(view);
    List<ClusterHistory.Event> events = view.history().events();
    Bars bars = new Bars(events);
    Map<String, String> parts = new HashMap<>();
    parts.put("head", StatusJson.line(new Head(cluster, status)));
    parts.put("nodes", StatusJson.line(status.nodes().stream().map(Node::of).toList()));
    parts.put("past", StatusJson.line(Past.of(events, timeline)));
    var instances = Multimaps.index(status.instances(), InstanceCount::resource);
    Set<String> listed =
        status.resources().stream()
            .map(ClusterStatus.ResourceStatus::id)
            .collect(Collectors.toSet());
    var failures =
        Multimaps.index(
            status.failures(),
            failure ->
                listed.contains(failure.resource())
                    ? failure.resource()
                    : InstanceName.resource(failure.resource()));
    var pins = Multimaps.index(moves(view), ResourceLocation::resource);
    for (ClusterStatus.ResourceStatus resource : status.resources()) {
      String id = resource.id();
      ResourceDefinition definition = view.cib().resources().get(InstanceName.resource(id));
      Row row =
          new Row(
              resource,
              resource.active(),
              instances.get(InstanceName.resource(id)),
              failures.get(id),
              definition == null ? null : definition.group(),
              kind(id, definition),
              definition != null && definition.handling().job(),
              Stream.of(id, InstanceName.resource(id))
                  .distinct()
                  .flatMap(name -> pins.get(name).stream())
                  .map(ClusterParts::pin)
                  .toList(),
              bars.of(
                  timeline.of(id),
                  names(id, definition),
                  resource.targetRole() == TargetRole.STOPPED || status.stopAllResources()));
      parts.put("/" + id, StatusJson.line(row));
    }
    return parts;
  }

  private static List<String> names(String id, @Nullable ResourceDefinition definition) {
    GroupMembership group = definition == null ? null : definition.group();
    String whole = InstanceName.resource(id);
    return group == null ? List.of(whole) : List.of(whole, group.name());
  }

  private static @Nullable String kind(String id, @Nullable ResourceDefinition definition) {
    if (definition == null || definition.cloning() == null) {
      return null;
    }
    if (definition.isSharded()) {
      return InstanceName.isNumbered(id) ? "shard" : "shards";
    }
    return definition.isPromotable() ? "promotable" : "clone";
  }

  private static Pin pin(ResourceLocation move) {
    return new Pin(move.location().node(), move.location().score() < 0, move.until());
  }

  private static List<ResourceLocation> moves(ClusterView view) {
    try {
      DirectivesDocument directives =
          view.document(DocumentKey.DIRECTIVES, DirectivesDocument.class);
      return directives == null
          ? List.of()
          : view.groups().placing(directives.without(view.now()).locations());
    } catch (IllegalArgumentException e) {
      return List.of(); // The status warns of it.
    }
  }
}
