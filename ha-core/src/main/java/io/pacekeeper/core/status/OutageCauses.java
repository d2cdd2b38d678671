package io.pacekeeper.core.status;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.Explanation.NodeCase;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.FailureTimeout;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.cib.KindsInForce;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.constraint.Edge;
import io.pacekeeper.core.constraint.Edge.Act;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.CrashedStart;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.policy.explain.Cause;
import io.pacekeeper.core.policy.explain.NodeCases;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.explain.Explanations;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says why instances are missing and what to do about that, both for the diagnosis and for {@code
 * explain}. It extends the scheduler's explanation with facts from the stored documents.
 *
 * <ul>
 *   <li>A failure is named as a cause only while it keeps the resource off a node.
 *   <li>If the cause is an operator's request, such as a maintenance, the advised command ends the
 *       requests of all operators. The request has usually been forgotten by somebody else.
 *   <li>Ending a maintenance is advised only after every host has been checked for running
 *       resources.
 * </ul>
 */
final class OutageCauses {
  /** An outage can hit thousands of resources, and people read of the first few. */
  private static final int MAX_EXPLAINED = 10;

  private static final int MAX_OBSTACLES = 3;
  private static final String CANNOT = "cannot run it: ";

  final MoveAdvice moves;

  /** The warning for each resource that waits for a last primary's node, by resource id. */
  final Map<String, Problem> waits;

  /** The one decision behind all explanations. It is made on first use. */
  final Supplier<Explanations> decision;

  private final DocumentSet documents;
  private final ConfigDocument config;
  private final DirectivesDocument directives;
  private final Cib cib;
  private final Instant now;
  private final Map<Act, InstanceCount> lacking = new HashMap<>();
  private final Map<InstanceCount, InstanceCount> roots = new HashMap<>();

  private record Failed(NodeState node, ResourceState state, Failure failure) {}

  OutageCauses(
      DocumentSet documents,
      ConfigDocument config,
      Cib cib,
      List<InstanceCount> counts,
      Instant now) {
    this.documents = documents;
    this.config = config;
    this.directives =
        Objects.requireNonNullElse(
            documents.get(DocumentKey.DIRECTIVES, DirectivesDocument.class),
            DirectivesDocument.EMPTY);
    this.cib = cib;
    this.now = now;
    this.moves = new MoveAdvice(cib, now);
    this.waits = AwaitedPrimaryWarning.of(cib);
    this.decision = Suppliers.memoize(() -> decide(documents.leftAlone().restless()));
    counts.stream()
        .filter(count -> count.missing() > count.changing())
        .forEach(count -> lacking.put(Act.reaching(count.resource(), count.promoted()), count));
  }

  /** Decides about a cluster in which the DC leaves these resources alone. */
  Explanations decide(Set<String> restless) {
    return Scheduler.explainAll(
        cib.withRestless(restless),
        now,
        GroupSettings.of(config).placing(directives.locations()),
        new UnusedCode(documents, cib, KindsInForce.of(config)));
  }

  /** Returns the counts with their remedies. The resources that are down get their causes first. */
  List<InstanceCount> explain(List<InstanceCount> counts, Predicate<String> isIdle) {
    Map<InstanceCount, Cause> causes = new HashMap<>();
    try {
      counts.stream()
          .filter(count -> count.missing() > count.changing())
          .sorted(
              Comparator.comparing(count -> count.active() > 0 || isIdle.test(count.resource())))
          .map(this::root)
          .distinct()
          .limit(MAX_EXPLAINED)
          .forEach(root -> causes.put(root, cause(root)));
    } catch (RuntimeException | StackOverflowError undecided) {
      // The status is needed most when the scheduler fails, so it must not fail with it.
    }
    List<InstanceCount> explained = new ArrayList<>(counts);
    explained.replaceAll(count -> {
      Cause cause = causes.get(roots.get(count));
      return cause != null
          ? count.because(cause.words(), cause.remedy())
          : count.missing() > 0 ? count.because(null, "see pk resource explain") : count;
    });
    return explained;
  }

