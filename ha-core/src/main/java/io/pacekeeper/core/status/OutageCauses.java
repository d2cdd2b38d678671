package io.pacekeeper.core.status;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.api.internal.UserText;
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
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.policy.explain.Cause;
import io.pacekeeper.core.policy.explain.Remedy;
import io.pacekeeper.core.policy.explain.Verdict;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.explain.Explanations;
import io.pacekeeper.core.scheduler.explain.Findings;
import io.pacekeeper.core.scheduler.explain.Summary;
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
import java.util.SortedMap;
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
  private static final Remedy LOOK =
      new Remedy.Text("if that lasts, see pk history, and the logs of the nodes");

  final MoveAdvice moves;

  /** The warning for each resource that waits for a better instance, by resource id. */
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

  /** What keeps a resource off one node, and all that has to change there. */
  private record Obstacle(List<Cause> causes, List<Remedy> remedies) {}

  /**
   * Why instances are missing.
   *
   * @param lead the main clause
   * @param source where that clause comes from
   * @param obstacles the nodes with each obstacle, by its words
   */
  private record Outage(
      String lead, Source source, Map<String, List<String>> obstacles, Remedy remedy) {
    enum Source {
      /** The clause says only how many instances there are. */
      COUNT,
      /** The clause is the scheduler's summary. */
      SUMMARY,
      /** The clause names a failure or a wait, which the summary does not. */
      DOCUMENTS
    }

    static Outage of(Problem warning) {
      Remedy remedy = warning.remedy() == null ? LOOK : new Remedy.Text(warning.remedy());
      return new Outage(warning.cause(), Source.DOCUMENTS, Map.of(), remedy);
    }

    String words() {
      return lead + listed(obstacles);
    }
  }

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
    Map<InstanceCount, Outage> causes = new HashMap<>();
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
      Outage cause = causes.get(roots.get(count));
      return cause != null
          ? count.because(cause.words(), cause.remedy().words())
          : count.missing() > 0
              ? count.because(null, "see pk resource explain " + count.resource())
              : count;
    });
    return explained;
  }

  /**
   * Returns the explanation of why a resource or shard runs where it does, or runs nowhere.
   *
   * @param listsObstacles whether the summary should repeat why each node cannot run the resource
   */
  Findings explain(String name, boolean listsObstacles) {
    Findings why = decision.get().of(name);
    String id = InstanceName.resource(name);
    InstanceCount count =
        lacking.getOrDefault(Act.reaching(id, false), lacking.get(Act.reaching(id, true)));
    if (count == null || (!name.equals(id) && why.assignedTo() != null)) {
      String needed = stoppedNeed(id, why);
      if (needed != null) {
        // No change to a node helps until that resource may run.
        return why.withNodes(
                why.nodes().stream().map(node -> node.withRemedies(List.of())).toList())
            .withRemedy(toLetRun(needed).map(this::withCommand));
      }
      Remedy remedy = why.remedy();
      return remedy == null ? why : why.withRemedy(completed(id, remedy));
    }
    InstanceCount root = root(count);
    Outage cause = cause(root);
    boolean repeats =
        switch (cause.source()) {
          case SUMMARY -> cause.obstacles().isEmpty() && subject(root).equals(name);
          case COUNT -> !cause.obstacles().isEmpty() && root.equals(count) && !listsObstacles;
          case DOCUMENTS -> false;
        };
    Summary summary = repeats ? why.summary() : why.summary().and(cause.words());
    return why.withSummary(summary).withRemedy(cause.remedy());
  }

  /** Returns another resource whose requested stop keeps this one from running, or null. */
  private @Nullable String stoppedNeed(String id, Findings why) {
    ResourceDefinition own = cib.resources().get(id);
    boolean active =
        cib.nodes().values().stream()
            .flatMap(node -> node.instances(id))
            .anyMatch(state -> state.phase().isPossiblyActive());
    if (own == null
        || own.targetRole() == TargetRole.STOPPED
        || decision.get().isLeftAlone(id)
        || (active && why.assignedTo() != null)) {
      return null;
    }
    String needed = new RequestedStops(cib).source(id);
    // A restart ends its own request.
    return needed == null
            || needed.equals(id)
            || GroupSettings.of(config).claims(directives.stopped(), needed).stream()
                .anyMatch(Claim::isOfRestart)
        ? null
        : needed;
  }

  /** Returns what ends the requested stop or demotion of a resource. */
  private Remedy toLetRun(String id) {
    if (Objects.requireNonNull(cib.resources().get(id)).targetRole() == TargetRole.STOPPED) {
      return new Remedy.Enable(id);
    }
    Remedy own = decision.get().of(id).remedy();
    return own == null
        ? new Remedy.Text("let %s be promoted: see pk resource explain %1$s".formatted(id))
        : Remedy.joined(": ", List.of(new Remedy.Text("let " + id + " run"), own));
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

  private Outage cause(InstanceCount count) {
    String id = count.resource();
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    if (term != null && term.restored() != null && !term.hold().isZero()) {
      // The nodes look lost after a restore, although they may be running.
      return Outage.of(term.restored().warning(now));
    }
    Problem wait = waits.get(id);
    if (wait != null
        && (count.promoted() || !Objects.requireNonNull(cib.resources().get(id)).isPromotable())) {
      return Outage.of(wait);
    }
    Findings why = decision.get().of(subject(count));
    boolean leftAlone = decision.get().isLeftAlone(id);
    List<Failed> failures = failures(id);
    failures.removeIf(one -> leftAlone && one.state().phase() != Phase.FAILED);
    Map<String, List<String>> obstacles = new LinkedHashMap<>();
    List<Remedy> remedies = new ArrayList<>();
    int offline = 0;
    for (Verdict node : why.nodes()) {
      Obstacle obstacle = obstacle(node, count.promoted());
      if (obstacle == null) {
        continue;
      }
      if (obstacle.causes().getFirst().kind() == Cause.Kind.BAN) {
        failures.removeIf(one -> one.node().name().equals(node.node()));
      }
      // The failure speaks for its node, unless that node has further obstacles.
      boolean several = obstacle.causes().size() > 1;
      if (several || failures.stream().noneMatch(one -> one.node().name().equals(node.node()))) {
        obstacles
            .computeIfAbsent(Cause.list(obstacle.causes()), any -> new ArrayList<>())
            .add(node.node());
        if (!obstacle.remedies().isEmpty()) {
          // If a node could run the resource but is offline, list that node's remedy first.
          boolean onlyOffline = isOffline(node.node()) && !several;
          remedies.add(onlyOffline ? offline++ : remedies.size(), Remedy.all(obstacle.remedies()));
        }
      }
    }
    String words = headline(count);
    Outage.Source source = Outage.Source.COUNT;
    Remedy known =
        why.remedy() != null || remedies.isEmpty() ? why.remedy() : Remedy.oneOf(remedies);
    Remedy remedy = Objects.requireNonNullElse(known, LOOK);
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
                  UserText.clause(last.failure().reason()));
      source = Outage.Source.DOCUMENTS;
      Remedy first =
          leftAlone ? Remedy.after("remove the cause", remedy) : afterFailure(id, last.state());
      remedies.removeIf(first::includes);
      remedy =
          remedies.isEmpty()
              ? first
              : Remedy.joined("; or ", List.of(first, Remedy.oneOf(remedies)));
    } else if (obstacles.isEmpty()
        ? leftAlone || known != null
        : why.assignedTo() != null && count.active() == 0 && !count.promoted()) {
      words = why.summary().words();
      source = Outage.Source.SUMMARY;
    }
    Optional<MoveAdvice.Advice> move = leftAlone ? Optional.empty() : moves.forService(id);
    if (move.isPresent()) {
      String advice = "it %s, so %s".formatted(move.get().obstacle(), move.get().remedy());
      return new Outage(words, source, Map.of(), new Remedy.Text(advice));
    }
    remedy = lackOfNodes(count).<Remedy>map(Remedy.Text::new).orElse(remedy);
    return new Outage(words, source, obstacles, completed(id, remedy));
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
  private static @Nullable Obstacle obstacle(Verdict node, boolean promoted) {
    Verdict.Promotion promotion = promoted ? node.promotion() : null;
    if (promotion != null && promotion.score() < 0 && !promotion.obstacles().isEmpty()) {
      return new Obstacle(promotion.obstacles(), promotion.remedies());
    }
    return node.outcome() instanceof Verdict.Excluded excluded
        ? new Obstacle(excluded.causes(), node.remedies())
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

  private Remedy afterFailure(String id, ResourceState state) {
    if (state.pausesAfterDeath()) {
      return CrashedStart.advice(id);
    } else if (state.phase() == Phase.STARTED && state.unproven()) {
      return new Remedy.Text(
          "if the cause of the failure is gone, wait a minute; otherwise remove it");
    }
    return Remedy.after(
        "remove the cause of the failure",
        state.retry() != null || state.phase() == Phase.STARTING || state.phase() == Phase.STOPPING
            ? new Remedy.Text("the cluster tries again by itself")
            : ReportedResources.cleanup(id, cib.resources().get(id)));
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

  /** Returns a remedy with what only the status knows: who has asked for what, and of agents. */
  private Remedy completed(String id, Remedy remedy) {
    String recovery = CrashedPrimary.remedy(cib, id);
    return recovery == null ? remedy.map(this::withCommand) : new Remedy.Text(recovery);
  }

  /**
   * Returns the command for a step of a remedy. The scheduler does not know whether an operator's
   * request or a setting is the cause, and each is ended by another command.
   */
  private Remedy withCommand(Remedy step) {
    return switch (step) {
      case Remedy.Enable one when isClaimed(directives.stopped(), one.resource()) ->
          new Remedy.Command("pk resource enable " + one.resource() + " --everybody");
      case Remedy.EndMaintenance one
          when !isClaimed(directives.resourceMaintenance(), one.resource()) ->
          new Remedy.Command("pk resource meta " + one.subject() + " maintenance=false");
      case Remedy.EndClusterMaintenance one -> {
        Stream<Claim> holds = Claim.holding(directives.maintenance(), now).stream();
        yield new Remedy.Text(one.words() + " with " + MaintenanceWarning.commands(config, holds));
      }
      default -> step;
    };
  }

  private boolean isClaimed(SortedMap<String, List<Claim>> claims, String id) {
    return Claim.anyHolds(GroupSettings.of(config).claims(claims, id), now);
  }
}
