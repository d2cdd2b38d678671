package io.pacekeeper.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.controller.resources.AdministratorRequests;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.NodeRequest;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.Moves;
import io.pacekeeper.core.whatif.ClusterSimulation;
import io.pacekeeper.zookeeper.ConfirmationWait;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change that somebody asks for on the page. It writes the same documents as {@code pk}.
 *
 * @param verb move, ban, clear, disable, enable, cleanup, standby or unstandby
 * @param resource the resource; empty for standby and unstandby
 * @param node the node; empty unless the verb needs one
 * @param claim who asks, why, and until when
 */
record OperatorAction(String verb, String resource, String node, Claim claim) {
  /** Longer than the default lease with its margin, and shorter than the browser waits. */
  private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(25);

  /** The first feature set whose nodes follow such changes. */
  private static final int FEATURE_SET = 2;

  private static final int LONGEST_REASON = 200;

  static OperatorAction of(JsonNode request, String author, ClusterView view) {
    String verb = request.path("verb").asText();
    String reason = request.path("reason").asText();
    int minutes = request.path("minutes").asInt();
    if (!verb.matches("move|ban|clear|disable|enable|cleanup|(un)?standby")
        || minutes < 0
        || reason.length() > LONGEST_REASON
        || reason.chars().anyMatch(Character::isISOControl)) {
      throw new Refusal(HttpServletResponse.SC_BAD_REQUEST, "badRequest");
    }
    Instant until = minutes == 0 ? null : view.now().plus(Duration.ofMinutes(minutes));
    return new OperatorAction(
        verb,
        verb.endsWith("standby") ? "" : known(request.path("resource"), view.cib().resources()),
        verb.matches("move|ban|.*standby") ? known(request.path("node"), view.cib().nodes()) : "",
        new Claim(author, reason, view.now(), until));
  }

  private static String known(JsonNode name, Map<String, ?> all) {
    if (!all.containsKey(name.asText())) {
      throw new Refusal(HttpServletResponse.SC_NOT_FOUND, "unknownName", name.asText());
    }
    return name.asText();
  }

  /** Returns what the cluster would do, as {@code pk simulate} says it. */
  List<String> preview(ClusterView view) {
    if (verb.equals("cleanup")) {
      return transition(cleanedUp(view.cib()), view);
    }
    ClusterView changed =
        resource.isEmpty()
            ? view.with(
                DocumentKey.node(node),
                change(
                    Objects.requireNonNullElse(
                        view.document(DocumentKey.node(node), NodeDocument.class),
                        NodeDocument.EMPTY)))
            : view.with(
                DocumentKey.DIRECTIVES,
                change(
                    Objects.requireNonNullElse(
                        view.document(DocumentKey.DIRECTIVES, DirectivesDocument.class),
                        DirectivesDocument.EMPTY)));
    if (verb.equals("move") && !node.equals(changed.forecast().nodeOf(resource))) {
      Explanation why = changed.explain(resource);
      Explanation.NodeCase there = why.node(node);
      throw new Refusal(
          HttpServletResponse.SC_CONFLICT,
          "cannotMove",
          resource,
          node,
          there == null ? why.summary() : node + " " + there.verdict());
    }
    return transition(changed.cib(), view);
  }

  private static List<String> transition(Cib cib, ClusterView view) {
    return ClusterSimulation.of(cib, List.of(), view.now()).transition();
  }

  void carryOut(ZooKeeperClusterClient client, ClusterView view) {
    client.requireFeatureSet(FEATURE_SET);
    if (verb.equals("cleanup")) {
      for (NodeState state : view.cib().nodes().values()) {
        state
            .resources()
            .forEach(
                (name, known) -> {
                  if (state.membership() == NodeState.Membership.ONLINE && hasFailed(name, known)) {
                    askForCleanup(client, state.name(), name);
                  }
                });
      }
      client.change(
          DocumentKey.DIRECTIVES, DirectivesDocument.EMPTY, before -> before.with(note()));
    } else if (resource.isEmpty()) {
      client.change(DocumentKey.node(node), NodeDocument.EMPTY, before -> change(before));
    } else {
      client.change(DocumentKey.DIRECTIVES, DirectivesDocument.EMPTY, before -> change(before));
    }
  }