  /**
   * Returns the explanation of why a resource or shard runs where it does, or runs nowhere.
   *
   * @param listsObstacles whether the summary should repeat why each node cannot run the resource
   */
  Explanation explain(String name, boolean listsObstacles) {
    Explanation why = decision.get().of(name);
    String id = InstanceName.resource(name);
    InstanceCount count =
        lacking.getOrDefault(Act.reaching(id, false), lacking.get(Act.reaching(id, true)));
    if (count == null || (!name.equals(id) && why.assignedTo() != null)) {
      return new Explanation(
          name, why.assignedTo(), why.summary(), why.nodes(), withCommand(id, why.remedy()));
    }
    Cause cause = cause(root(count));
    String summary = why.summary();
    boolean onlyObstacles = cause.words().startsWith(headline(count) + "; on ");
    if (!summary.startsWith(cause.words()) && (listsObstacles || !onlyObstacles)) {
      summary += " " + cause.words() + ".";
    }
    return new Explanation(name, why.assignedTo(), summary, why.nodes(), cause.remedy());
  }

  /** Returns what a count waits for in the end, or the count itself. */
  private InstanceCount root(InstanceCount count) {
    Set<InstanceCount> path = new HashSet<>();
    InstanceCount last = count;
    while (!roots.containsKey(last) && path.add(last)) {
      last = awaited(last).orElse(last);
    }
    InstanceCount root = roots.getOrDefault(last, last);
    path.forEach(one -> roots.put(one, root));
    return root;
  }

  private Optional<InstanceCount> awaited(InstanceCount count) {
    Act own = Act.reaching(count.resource(), count.promoted());
    // One copy of a clone is enough for a first instance of what needs that clone.
    Predicate<Act> isMissed =
        act -> {
          InstanceCount other = lacking.get(act);
          return other != null
              && !act.equals(own)
              && (other.active() == 0 || other.numbered() || count.active() > 0);
        };
    Stream<Act> needed =
        cib.graph()
            .ties(count.resource(), Edge.class)
            .filter(edge -> edge.then().equals(own) && edge.needed() && edge.failsWithout(isMissed))
            .flatMap(edge -> edge.choices().get(0).stream());
    return Stream.concat(Stream.of(Act.reaching(count.resource(), false)), needed)
        .filter(isMissed)
        .findFirst()
        .map(lacking::get);
  }

