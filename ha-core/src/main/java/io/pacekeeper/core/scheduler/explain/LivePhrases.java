package io.pacekeeper.core.scheduler.explain;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Rule;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.internal.FailureBan;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.constraint.RuleLocations;
import io.pacekeeper.core.document.CrashedStart;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.policy.explain.Cause;
import io.pacekeeper.core.policy.explain.Phrases;
import io.pacekeeper.core.policy.explain.Remedy;
import io.pacekeeper.core.policy.working.Reason;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.correction.GivenUpResources;
import io.pacekeeper.core.scheduler.correction.PrimaryChoice;
import io.pacekeeper.core.scheduler.engine.EngineInput;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import io.pacekeeper.core.scheduler.facts.Hindsight.Vacancy;
import io.pacekeeper.core.scheduler.facts.NodeStatus;
import io.pacekeeper.core.scheduler.facts.NodeStatus.Obstacle;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.Hold;
import io.pacekeeper.core.scheduler.facts.ResourceStatus.NodeFailures;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Words for a live cluster. They quote the definitions of resources and the constraints of
 * administrators.
 */
final class LivePhrases implements Phrases {
  private final DecisionIndex decisionIndex;
  private final NodeStatus nodes;
  private final ReportedResources reported;
  private final Map<String, LocationConstraint> origins;
  private final List<ResourceLocation> directives;
  private final CodeObstacles obstacles;

  LivePhrases(
      DecisionIndex decisionIndex,
      NodeStatus nodes,
      ReportedResources reported,
      Map<String, LocationConstraint> origins,
      List<ResourceLocation> directives,
      CodeObstacles obstacles) {
    this.decisionIndex = decisionIndex;
    this.nodes = nodes;
    this.reported = reported;
    this.origins = origins;
    this.directives = directives;
    this.obstacles = obstacles;
  }

  @Override
  public String name(WorkingResource resource) {
    return decisionIndex.name(resource.id(), resource.definition().id());
  }

  @Override
  public Cause location(String id, WorkingPrimitive resource, WorkingNode node) {
    if (id.startsWith(EngineInput.MIN_MEMBERS)) {
      return new Cause("too few nodes are online", "start more nodes, or lower min-members");
    }
    if (id.startsWith(EngineInput.NO_TICKET)) {
      return new Cause("a ticket is missing", "grant it; pk ticket shows which");
    }
    if (id.startsWith(EngineInput.UNPROMOTED)) {
      return new Cause("target-role of a member is Unpromoted", "set target-role to Started");
    }
    if (id.startsWith(EngineInput.NO_MEMBER)) {
      return new Cause(
          "no code for an earlier member", "deploy the code of its group on " + node.name());
    }
    if (id.startsWith(EngineInput.PINNED)) {
      return new Cause(
          "a resource that has to avoid it is left there", "change the colocation of the two");
    }
    for (Vacancy vacancy : reported.pins().hindsight().vacancies()) {
      if (vacancy.id().equals(id)) {
        return new Cause("left to " + decisionIndex.resources.get(vacancy.service()).id());
      }
    }
    LocationConstraint location = origins.get(id);
    String name = decisionIndex.resources.get(number(resource)).id();
    if (location == null) {
      Cause unused = obstacles.cause(name, node.name());
      if (unused != null) {
        return unused;
      }
      boolean orphan = decisionIndex.isOrphan(number(resource));
      return new Cause(
          "no code for it", orphan ? null : new Remedy.Text("deploy its code on " + node.name()));
    }
    RuleLocations.Preference preference = decisionIndex.preferences.get(location);
    if (preference != null) {
      return new Cause(
          preference.describe(),
          new Remedy.Command("pk constraint remove " + preference.source().id()));
    }
    String words =
        location.rule() == null ? "location " + location.node() : "rule " + location.rule();
    boolean own = decisionIndex.resources.get(number(resource)).locations().contains(location);
    List<String> members = own ? List.of() : decisionIndex.graph.groups().around(name);
    for (ResourceLocation directive : directives) {
      if ((InstanceName.isOf(name(resource), directive.resource())
              || members.contains(directive.resource()))
          && directive.location().equals(location)) {
        if (directive.id().equals(PrimaryChoice.ID)) {
          return new Cause(
              "the role of a primary goes only to the best replica, once that has started and is stable or has its turn",
              "wait for that replica, or make a switchover");
        }
        if (directive.id().equals(GivenUpResources.ID)) {
          return new Cause(
              givenUp(decisionIndex.resources.get(number(resource)), words),
              decisionIndex.cleanup(directive.resource()));
        }
        boolean ban = location.score() <= -Score.INFINITY;
        return new Cause(
            ban ? Cause.Kind.BAN : Cause.Kind.OTHER,
            (ban ? "banned" : words) + " (" + directive.id() + ")",
            new Remedy.Command("pk resource clear " + directive.resource()));
      }
    }
    return new Cause(words, "change the constraint '" + words + "'");
  }

  @Override
  public boolean isGuess(Reason reason, WorkingPrimitive resource, WorkingNode node) {
    Membership membership = decisionIndex.nodes.get(decisionIndex.node(node.name())).membership();
    if (membership == Membership.ONLINE || membership == Membership.PENDING) {
      return false;
    }
    return switch (reason.kind()) {
      case LOCATION -> readsAttributes(origins.get(reason.detail()));
      case UNNAMED ->
          decisionIndex.resources.get(number(resource)).locations().stream()
              .anyMatch(this::readsAttributes);
      default -> false;
    };
  }

