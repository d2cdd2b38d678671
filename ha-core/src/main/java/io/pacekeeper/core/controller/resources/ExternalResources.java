package io.pacekeeper.core.controller.resources;

import com.google.common.collect.Iterables;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.controller.AgentResult;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.AgentResult.Recovery;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.LocalResources.Conditions;
import io.pacekeeper.core.controller.resources.ProbeState.FailedProbe;
import io.pacekeeper.core.controller.resources.ProbeState.Stop;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ReportDocument.Probe;
import io.pacekeeper.core.document.ReportDocument.Probes;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.node.ExternalStates;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Manages this node's resources that external agents run. Such a resource outlives the JVM, so it
 * may already be running when the node joins. The node therefore probes each one (asks its agent
 * whether it runs here) before the cluster may start it anywhere, and takes it over if it runs. If
 * a resource's parameters change, the node has it reloaded or restarted.
 *
 * <p>If a probe fails, the report keeps saying that the resource is not probed. The resource is
 * then blocked, but the node is not halted or fenced. The node repeats the probe every 10 s until
 * it gets an answer, and at once after an update or a cleanup of the resource.
 *
 * <p>A probe that fails with a generic error may only have found a stale pid file, which would
 * block the resource forever. So in that case the node also tries to stop the resource, once. It
 * does not try that if the agent rejects its parameters or lacks a permission, because such an
 * agent could report a successful stop while the resource still runs.
 */
public final class ExternalResources {
  private static final Duration PROBE_AGAIN = Duration.ofSeconds(10);
  private static final String IN_PROBE = " (in its probe)";

  private final LocalResourceTable table;
  private final FailureCounter failures;
  private ExternalDuties duties = ExternalDuties.NONE;
  private SortedMap<String, Probe> results = new TreeMap<>();
  private SortedSet<String> leftRunning = new TreeSet<>();
  private NavigableSet<String> unprobed = new TreeSet<>();

  /** The resources that the node no longer runs, and still probes because they may be active. */
  private final SortedMap<String, ResourceDefinition> formerDuties = new TreeMap<>();

  private boolean probing;
  private long wakeAtNanos = Long.MAX_VALUE;

  ExternalResources(LocalResourceTable table, FailureCounter failures) {
    this.table = table;
    this.failures = failures;
  }

  /** Takes in which resources this node looks after. */
  public void follow(NodeIdentity self, ClusterDocuments documents, NodeProfile profile) {
    ExternalDuties before = duties;
    duties = duties.updated(self, documents, profile);
    keepProbing(before);
    wakeAtNanos = Long.MAX_VALUE;
    table.stopRanks = duties.stopRanks();
    if (!duties.resources().isEmpty()) {
      table.members = documents.all(DocumentKey.Kind.MEMBER).size();
    }
    summarize();
  }

  /** A resource that may be active here must not start elsewhere because this node's duty ends. */
  private void keepProbing(ExternalDuties before) {
    if (!before.resources().equals(duties.resources())) {
      before
          .resources()
          .forEach((id, definition) -> {
            if (results.get(id) == Probe.PENDING) {
              formerDuties.put(id, definition);
            }
          });
    }
    if (formerDuties.isEmpty() && leftRunning.isEmpty()) {
      return;
    }
    formerDuties.replaceAll((id, definition) -> duties.newest(definition));
    formerDuties.keySet().removeIf(id -> !duties.isLeftToOthers(id));
    // An administrator vouches for an excluded resource, but not for what a JVM has run here.
    formerDuties.keySet().removeAll(duties.excluded());
    leftRunning.stream()
        .map(InstanceName::resource)
        .filter(duties.excluded()::contains)
        .forEach(id -> formerDuties.put(id, duties.definition(id)));
  }

  /** Returns the resources that this node probes. */
  private Iterable<ResourceDefinition> watched() {
    return Iterables.concat(duties.resources().values(), formerDuties.values());
  }

  /** Returns whether this node has yet to probe a resource, and will do so. */
  public boolean willProbe(String id) {
    return results.get(id) == Probe.PENDING
        && (isWatched(id) || duties.others().get(id) == Probe.PENDING);
  }

  private boolean isWatched(String id) {
    return duties.resources().containsKey(id) || formerDuties.containsKey(id);
  }