  private Cause cause(InstanceCount count) {
    String id = count.resource();
    Problem wait = waits.get(id);
    if (wait != null
        && (count.promoted() || !Objects.requireNonNull(cib.resources().get(id)).isPromotable())) {
      return new Cause(wait.cause(), wait.remedy());
    }
    Explanation why = decision.get().of(subject(count));
    boolean leftAlone = decision.get().isLeftAlone(id);
    List<Failed> failures = failures(id);
    failures.removeIf(one -> leftAlone && one.state().phase() != Phase.FAILED);
    Map<String, List<String>> obstacles = new LinkedHashMap<>();
    List<String> remedies = new ArrayList<>();
    int offline = 0;
    for (NodeCase node : why.nodes()) {
      Cause obstacle = obstacle(node, count.promoted());
      if (obstacle != null && obstacle.words().startsWith("banned (")) {
        failures.removeIf(one -> one.node().name().equals(node.node()));
      }
      // The failure speaks for its node, unless that node has further obstacles.
      if (obstacle != null
          && (obstacle.words().contains("; ")
              || failures.stream().noneMatch(one -> one.node().name().equals(node.node())))) {
        obstacles.computeIfAbsent(obstacle.words(), any -> new ArrayList<>()).add(node.node());
        if (obstacle.remedy() != null) {
          // If a node could run the resource but is offline, list that node's remedy first.
          boolean onlyOffline = isOffline(node.node()) && !obstacle.words().contains("; ");
          remedies.add(onlyOffline ? offline++ : remedies.size(), obstacle.remedy());
        }
      }
    }
    String words = headline(count);
    String remedy = why.remedy() == null ? NodeCases.oneOf(remedies) : why.remedy();
    if (!failures.isEmpty()) {
      Failed last = Collections.max(failures, Comparator.comparing(one -> one.failure().at()));
      Operation failed = last.failure().operation();
      words +=
          ", and %s has failed on %s: %s"
              .formatted(
                  StoredText.namesOperation(failed, last.failure().reason())
                      ? "its " + failed.name().toLowerCase(Locale.ROOT)
                      : "it",
                  last.node().name(),
                  last.failure().reason().replaceFirst("\\.$", ""));
      String first = leftAlone ? "remove the cause, and " + remedy : afterFailure(id, last.state());
      remedies.removeIf(first::contains);
      remedy = first + (remedies.isEmpty() ? "" : "; or " + NodeCases.oneOf(remedies));
    } else if (obstacles.isEmpty()
        ? leftAlone || !remedy.isEmpty()
        : why.assignedTo() != null && count.active() == 0 && !count.promoted()) {
      words = why.summary().replaceFirst("\\.$", "");
    }
    Optional<MoveAdvice.Advice> move = leftAlone ? Optional.empty() : moves.forService(id);
    if (move.isPresent()) {
      return new Cause(words, "it %s, so %s".formatted(move.get().obstacle(), move.get().remedy()));
    }
    return new Cause(words + listed(obstacles), withCommand(id, lackOfNodes(count).orElse(remedy)));
  }

  private boolean isOffline(String name) {
    NodeState node = cib.nodes().get(name);
    return node != null && node.membership() != Membership.ONLINE;
  }

  /** Returns a shard that runs nowhere, whose obstacles the others lack; or else the resource. */
  private String subject(InstanceCount count) {
    return IntStream.range(0, count.numbered() && count.active() > 0 ? count.wanted() : 0)
        .mapToObj(number -> InstanceName.of(count.resource(), number))
        .filter(name ->
            cib.nodes().values().stream()
                .noneMatch(node -> node.resource(name).phase().isPossiblyActive()))
        .filter(name -> ShardPlacement.isShard(name, cib.resources()))
        .findFirst()
        .orElse(count.resource());
  }

  /** An instance that has started, and does not count as active, is on probation. */
  private String headline(InstanceCount count) {
    String id = count.resource();
    String state = count.promoted() ? "promoted" : "active";
    if (!count.promoted()
        && cib.nodes().values().stream()
                .filter(node -> node.membership() == Membership.ONLINE)
                .flatMap(node -> node.instances(id))
                .filter(one -> one.phase() == Phase.STARTED && one.unproven())
                .count()
            >= count.missing()) {
      return id + " runs again, but has not lasted a minute yet";
    }
    return count.active() == 0
        ? id + " is not " + state
        : "%s has %s of %s instances %s".formatted(id, count.active(), count.wanted(), state);
  }

  /** Returns why a node does not run or promote a resource although it is needed, or null. */
  private static @Nullable Cause obstacle(NodeCase node, boolean promoted) {
    Explanation.Promotion promotion = promoted ? node.promotion() : null;
    if (promotion != null && promotion.score() < 0 && promotion.obstacle() != null) {
      return new Cause(promotion.obstacle(), promotion.remedy());
    }
    return node.verdict().startsWith(CANNOT)
        ? new Cause(node.verdict().substring(CANNOT.length()), node.remedy())
        : null;
  }

  private static String listed(Map<String, List<String>> obstacles) {
    return obstacles.entrySet().stream()
            .limit(MAX_OBSTACLES)
            .map(one -> "; on " + RetryWarning.names(one.getValue()) + ": " + one.getKey())
            .collect(Collectors.joining())
        + (obstacles.size() > MAX_OBSTACLES ? "; and so on" : "");
  }