  private boolean readsAttributes(@Nullable LocationConstraint location) {
    if (location == null) {
      return false;
    }
    Rule rule = location.rule();
    RuleLocations.Preference preference = decisionIndex.preferences.get(location);
    if (preference != null) {
      return preference.source().readsAttributes();
    }
    return rule != null
        && rule.expressions().stream().anyMatch(one -> !one.attribute().startsWith("#"));
  }

  private static String givenUp(ResourceDefinition definition, String location) {
    if (definition.handling().job()) {
      return "the job gives another node a turn, as it does after failed runs";
    }
    return definition.isPromotable()
        ? "the node has given up the role, after repeated failures or as its application asked"
        : location + " (" + GivenUpResources.ID + ")";
  }

  private int number(WorkingPrimitive resource) {
    return decisionIndex.ofEngine(resource.definition().id());
  }

  /** A constraint in a definition, which has no id. */
  @Override
  public String reference(String id) {
    return "";
  }

  @Override
  public @Nullable Cause obstacle(WorkingNode node) {
    Obstacle obstacle = nodes.obstacle(decisionIndex.node(node.name()));
    return obstacle == null ? null : new Cause(obstacle.state(), obstacle.remedy());
  }

  @Override
  public @Nullable Cause avoidance(WorkingPrimitive primitive, WorkingNode node) {
    int n = decisionIndex.node(node.name());
    List<String> banned =
        bannedTogether(primitive)
            .filter(failures -> failures.node() == n && failures.failcount() >= Score.INFINITY)
            .map(NodeFailures::name)
            .toList();
    for (String name : banned) {
      Failure failure = decisionIndex.nodes.get(n).resource(name).failure();
      if (failure != null && failure.retry() != null && failure.retry().afterDeath()) {
        return new Cause(failure.reason(), CrashedStart.advice(InstanceName.resource(name)));
      }
    }
    boolean failed =
        banned.stream().anyMatch(name -> decisionIndex.nodes.get(n).resource(name).failcount() > 0);
    String names = String.join(" and ", banned);
    Instant end = endOfBans(banned, n);
    if (end != null) {
      return new Cause(
          "banned until %s after failures of %s".formatted(end, names),
          decisionIndex.cleanup(banned.get(0)));
    }
    if (banned.isEmpty() || (failed && banned.contains(name(primitive)))) {
      return null;
    }
    return new Cause(
        (failed ? "failcount INFINITY of " : "avoided after repeated failures of ") + names,
        decisionIndex.cleanup(banned.get(0)));
  }

  /**
   * Returns when the last ban of these instances on the node expires. Returns null if none is
   * banned, or if a ban does not expire.
   */
  private @Nullable Instant endOfBans(List<String> banned, int node) {
    Instant end = null;
    for (String name : banned) {
      ResourceState state = decisionIndex.nodes.get(node).resource(name);
      Failure failure = state.failure();
      if (failure == null || failure.retry() == null) {
        return null;
      } else if (state.failcount() > 0) {
        Instant own = failure.at().plus(FailureBan.LENGTH).truncatedTo(ChronoUnit.SECONDS);
        end = end == null || own.isAfter(end) ? own : end;
      }
    }
    return end;
  }

  /** Returns the failures that can ban an instance: in an anonymous clone, those of its group. */
  private Stream<NodeFailures> bannedTogether(WorkingPrimitive primitive) {
    int r = number(primitive);
    ResourceDefinition definition = decisionIndex.resources.get(r);
    List<Integer> group = decisionIndex.groupOf(r);
    if (group != null && definition.cloning() != null && !definition.isGloballyUnique()) {
      return group.stream().flatMap(member -> reported.of(member).failures().stream());
    }
    return reported.failures(r, name(primitive)).stream();
  }

  @Override
  public Remedy cleanup(WorkingPrimitive primitive, WorkingNode node) {
    return decisionIndex.cleanup(name(primitive));
  }

  @Override
  public Cause stopped(WorkingPrimitive primitive) {
    int r = number(primitive);
    ResourceDefinition definition = decisionIndex.resources.get(r);
    if (decisionIndex.isOrphan(r)) {
      return new Cause("no application declares it", "declare it");
    }
    if (decisionIndex.shards.stopped().contains(name(primitive))) {
      return new Cause("a restart was requested", "wait for the restart");
    }
    NodeFailures stopped = reported.stopped(r, name(primitive));
    if (stopped != null) {
      String node = decisionIndex.nodeName(stopped.node());
      return new Cause(
          "on-fail=stop after " + ReportedResources.describe(stopped.failure()) + " on " + node,
          decisionIndex.cleanup(definition.id()));
    }
    // It may be an administrator's request, too, which no target-role would end.
    return new Cause(
        Cause.Kind.DISABLED, ActionReasons.STOPPED, new Remedy.Enable(definition.id()));
  }

  @Override
  public Cause leftAlone(WorkingPrimitive primitive) {
    Hold hold = reported.of(number(primitive)).hold();
    return hold == null ? new Cause("is left alone") : new Cause(hold.reason(), hold.remedy());
  }

  @Override
  public Cause initial(WorkingPrimitive primitive, WorkingNode node, int score) {
    return score > 0
        ? new Cause("active there and left alone")
        : new Cause("a failure there", cleanup(primitive, node));
  }
}