  /**
   * Takes over the instances that the former report leaves open, before the node joins.
   *
   * @param running those that its JVM may have left running
   * @param unknown those that it had not probed
   */
  public void inherit(SortedSet<String> running, SortedSet<String> unknown) {
    leftRunning = new TreeSet<>(running);
    unprobed = new TreeSet<>(unknown);
  }

  /** This node gives up instances that are active. */
  void leaveRunning(List<String> names) {
    leftRunning.addAll(names);
    summarize();
  }

  /** Returns whether the host may run something that an earlier incarnation has not stopped. */
  boolean hasLeftRunning() {
    return !leftRunning.isEmpty();
  }

  boolean mayBeActive(ResourceDefinition definition) {
    return results.get(definition.id()) == Probe.PENDING || table.isPossiblyActive(definition.id());
  }

  ExternalDuties duties() {
    return duties;
  }

  /** Returns the results of the probes, for this node's report. */
  public Probes probes() {
    return results.isEmpty() && !duties.everything()
        ? Probes.NONE
        : new Probes(
            duties.host(), duties.everything(), results, duties.machine(), leftRunning, unprobed);
  }

  boolean isProbing() {
    return probing;
  }

  /** Returns when a failed probe is repeated; MAX_VALUE for never. */
  long wakeAtNanos() {
    return wakeAtNanos;
  }

  void advance(Moment now, Conditions given) {
    for (ResourceDefinition definition : watched()) {
      for (LocalResource service : instances(definition)) {
        if (service.call() == null) {
          update(service, definition, now, given);
        }
      }
    }
    probing = summarize() && given.mayBegin();
  }

  private void update(
      LocalResource service, ResourceDefinition definition, Moment now, Conditions given) {
    if (!service.probes.isExternal() && service.isPossiblyActive()) {
      return; // Java code with the same id has to stop first.
    }
    service.probes.watch(definition);
    if (service.phase() != Phase.STOPPED) {
      proven(service); // An order from before a probe may have started it.
    }
    if (!given.mayBegin() || !table.hasRoomFor(Operation.MONITOR)) {
      return;
    }
    if (service.probes.isProbedAs(definition)) {
      probeAgain(service, definition, now, given);
    } else if (service.phase() == Phase.STOPPED) {
      if (service.probes.beginFirstProbe()) {
        // As in Pacemaker, failures with other parameters do not count.
        forgetFailures(service);
      }
      probe(service, definition, now, given);
    } else if (service.phase() == Phase.STARTED
        && !service.isToEnd()
        && isManaged(definition, given)) {
      table.run(
          service,
          new Callback.Reload(),
          definition.start().timeout(),
          OperationStarter.grant(service, given, service.isPromoted()),
          "its parameters have changed",
          now);
    }
  }

  private static boolean isManaged(ResourceDefinition definition, Conditions given) {
    return definition.managed() && !given.leftAlone().apply(definition);
  }

  private void probeAgain(
      LocalResource service, ResourceDefinition definition, Moment now, Conditions given) {
    FailedProbe failed = service.probes.failed();
    if (failed == null) {
      return;
    }
    if (failed.stop() == Stop.DUE
        && duties.resources().containsKey(definition.id())
        && isManaged(definition, given)
        && !isNeeded(definition, given)) {
      service.probes.beginStop();
      Duration timeout = ExternalStates.stopTime(Set.of(definition.id()), id -> definition);
      run(service, new Callback.Probe(true), timeout, now, given);
    } else if (now.nanos() - failed.againAtNanos() >= 0) {
      probe(service, definition, now, given);
    } else {
      wakeAtNanos = WakeTimes.earlier(wakeAtNanos, failed.againAtNanos());
    }
  }

  /** Returns whether something that may be active on this node has to stop before the resource. */
  private boolean isNeeded(ResourceDefinition definition, Conditions given) {
    Map<String, ResourceDefinition> active = new HashMap<>();
    for (LocalResource other : table.services.values()) {
      if (other.isPossiblyActive()) {
        active.put(other.resource, given.definition(other));
      }
    }
    for (ResourceDefinition other : watched()) {
      if (instances(other).stream()
          .anyMatch(one -> one.probes.failed() != null || isDue(one, other))) {
        active.put(other.id(), other);
      }
    }
    EffectiveResources effective = Objects.requireNonNull(duties.effective());
    ConstraintGraph graph = effective.graph();
    // What a release has removed may still run, with the constraints that it had.
    return graph.stoppedAfter(active.keySet()).contains(definition.id())
        || (!effective.definitions().keySet().containsAll(active.keySet())
            && graph.over(active).stoppedAfter(active.keySet()).contains(definition.id()));
  }