  /** Returns the failures that keep a resource from a node which could otherwise run it. */
  private List<Failed> failures(String id) {
    ResourceDefinition definition = Objects.requireNonNull(cib.resources().get(id));
    int threshold =
        definition.migrationThreshold() == 0 ? Score.INFINITY : definition.migrationThreshold();
    List<Failed> failures = new ArrayList<>();
    for (NodeState node : cib.nodes().values()) {
      for (ResourceState state : node.instances(id).toList()) {
        Failure failure = state.failure();
        if (failure != null
            && MoveTrials.isUsable(node)
            && !FailureTimeout.isExpired(definition, state, now)
            && (state.failcount() >= threshold
                || state.pausesAfterDeath()
                || failure.onFail() == OnFail.STOP
                || failure.onFail() == OnFail.STANDBY
                || (state.phase().isPossiblyActive()
                    && (state.phase() != Phase.STARTED
                        || state.unproven()
                        || ComingInstances.hasFailedToActivate(state))))) {
          failures.add(new Failed(node, state, failure));
        }
      }
    }
    return failures;
  }

  private static String afterFailure(String id, ResourceState state) {
    if (state.pausesAfterDeath()) {
      return CrashedStart.advice(id);
    } else if (state.phase() == Phase.STARTED && state.unproven()) {
      return "if the cause of the failure is gone, wait a minute; otherwise remove it";
    }
    return "remove the cause of the failure, and "
        + (state.retry() != null
                || state.phase() == Phase.STARTING
                || state.phase() == Phase.STOPPING
            ? "the cluster tries again by itself"
            : ReportedResources.refreshing(id));
  }

  /** Returns the remedy if the nodes that could run a resource are gone, or are too few. */
  private Optional<String> lackOfNodes(InstanceCount count) {
    String id = count.resource();
    List<String> gone = new DepartedNodes(documents, cib).thatTook(id, config);
    if (!gone.isEmpty()) {
      return Optional.of(
          "start %s again or, if %s gone for good, run pk cluster node delete %s"
              .formatted(
                  String.join(" or ", gone),
                  gone.size() == 1 ? "it is" : "they are",
                  String.join(" && pk cluster node delete ", gone)));
    }
    ClonePolicy cloning = Objects.requireNonNull(cib.resources().get(id)).cloning();
    int room = cloning == null || count.promoted() ? 0 : WantedInstances.room(cib, id, cloning);
    if (cloning == null || room == 0 || room > count.active() || room >= cloning.max()) {
      return Optional.empty();
    }
    return Optional.of(
        cloning.globallyUnique()
            ? "a node may run only %s, so raise nodeMax or run pk resource meta %s clone-node-max=%s"
                .formatted(cloning.nodeMax(), id, cloning.max())
            : "add nodes, or lower its clone-max");
  }

  /** Completes a remedy. The scheduler does not know whether a hold has begun a maintenance. */
  private @Nullable String withCommand(String id, @Nullable String remedy) {
    if (remedy == null) {
      return null;
    } else if (remedy.isEmpty()) {
      return "if that lasts, see pk history, and the logs of the nodes";
    } else if (remedy.endsWith(ReportedResources.END_MAINTENANCE)) {
      Stream<Claim> holds = Claim.holding(directives.maintenance(), now).stream();
      return remedy + " with " + MaintenanceWarning.commands(config, holds);
    }
    GroupSettings groups = GroupSettings.of(config);
    // If an operator has disabled the resource, do not advise changing its target-role, because
    // that would not end the operator's request.
    String enabling =
        Claim.anyHolds(groups.claims(directives.stopped(), id), now)
            ? remedy.replace(", or set its target-role to Started", " --everybody")
            : remedy;
    return Claim.anyHolds(groups.claims(directives.resourceMaintenance(), id), now)
        ? enabling
        : enabling.replaceFirst(
            "resource unmaintenance (\\S+) --everybody", "resource meta $1 maintenance=false");
  }
}
