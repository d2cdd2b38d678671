package io.pacekeeper.core.status;

import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns of a primary that could not fail over, because all its replicas have a negative promotion
 * score. Without this warning, a database with broken replication would look healthy until its
 * primary fails.
 *
 * <p>Negative scores are normal just after a start or promotion, so the warning is delayed then.
 *
 * <p>Two external agents need special treatment:
 *
 * <ul>
 *   <li>{@code mariadb} sets no scores while there is a primary. So a missing score does not count
 *       as negative.
 *   <li>{@code pgsql} with {@code rep_mode=async} and three hosts gives even healthy replicas a
 *       score of {@code -INFINITY}. So a replica counts as healthy if its node attribute {@code
 *       ID-data-status} says that it is streaming.
 * </ul>
 */
final class StandbyWarnings {
  /** How long a standby may take to catch up, besides the two monitors that then rate it. */
  private static final Duration GRACE = Duration.ofSeconds(30);

  /** What a node reports for an agent that has set no score. */
  private static final int NO_SCORE = -1;

  private static final int MAX_NAMED = 5;

  private final Cib cib;
  private final HistoryDocument history;
  private final Instant now;
  private final List<Problem> problems = new ArrayList<>();
  private @Nullable Instant nextDue;

  private record Instance(
      ResourceDefinition definition, String name, NodeState node, ResourceState state) {
    boolean is(Stage stage) {
      return state.promotion().stage() == stage;
    }

    int score() {
      return Objects.requireNonNullElse(state.promotion().score(), 0);
    }

    /** Returns what the members of one instance of a group have in common. */
    String seat() {
      return node.name() + name.substring(definition.id().length());
    }
  }

  StandbyWarnings(Cib cib, @Nullable HistoryDocument history, Instant now) {
    this.cib = cib;
    this.history = history == null ? HistoryDocument.EMPTY : history;
    this.now = now;
    cib.resources().values().stream()
        .filter(ResourceDefinition::isPromotable)
        .map(one -> cib.graph().groups().around(one.id()))
        .distinct()
        .forEach(ids ->
            check(
                ids.stream().map(id -> Objects.requireNonNull(cib.resources().get(id))).toList()));
  }

  List<Problem> problems() {
    return problems;
  }

  /** Returns when a grace ends with a warning unless the scores change, or null. */
  @Nullable Instant nextDue() {
    return nextDue;
  }

  private void check(List<ResourceDefinition> members) {
    List<Instance> all = members.stream().flatMap(this::instances).toList();
    // In maintenance no monitor rates the standbys, and nothing fails over.
    if (!members.stream().allMatch(cib::manages)
        || all.stream().noneMatch(one -> one.is(Stage.PROMOTED) && !one.node().maintenance())) {
      return;
    }
    List<Instance> standbys =
        all.stream()
            .filter(one -> one.is(Stage.UNPROMOTED) && mayPromote(one.node(), members))
            .toList();
    Map<String, Instance> refused = new TreeMap<>();
    standbys.stream()
        .filter(StandbyWarnings::isRuledOut)
        .forEach(one -> refused.putIfAbsent(one.seat(), one));
    if (refused.isEmpty()
        || !standbys.stream().map(Instance::seat).allMatch(refused::containsKey)) {
      return;
    }
    Instant due = lastChange(all).plus(grace(members));
    if (now.isBefore(due)) {
      nextDue = Claim.earlier(nextDue, due);
    } else {
      problems.add(problem(List.copyOf(refused.values())));
    }
  }

  private Stream<Instance> instances(ResourceDefinition definition) {
    return cib.nodes().values().stream()
        .filter(node -> node.membership() == NodeState.Membership.ONLINE)
        // The names of numbered instances sort between "id" and "id;".
        .flatMap(node ->
            node.resources().subMap(definition.id(), definition.id() + ";").entrySet().stream()
                .filter(one -> InstanceName.isOf(one.getKey(), definition.id()))
                .map(one -> new Instance(definition, one.getKey(), node, one.getValue())))
        .filter(one -> one.state().phase() == Phase.STARTED);
  }

  private static boolean mayPromote(NodeState node, List<ResourceDefinition> members) {
    return !node.maintenance()
        && members.stream()
            .flatMap(member -> member.locations().stream())
            .filter(one -> one.score() == -Score.INFINITY && one.role() == Role.PROMOTED)
            .noneMatch(node::isMatchedBy);
  }

  private static boolean isRuledOut(Instance standby) {
    AgentDefinition agent = standby.definition().agent();
    return standby.score() < 0 && (agent == null || !awaitsElection(standby, agent));
  }

  /**
   * Some agents choose a successor only when the primary is gone. Until then mariadb sets no score,
   * and pgsql rules out even the asynchronous standbys that it would choose from.
   */
  private static boolean awaitsElection(Instance standby, AgentDefinition agent) {
    Map<String, String> attributes = standby.node().attributes();
    return (standby.score() == NO_SCORE
            && !attributes.containsKey(NodeDocument.Transients.SCORE + standby.name()))
        || ("async".equals(agent.parameters().get("rep_mode"))
            && "STREAMING|ASYNC"
                .equals(attributes.get(standby.definition().id() + "-data-status")));
  }

  /** Returns the time of the last start, or of the order of the last promotion. */
  private Instant lastChange(List<Instance> instances) {
    List<Long> tokens =
        instances.stream()
            .map(one -> one.state().promotion().token())
            .filter(token -> token != 0)
            .toList();
    return Stream.concat(
            instances.stream().flatMap(one -> Stream.ofNullable(one.state().since())),
            history.entries().stream()
                .filter(entry -> tokens.contains(entry.token()))
                .map(HistoryDocument.Entry::at))
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  private static Duration grace(List<ResourceDefinition> members) {
    return members.stream()
        .flatMap(member -> member.monitors().stream())
        .map(MonitorDefinition::interval)
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO)
        .multipliedBy(2)
        .plus(GRACE);
  }

  private static Problem problem(List<Instance> refused) {
    String scores =
        refused.stream()
            .limit(MAX_NAMED)
            .map(one -> Score.format(one.score()) + " on " + one.node().name())
            .collect(Collectors.joining(", "));
    return Problem.of(
        "no standby of %s could take over, as the promotion score is %s%s"
            .formatted(
                refused.stream()
                    .map(one -> one.definition().id())
                    .distinct()
                    .collect(Collectors.joining(", ")),
                scores,
                refused.size() > MAX_NAMED ? ", and negative on the others" : ""),
        "repair the replication there, or let it catch up");
  }
}
