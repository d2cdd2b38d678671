package io.pacekeeper.web;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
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
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cluster as JSON for the page: its head, its nodes, its history, and each resource. */
final class ClusterParts {
  private static final ObjectMapper JSON =
      new ObjectMapper()
          .setDefaultPropertyInclusion(JsonInclude.Include.NON_EMPTY)
          .registerModule(
              new SimpleModule()
                  .addSerializer(
                      Instant.class,
                      new JsonSerializer<>() {
                        @Override
                        public void serialize(
                            Instant time, JsonGenerator out, SerializerProvider provider)
                            throws IOException {
                          out.writeNumber(time.toEpochMilli());
                        }
                      }));

  record Head(
      String cluster,
      ClusterStatus.Health health,
      List<String> problems,
      List<String> warnings,
      ClusterStatus.@Nullable Dc dc,
      ClusterStatus.@Nullable Change change,
      boolean maintenance,
      List<ClusterStatus.Claim> maintenanceClaims) {}

  record Node(
      String name,
      ClusterStatus.Membership membership,
      boolean standby,
      boolean maintenance,
      boolean leaving,
      List<ClusterStatus.Claim> standbyClaims,
      List<ClusterStatus.Claim> maintenanceClaims) {}

  record Past(
      Instant beginning, List<ClusterHistory.Event> events, Map<Instant, Integer> restarts) {}

  /**
   * A resource.
   *
   * @param rests why the cluster does not start it: a key of the texts, or null
   * @param lacking whether wanted instances of the resource are not active
   */
  record Row(
      String id,
      @Nullable GroupMembership group,
      @Nullable String kind,
      @Nullable String rests,
      boolean lacking,
      @Nullable String idleBecause,
      List<Place> active,
      List<ClusterStatus.FailedOperation> failures,
      List<ClusterStatus.Claim> claims,
      List<Pin> pins,
      List<ServiceTimeline.Span> spans) {}

  record Place(String node, String state, @Nullable Instant since) {}

  /** A move or a ban. */
  record Pin(@Nullable String node, boolean ban, @Nullable Instant until) {}

  private ClusterParts() {}

  static Map<String, String> of(String cluster, ClusterView view, ClusterStatus status) {
    ClusterHistory history = view.history();
    ServiceTimeline timeline = new ServiceTimeline(view);
    Map<String, String> parts = new HashMap<>();
    parts.put(
        "head",
        json(
            new Head(
                cluster,
                status.health(),
                status.problems(),
                status.warnings(),
                status.dc(),
                status.lastChange(),
                status.maintenanceMode(),
                status.maintenanceClaims())));
    parts.put("nodes", json(status.nodes().stream().map(ClusterParts::node).toList()));
    parts.put(
        "past",
        json(
            new Past(
                timeline.beginning(),
                history.events().stream()
                    .filter(event -> !event.at().isBefore(timeline.beginning()))
                    .toList(),
                timeline.restarts())));
    var failures =
        Multimaps.index(status.failures(), failure -> InstanceName.resource(failure.resource()));
    var pins = Multimaps.index(moves(view), ResourceLocation::resource);
    Set<String> lacking =
        status.instances().stream()
            .filter(count -> count.missing() > 0)
            .map(InstanceCount::resource)
            .collect(Collectors.toSet());
    for (ClusterStatus.ResourceStatus resource : status.resources()) {
      String id = resource.id();
      ResourceDefinition definition = view.cib().resources().get(InstanceName.resource(id));
      parts.put(
          "/" + id,
          json(
              new Row(
                  id,
                  definition == null ? null : definition.group(),
                  definition == null || definition.cloning() == null
                      ? null
                      : definition.isPromotable() ? "promotable" : "clone",
                  rests(resource, status),
                  lacking.contains(InstanceName.resource(id)),
                  resource.idleBecause(),
                  resource.active().stream().map(ClusterParts::place).toList(),
                  failures.get(id),
                  Stream.concat(
                          resource.stoppedClaims().stream(), resource.maintenanceClaims().stream())
                      .toList(),
                  pins.get(id).stream()
                      .map(
                          pin ->
                              new Pin(
                                  pin.location().node(), pin.location().score() < 0, pin.until()))
                      .toList(),
                  timeline.of(id))));
    }
    return parts;
  }

  private static Node node(ClusterStatus.NodeStatus node) {
    return new Node(
        node.name(),
        node.membership(),
        node.standby() || node.standbyBy() != null,
        node.maintenance(),
        node.leaving(),
        node.details().standbyClaims(),
        node.details().maintenanceClaims());
  }

  private static Place place(ClusterStatus.Activity activity) {
    Enum<?> state =
        !activity.confirmed()
            ? ClusterStatus.Phase.UNKNOWN
            : activity.phase() == ClusterStatus.Phase.STARTED ? activity.role() : activity.phase();
    return new Place(activity.node(), state.name(), activity.since());
  }

  private static @Nullable String rests(
      ClusterStatus.ResourceStatus resource, ClusterStatus status) {
    if (resource.targetRole() == TargetRole.STOPPED || status.stopAllResources()) {
      return "disabled";
    }
    return !resource.managed()
        ? "unmanaged"
        : resource.idleBecause() != null || resource.application() == null ? "idle" : null;
  }

  private static List<ResourceLocation> moves(ClusterView view) {
    try {
      DirectivesDocument directives =
          view.document(DocumentKey.DIRECTIVES, DirectivesDocument.class);
      return directives == null ? List.of() : directives.without(view.now()).locations();
    } catch (IllegalArgumentException e) {
      return List.of(); // The status warns of it.
    }
  }

  static String json(Object value) {
    try {
      return JSON.writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
