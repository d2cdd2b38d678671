package io.pacekeeper.web;

import com.google.common.collect.Multimaps;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.Pauses;
import io.pacekeeper.core.status.ServiceTimeline;
import io.pacekeeper.store.json.JsonObject;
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

  /** What the page shows of a resource besides its status. */
  record Row(
      List<JsonObject> active,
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
    Pauses pauses = new Pauses(view);
    Map<String, String> parts = new HashMap<>();
    parts.put("head", StatusJson.line(head(cluster, status)));
    parts.put("nodes", StatusJson.line(status.nodes().stream().map(Node::of).toList()));
    parts.put("past", StatusJson.line(Past.of(view.history(), timeline)));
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
              resource.active().stream().map(ClusterParts::activity).toList(),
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
              Bars.of(
                  timeline.of(id),
                  pauses.of(InstanceName.resource(id)),
                  pauses.lasts(InstanceName.resource(id)) || status.stopAllResources()));
      JsonObject json = StatusJson.fields(resource).remove("active", "failcounts");
      parts.put("/" + id, StatusJson.line(json.putAll(StatusJson.fields(row))));
    }
    return parts;
  }

  /** The status without what the other parts have, and without its time, which always changes. */
  private static JsonObject head(String cluster, ClusterStatus status) {
    return new JsonObject()
        .put("cluster", cluster)
        .putAll(StatusJson.fields(status))
        .remove("lastUpdated", "nodes", "resources", "instances", "failures");
  }

  private static JsonObject activity(ClusterStatus.Activity activity) {
    return StatusJson.fields(activity).remove("reason", "fencingToken", "fencingTokenText");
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