  private void probe(
      LocalResource service, ResourceDefinition definition, Moment now, Conditions given) {
    Duration timeout =
        definition.monitors().stream()
            .map(MonitorDefinition::timeout)
            .reduce(OperationDefinition.DEFAULT_TIMEOUT, BinaryOperator.maxBy(Duration::compareTo));
    run(service, new Callback.Probe(), timeout, now, given);
  }

  private void run(
      LocalResource service, Callback.Probe probe, Duration timeout, Moment now, Conditions given) {
    service.prepareProbe();
    Effect.Grant grant = OperationStarter.grant(service, given, false);
    table.run(service, probe, timeout, grant, "it was found running", now);
    table.updateActiveCount(service, false);
  }

  /** A probe has returned. */
  void probed(
      LocalResource service,
      Callback.Probe probe,
      AgentResult result,
      @Nullable FailureReason failure,
      Moment now,
      Conditions given) {
    ResourceDefinition definition =
        Objects.requireNonNull(service.probes.definition(), "definition");
    Found found = result.found();
    service.probes.parametersApplied();
    if (found == Found.MISSING && leftRunning.contains(service.id)) {
      FailureReason reason =
          FailureReason.of("not installed, but an earlier JVM may have left it running");
      couldNotTell(service, probe, reason, false, now, given);
    } else if (found == Found.UNKNOWN) {
      // An agent that rejects its parameters or lacks a right cannot be trusted with a stop.
      boolean broken = failure != null && result.recovery() == Recovery.HERE;
      couldNotTell(
          service,
          probe,
          failure == null ? FailureReason.of("interrupted") : failure,
          broken,
          now,
          given);
    } else {
      Failure stopped = probe.stops() ? service.failures.last() : null;
      if (found.isPossiblyActive() || probe.stops()) {
        table.activations.foundLate(service, now.wall());
      }
      proven(service);
      if (stopped != null) {
        service.failures.recovered(stopped);
      }
      found(service, definition, found, failure, now, given);
    }
  }

  private void couldNotTell(
      LocalResource service,
      Callback.Probe probe,
      FailureReason reason,
      boolean broken,
      Moment now,
      Conditions given) {
    Failure last = service.probes.failed() == null ? null : service.failures.last();
    service.probes.couldNotTell(now.nanos() + PROBE_AGAIN.toNanos(), probe.stops(), broken);
    if (last == null || !(probe.stops() || last.reason().equals(reason.text() + IN_PROBE))) {
      forgetFailures(service);
      failures.failed(service, Operation.MONITOR, OnFail.BLOCK, reason.plus(IN_PROBE), now, given);
      service.probes.reportedAs(service.failures.last());
    }
  }

  /** The node knows the state of an instance now. */
  private void proven(LocalResource service) {
    leftRunning.remove(service.id);
    unprobed.remove(service.id);
    Failure ofProbe = service.probes.proven();
    if (ofProbe != null && ofProbe.equals(service.failures.last())) {
      forgetFailures(service);
    }
  }

  private void forgetFailures(LocalResource service) {
    service.failures.forget();
    table.markChanged();
  }

  private void found(
      LocalResource service,
      ResourceDefinition definition,
      Found found,
      @Nullable FailureReason failure,
      Moment now,
      Conditions given) {
    table.markChanged();
    service.probes.told(found != Found.MISSING);
    if (found.isPossiblyActive()) {
      boolean works = failure == null && found != Found.FAILED;
      boolean promoted = found.isPromoted() || found == Found.FAILED;
      service.becomeFound(works, definition.isPromotable() && promoted, now.wall());
    }
    if (found == Found.OUTDATED || found == Found.OUTDATED_PROMOTED) {
      service.probes.requestProbe(); // It is active, so that is a reload, once it is managed.
    }
    if (failure != null) {
      failures.failed(
          service, Operation.MONITOR, OnFail.RESTART, failure.plus(IN_PROBE), now, given);
    } else if (service.phase() == Phase.STARTED) {
      table.activations.started(service, now.wall());
      table.monitors.restart(service, now, given);
      table.out.publish(
          new ClusterEvent.Warned(
              table.node,
              service.id + " was found running on this host, and is taken over",
              Warning.Kind.RESOURCE));
    }
  }

