package io.pacekeeper.core.status;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Activity;
import io.pacekeeper.api.ClusterStatus.Change;
import io.pacekeeper.api.ClusterStatus.NodeStatus;
import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.api.status.Warning.Kind;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.DroppedStops;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.FailedProbes;
import io.pacekeeper.core.cib.FailureTimeout;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.cib.MultiplyActive;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.cib.RestartRequests;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.HostDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Problem;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transfer;
import io.pacekeeper.core.node.NodeReading;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.facts.ReportedResources;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the status of the cluster. */
record StatusAssembly(
    DocumentSet documents,
    LeaseAges ages,
    ConfigDocument config,
    EffectiveResources effective,
    SortedMap<String, NodeReading> nodes,
    Cib cib,
    Instant now,
    DirectivesDocument directives,
    Observations observed,
    IdleResources idle,
    Map<String, ResourceDefinition> byId) {
  StatusAssembly(
      DocumentSet documents,
      LeaseAges ages,
      ConfigDocument config,
      EffectiveResources effective,
      SortedMap<String, NodeReading> nodes,
      Cib cib,
      Instant now,
      Observations observed) {
    this(
        documents,
        ages,
        config,
        effective,
        nodes,
        cib,
        now,
        orEmpty(documents.get(DocumentKey.DIRECTIVES, DirectivesDocument.class)),
        observed,
        IdleResources.of(cib, config, documents),
        new HashMap<>(effective.definitions()));
  }

  private static DirectivesDocument orEmpty(@Nullable DirectivesDocument read) {
    return read == null ? DirectivesDocument.EMPTY : read;
  }

  ClusterStatus assemble(
      String stack, Progress progress, StandbyWarnings standbys, List<LostRuns.Run> lostRuns) {
    Map<String, List<Activity>> active = observed.activities();
    JobsInRollout inRollout = JobsInRollout.of(cib, documents, active);
    WantedInstances wanted =
        new WantedInstances(
            afterRestarts(),
            config,
            idle,
            inRollout,
            new UnusedCode(documents, cib, effective.kinds()),
            new DepartedNodes(documents, cib),
            new ComingInstances(cib, effective.kinds().withheld(), progress, now),
            active,
            now);
    Warnings warnings = new Warnings(wanted.counts());
    OutageCauses causes = new OutageCauses(documents, config, cib, wanted.counts(), now);
    addAll(warnings, causes);
    inRollout.addTo(warnings);
    if (progress.isElecting()) {
      warnings.add(Kind.ELECTION, null, "the nodes are electing a DC", "wait a few seconds");
    }
    lostRuns.forEach(run -> warnings.add(Kind.RESOURCE, run.node(), run.problem()));
    warnings.addAll(Kind.NO_STANDBY, standbys.problems());
    MaintenanceWarning.addTo(warnings, config, directives, cib);
    return new ClusterStatus(
        stack,
        observed.dc(),
        now,
        lastChange(),
        effective.definitions().size(),
        effective.options().maintenanceMode(),
        NodeAssembly.claims(directives.maintenance(), now),
        config.options().stopAllResources(),
        cib.nodes().values().stream().map(this::node).toList(),
        resources(active, wanted),
        observed.failures(),
        observed.fencing(),
        warnings.texts(),
        causes.explain(wanted.counts(), id -> wanted.idleBecause(id) != null),
        warnings.all(),
        droppedClaims());
  }

  /**
   * Returns the stop requests for resources that the application no longer declares. Returns none
   * if the configuration is unreadable or missing, because every resource would then look
   * undeclared.
   */
  private SortedMap<String, List<ClusterStatus.Claim>> droppedClaims() {
    SortedMap<String, List<ClusterStatus.Claim>> dropped = new TreeMap<>();
    if (documents.get(DocumentKey.CONFIG, ConfigDocument.class) != null) {
      DroppedStops.of(config, directives)
          .forEach((name, claims) -> dropped.put(name, NodeAssembly.claims(claims, now)));
      dropped.values().removeIf(List::isEmpty);
    }
    return dropped;
  }

  /** Returns the latest change by an administrator or operator. */
  private @Nullable Change lastChange() {
    ChangeNote latest = later(config.change(), directives.change());
    for (DocumentKey key : documents.keys(DocumentKey.Kind.NODE)) {
      NodeDocument node = documents.get(key, NodeDocument.class);
      latest = later(latest, node == null ? null : node.change());
    }
    return latest == null
        ? null
        : new Change(latest.by(), latest.via(), latest.at(), latest.node(), latest.what());
  }

  private static @Nullable ChangeNote later(@Nullable ChangeNote one, @Nullable ChangeNote other) {
    return one == null || (other != null && other.at().isAfter(one.at())) ? other : one;
  }

  private NodeStatus node(NodeState state) {
    return new NodeAssembly(documents, ages, config, effective, nodes.get(state.name()), now)
        .assemble(state, standbyBy(state));
  }

  private @Nullable String standbyBy(NodeState node) {
    for (Map.Entry<String, ResourceState> entry : node.resources().entrySet()) {
      Failure failure = observed.failureThatCounts(entry.getKey(), entry.getValue());
      if (failure != null && failure.onFail() == OnFail.STANDBY) {
        return entry.getKey();
      }
    }
    return null;
  }

  private List<ResourceStatus> resources(
      Map<String, List<Activity>> active, WantedInstances wanted) {
    boolean readable = documents.get(DocumentKey.CONFIG, ConfigDocument.class) != null;
    Map<String, @Nullable String> applications = new HashMap<>();
    config
        .applications()
        .forEach((name, application) ->
            application.resources().keySet().forEach(id -> applications.putIfAbsent(id, name)));
    NavigableSet<String> ids = new TreeSet<>(effective.definitions().keySet());
    ids.addAll(active.keySet());
    ids.addAll(wanted.absent());
    Map<String, SortedMap<String, Integer>> failcounts = new TreeMap<>();
    for (NodeState node : cib.nodes().values()) {
      node.resources()
          .forEach((id, state) -> {
            ResourceDefinition definition = definition(id);
            if (state.failcount() > 0
                && (definition == null || !FailureTimeout.isExpired(definition, state, now))) {
              failcounts
                  .computeIfAbsent(id, r -> new TreeMap<>())
                  .put(node.name(), state.failcount());
            }
          });
    }
    // Numbered instances are listed instead of their resource.
    active.keySet().stream()
        .filter(InstanceName::isNumbered)
        .map(InstanceName::resource)
        .filter(id -> !active.containsKey(id))
        .forEach(ids::remove);
    GroupSettings groups = GroupSettings.of(config);
    List<ResourceStatus> resources = new ArrayList<>();
    for (String id : ids) {
      ResourceDefinition definition = definition(id);
      resources.add(
          new ResourceStatus(
              id,
              applications.getOrDefault(InstanceName.resource(id), readable ? null : "unknown"),
              definition == null ? TargetRole.STARTED : definition.targetRole(),
              isManaged(definition),
              active.getOrDefault(id, List.of()),
              failcounts.getOrDefault(id, new TreeMap<>()),
              claims(groups, directives.resourceMaintenance(), id),
              claims(groups, directives.stopped(), id),
              wanted.idleBecause(active.containsKey(id) ? id : InstanceName.resource(id))));
    }
    return resources;
  }

  private List<ClusterStatus.Claim> claims(
      GroupSettings groups, SortedMap<String, List<Claim>> claims, String id) {
    return NodeAssembly.claims(groups.claims(claims, InstanceName.resource(id)), now);
  }

  private boolean isManaged(@Nullable ResourceDefinition definition) {
    return !effective.options().maintenanceMode()
        && (definition == null || (definition.managed() && !definition.maintenance()));
  }

  private @Nullable ResourceDefinition definition(String name) {
    return byId.get(InstanceName.resource(name));
  }

  /** The status is needed most when the scheduler fails, so it must not fail with it. */
  private void addLackingCapacity(Warnings warnings, OutageCauses causes) {
    try {
      for (String resource : causes.decision.get().lackingCapacity()) {
        boolean active =
            cib.nodes().values().stream()
                .filter(node -> node.membership() == Membership.ONLINE)
                .flatMap(node -> node.instances(resource))
                .anyMatch(state -> state.phase().isPossiblyActive());
        warnings.add(
            Kind.CAPACITY,
            null,
            Problem.of(
                    "%s %s, as no node has enough capacity left for it"
                        .formatted(resource, active ? "has to stop" : "runs nowhere"),
                    "see pk resource explain " + resource)
                .holdingBack(Set.of(InstanceName.resource(resource))));
      }
    } catch (RuntimeException | StackOverflowError e) {
      warnings.add(
          Kind.DECISION,
          null,
          "it is not known which resources lack capacity (%s)".formatted(e),
          "report this");
    }
  }

  private void addJobs(Warnings warnings) {
    for (NodeState node : cib.nodes().values()) {
      ReportDocument report = documents.get(DocumentKey.report(node.name()), ReportDocument.class);
      if (report != null && node.membership() == Membership.ONLINE) {
        for (String text : report.jobs().warnings()) {
          Set<String> waiting =
              node.resources().keySet().stream()
                  .filter(job -> StoredText.awaitsRun(text, job))
                  .collect(Collectors.toSet());
          warnings.add(Kind.RESOURCE, node.name(), Problem.stored(text).holdingBack(waiting));
        }
      }
    }
  }

  private void addHeldBack(Warnings warnings) {
    String lack = cib.lackOfMembers();
    if (lack != null) {
      warnings.add(
          Kind.MEMBERSHIP,
          null,
          Problem.of("nothing starts, because " + lack, "start more nodes, or lower it")
              .holdingBack(cib.resources().keySet()));
    }
    MultiplyActive.with(MultipleActive.BLOCK, cib)
        .forEach((id, places) ->
            warnings.add(
                Kind.BLOCKED,
                null,
                "%s is active on %s, and multiple-active is block".formatted(id, places),
                "stop it on all nodes but one with pk resource debug stop %s NODE".formatted(id)));
  }

  private void addAll(Warnings warnings, OutageCauses causes) {
    warnings.addAll(Kind.STORE, documents.problems());
    TermDocument term = documents.get(DocumentKey.TERM, TermDocument.class);
    if (term != null && term.restored() != null) {
      if (!term.hold().isZero()) {
        warnings.add(Kind.STORE, null, term.restored().warning(now));
      }
      Problem wipe = term.restored().warningOfWipe(now);
      if (wipe != null) {
        warnings.add(Kind.STORE, null, wipe);
      }
    }
    Transfer transfer = config.transfer();
    if (transfer != null) {
      warnings.add(Kind.STORE, null, transfer.problem());
    }
    warnings.addAll(Kind.CONFIGURATION, effective.warnings());
    warnings.addAll(Kind.NO_CODE, idle.warnings(config));
    warnings.addAll(
        Kind.FENCING_DEVICE, new DeviceWarnings(documents, cib.nodes().values()).of(config));
    LeaseWarnings.addTo(warnings, documents, ages, now);
    PeerWarnings.addTo(warnings, documents, ages);
    LeftoverWarnings.addTo(warnings, documents, cib);
    RestartWarnings.addTo(warnings, config, directives, now);
    ReturnWarnings.addTo(warnings, config, directives, cib, now);
    new NodeNotices(documents, config, cib.resources().keySet()).addTo(warnings);
    StopWarnings.addTo(warnings, documents, config, cib.nodes().values());
    NumberWarnings.addTo(warnings, config, effective, cib.nodes().values());
    SchemaWarnings.addTo(warnings, documents);
    UnsupportedCalls.addTo(warnings, cib.nodes().values());
    cib.nodes().values().forEach(node -> AgentMessages.addTo(warnings, node));
    if (cib.options().placement().countsCapacity()) {
      addLackingCapacity(warnings, causes);
    }
    addHeldBack(warnings);
    addJobs(warnings);
    warnings.addAll(Kind.RESOURCE, causes.waits.values().stream().distinct().toList());
    warnings.addAll(Kind.RESOURCE, RetryWarning.of(cib, causes.moves, causes.decision));
    for (DocumentKey key : documents.keys(DocumentKey.Kind.HOST)) {
      HostDocument host = documents.get(key, HostDocument.class);
      // The JVM of a node that was removed waits on purpose.
      if (host != null
          && !cib.nodes().containsKey(key.node())
          && !config.participation(key.node()).hasStopped(host.process())) {
        warnings.add(
            Kind.MEMBERSHIP,
            key.node(),
            Problem.brief(
                "%s is not in the cluster, but its JVM runs (%s pid %s): it %s"
                    .formatted(key.node(), host.host(), host.pid(), host.waitsFor()),
                config.admits(key.node())
                        && !config.participation(key.node()).isWanted(host.process())
                    ? "end that JVM or, if it should take part, run pk cluster start " + key.node()
                    : "see the log of %s, or end that JVM".formatted(key.node())));
      }
    }
    FencingWarnings.addTo(warnings, documents);
    for (NodeState node : cib.nodes().values()) {
      if (node.membership() == Membership.OFFLINE
          && config.nodes() == null
          && !documents.has(DocumentKey.host(node.name()))) {
        addKeptListed(warnings, node.name(), node.standby());
      }
      if (node.membership() == Membership.UNCLEAN
          && ages.waiting(node.name()) == null
          && !config.options().fencing().isLeaseEnough()) {
        warnings.add(
            Kind.FENCING,
            node.name(),
            Problem.of(
                    node.name() + " is unclean, and fencing is set to companion",
                    "wait until its companion or a fencing device confirms it dead or, if you are sure that it is, run pk fence confirm "
                        + node.name())
                .holdingBack(cib.resources().keySet()));
      }
      node.resources()
          .forEach((id, state) -> {
            if (isBlocked(state)) {
              warnings.add(Kind.BLOCKED, node.name(), blocked(id, state, node.name()));
            } else if (state.outdated() && node.membership() == Membership.ONLINE) {
              warnings.add(Kind.RESOURCE, node.name(), waitsForRestart(id, node));
            }
          });
    }
  }

  /** The cluster does not forget a node that a setting names, even if another has replaced it. */
  private void addKeptListed(Warnings warnings, String node, boolean standby) {
    Stream.concat(
            standby ? Stream.of("its standby") : Stream.empty(),
            directives.locations().stream()
                .filter(one -> one.holds(now) && node.equals(one.location().node()))
                .map(one ->
                    (one.location().score() < 0 ? "a ban" : "a move") + " of " + one.resource()))
        .findFirst()
        .ifPresent(setting ->
            warnings.add(
                Kind.MEMBERSHIP,
                node,
                "%s is offline, and the cluster does not forget it while %s lasts"
                    .formatted(node, setting),
                "start its JVM or, if it is gone for good, run pk cluster node delete " + node));
  }

  private Problem blocked(String name, ResourceState state, String node) {
    return state.haltsItsNode()
        ? Problem.of(
            "%s could not be stopped on %s, which halts its JVM".formatted(name, node),
            "the cluster goes on by itself when the death is confirmed")
        : Problem.brief(
            "%s is blocked on %s, and is left alone until it is cleaned up".formatted(name, node),
            ReportedResources.unblocking(
                    node, state, ReportedResources.cleanup(name, definition(name)))
                .words());
  }

  private Problem waitsForRestart(String name, NodeState node) {
    List<String> blocking =
        cib.nodes().values().stream()
            .filter(one -> FailedProbes.find(one.resources(), InstanceName.resource(name)) != null)
            .map(NodeState::name)
            .toList();
    return Problem.brief(
        "%s runs on %s with its old parameters, and is not monitored until its restart%s"
            .formatted(
                name,
                node.name(),
                blocking.isEmpty()
                    ? ""
                    : ", which is blocked by its failed probe on " + String.join(", ", blocking)),
        "if that lasts, see pk resource explain " + InstanceName.resource(name));
  }

  private static boolean isBlocked(ResourceState state) {
    Failure failure = state.failure();
    return state.phase() == Phase.BLOCKED
        || (state.phase() == Phase.FAILED && failure != null && failure.onFail() == OnFail.BLOCK);
  }

  /** Nobody wants a resource to stay down that is stopped for a restart. */
  private Cib afterRestarts() {
    DirectivesDocument after = RestartRequests.withoutAny(directives);
    return after.equals(directives)
        ? cib
        : cib.withResources(EffectiveResources.of(config, after, now).definitions());
  }
}