  /** Waits until no operation that this action forbids can begin. */
  void awaitNodes(ZooKeeperClusterClient client, Consumer<String> notices) {
    if (verb.matches("ban|standby|disable")) {
      ConfirmationWait.await(
          client, one -> verb.equals("disable") || one.equals(node), CONFIRMATION_TIMEOUT, notices);
    }
  }

  private NodeDocument change(NodeDocument before) {
    return before.withStandby(claims(before.standby(), verb.equals("standby")), note());
  }

  private DirectivesDocument change(DirectivesDocument before) {
    return switch (verb) {
      case "move" -> Moves.with(before, location(Moves.moveId(resource), Score.INFINITY), note());
      case "ban" ->
          Moves.with(before, location(Moves.banId(resource, node), -Score.INFINITY), note());
      case "clear" ->
          before.withLocations(
              before.locations().stream().filter(one -> !one.resource().equals(resource)).toList(),
              note());
      default ->
          before.withStopped(
              resource,
              claims(DirectivesDocument.of(before.stopped(), resource), verb.equals("disable")),
              note());
    };
  }

  private ResourceLocation location(String id, int score) {
    return new ResourceLocation(
        id, resource, LocationConstraint.onNode(node, score), claim.until());
  }

  /** Nobody ends what another person still needs. */
  private List<Claim> claims(List<Claim> before, boolean adds) {
    if (adds) {
      return Claim.with(before, claim);
    }
    List<Claim> left = Claim.without(Claim.without(before, claim.owner()), Claim.UNNAMED);
    if (left.equals(before)) {
      throw new Refusal(
          HttpServletResponse.SC_CONFLICT,
          left.isEmpty() ? "noClaim" : "othersClaim",
          left.stream().map(Claim::owner).collect(Collectors.joining(", ")));
    }
    return left;
  }

  private void askForCleanup(ZooKeeperClusterClient client, String of, String instance) {
    NodeRequest request =
        new NodeRequest(
            UUID.randomUUID().toString(),
            NodeRequest.Kind.CLEANUP,
            instance,
            "",
            claim.owner(),
            claim.since());
    Instant expired = claim.since().minus(AdministratorRequests.OLDEST);
    client.change(
        DocumentKey.requests(of),
        RequestsDocument.EMPTY,
        before ->
            new RequestsDocument(
                Stream.concat(
                        before.requests().stream().filter(old -> old.at().isAfter(expired)),
                        Stream.of(request))
                    .distinct()
                    .toList()));
  }

  private Cib cleanedUp(Cib cib) {
    SortedMap<String, NodeState> nodes = new TreeMap<>(cib.nodes());
    nodes.replaceAll(
        (name, state) ->
            state.withResources(Maps.transformEntries(state.resources(), this::withoutFailures)));
    return cib.withNodes(nodes);
  }

  private ResourceState withoutFailures(String name, ResourceState state) {
    ResourceState.Phase phase =
        state.phase() == ResourceState.Phase.BLOCKED ? ResourceState.Phase.FAILED : state.phase();
    return hasFailed(name, state)
        ? new ResourceState(phase, state.token(), 0, null, state.since(), state.promotion())
        : state;
  }

  private boolean hasFailed(String name, ResourceState state) {
    return state.failure() != null && InstanceName.resource(name).equals(resource);
  }

  ChangeNote note() {
    String what =
        resource.isEmpty() || node.isEmpty()
            ? resource + node
            : resource + (verb.equals("move") ? " to " : " on ") + node;
    return new ChangeNote(claim.owner(), "the web page", claim.since(), null, verb + " of " + what);
  }
}