  /** A reload has returned. Unless it has succeeded, the cluster restarts the resource. */
  void reloaded(
      LocalResource service,
      Found found,
      @Nullable FailureReason failure,
      Moment now,
      Conditions given) {
    if (failure == null && found == Found.STARTED) {
      service.probes.parametersApplied();
    } else if (failure == null) {
      service.becomeOutdated();
      failures.endedByItself(service, now);
    } else {
      service.becomeFailed();
      failures.failed(
          service, Operation.MONITOR, OnFail.RESTART, failure.plus(" (in its reload)"), now, given);
    }
  }

  /** Updates the results, and returns whether probes are open. */
  private boolean summarize() {
    NavigableMap<String, Probe> next = new TreeMap<>();
    boolean open = false;
    for (ResourceDefinition definition : watched()) {
      List<LocalResource> instances = instances(definition);
      List<LocalResource> due = instances.stream().filter(one -> isDue(one, definition)).toList();
      due.stream().map(one -> one.id).filter(InstanceName::isNumbered).forEach(unprobed::add);
      open |= !due.isEmpty();
      next.put(definition.id(), due.isEmpty() ? result(instances) : Probe.PENDING);
    }
    if (open) {
      // All results come together, so that the placement does not depend on which probe is fastest.
      next.replaceAll((id, result) -> results.get(id) == Probe.PENDING ? Probe.PENDING : result);
    }
    next.entrySet()
        .removeIf(one -> one.getValue() != Probe.PENDING && formerDuties.containsKey(one.getKey()));
    formerDuties.keySet().retainAll(next.keySet());
    duties.others().forEach(next::putIfAbsent);
    if (!duties.resources().keySet().containsAll(results.keySet())) {
      keepUntilStopped(next);
    }
    // What an earlier JVM has left stays open even if this one no longer looks after it.
    leftRunning.stream()
        .map(InstanceName::resource)
        .filter(id -> !isWatched(id))
        .forEach(id -> next.put(id, Probe.PENDING));
    unprobed.removeIf(name -> !next.containsKey(InstanceName.resource(name)));
    if (!next.equals(results)) {
      results = next;
      table.markChanged();
    }
    return open;
  }

  /**
   * A resource that is not wanted any more still outlives the JVM, so the report has to name it.
   */
  private void keepUntilStopped(SortedMap<String, Probe> next) {
    for (LocalResource service : table.services.values()) {
      if (!service.probes.isExternal() || isWatched(service.resource)) {
        continue;
      }
      if (service.isPossiblyActive()) {
        next.putIfAbsent(service.resource, Probe.MISSING);
      } else {
        service.probes.unwatch();
        forgetFailures(service);
      }
    }
  }

  private static boolean isDue(LocalResource service, ResourceDefinition definition) {
    return service.phase() == Phase.STOPPED && !service.probes.isProbedAs(definition);
  }

  private static Probe result(List<LocalResource> instances) {
    if (instances.stream().anyMatch(one -> one.probes.failed() != null)) {
      return Probe.PENDING;
    }
    return instances.stream().allMatch(one -> one.probes.isInstalled())
        ? Probe.INSTALLED
        : Probe.MISSING;
  }

  /** Returns the instances that a resource has now, and those from before that are still open. */
  private List<LocalResource> instances(ResourceDefinition definition) {
    Stream<String> names = ExternalStates.instances(definition).stream();
    if (!leftRunning.isEmpty() || !unprobed.isEmpty()) {
      Stream<String> open =
          Stream.concat(leftRunning.stream(), unprobed.stream())
              .filter(name -> InstanceName.resource(name).equals(definition.id()));
      names = Stream.concat(names, open).distinct();
    }
    return names.map(table::getOrCreate).toList();
  }
}
