package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.MonitorDefinition;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.Services.Conditions;
import io.pacekeeper.core.controller.state.NodeContext;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ReportDocument.Probe;
import io.pacekeeper.core.document.ReportDocument.Probes;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The resources of this node that external agents run. They outlive the JVM, so the node probes
 * each before the cluster may start it anywhere, and takes over what it finds. If parameters
 * change, it has the resource reloaded or restarted.
 */
public final class ExternalResources {
  /** The token of what was found running. Every ordered token is larger. */
  private static final long FOUND = 1;

  private final ServiceTable table;
  private final FailureCounter failures;
  private ExternalDuties duties = ExternalDuties.NONE;
  private SortedMap<String, Probe> results = new TreeMap<>();
  private boolean probing;

  ExternalResources(ServiceTable table, FailureCounter failures) {
    this.table = table;
    this.failures = failures;
  }

  /** Takes in which resources this node looks after. */
  public void follow(NodeContext self) {
    duties = duties.updated(self);
    table.stopRanks = duties.stopRanks();
    if (!duties.resources().isEmpty()) {
      table.members = self.documents.all(DocumentKey.Kind.MEMBER).size();
    }
    summarize();
  }

  /** Returns what the report says. */
  public Probes probes() {
    return results.isEmpty() && !duties.everything()
        ? Probes.NONE
        : new Probes(duties.host(), duties.everything(), results);
  }

  boolean isProbing() {
    return probing;
  }

  void advance(Moment now, Conditions given) {
    for (ResourceDefinition definition : duties.resources().values()) {
      for (Service service : instances(definition)) {
        if (service.run == null) {
          update(service, definition, now, given);
        }
      }
    }
    probing = summarize() && given.mayBegin();
  }

  private void update(
      Service service, ResourceDefinition definition, Moment now, Conditions given) {
    ResourceDefinition before = service.external;
    if (before == null && service.isPossiblyActive()) {
      return; // Java code with the same id has to stop first.
    }
    service.external = definition;
    if (before != null
        && service.phase == Phase.STARTED
        && !before.monitors().equals(definition.monitors())) {
      table.scheduleMonitors(service, definition, now);
    }
    if (Objects.equals(service.probed, definition.agent())
        || !given.mayBegin()
        || !table.hasRoomFor(Operation.MONITOR)) {
      return;
    }
    if (service.phase == Phase.STOPPED) {
      probe(service, definition, now, given);
    } else if (service.phase == Phase.STARTED
        && !service.isToEnd()
        && definition.managed()
        && !given.leftAlone().apply(definition)) {
      table.run(
          service,
          new Callback.Reload(),
          definition.start().timeout(),
          OperationStarter.right(service, given, service.promoted),
          "its parameters have changed",
          now);
    }
  }

  private void probe(Service service, ResourceDefinition definition, Moment now, Conditions given) {
    if (service.probed != null) {
      // As in Pacemaker, failures with other parameters do not count.
      service.failcount = 0;
      service.failure = null;
    }
    service.token = Math.max(service.token, FOUND);
    Duration timeout =
        definition.monitors().stream()
            .map(MonitorDefinition::timeout)
            .reduce(OperationDefinition.DEFAULT_TIMEOUT, BinaryOperator.maxBy(Duration::compareTo));
    table.run(
        service,
        new Callback.Probe(),
        timeout,
        OperationStarter.right(service, given, false),
        "it was found running",
        now);
    table.count(service, false);
  }

  /** A probe has returned. If it could not tell, the resource counts as active and failed. */
  void probed(
      Service service, Found found, @Nullable String failure, Moment now, Conditions given) {
    ResourceDefinition definition = Objects.requireNonNull(service.external, "definition");
    table.changed();
    service.probed = definition.agent();
    service.installed = found != Found.MISSING;
    if (found.isPossiblyActive()) {
      service.phase = failure == null && found != Found.UNKNOWN ? Phase.STARTED : Phase.FAILED;
      service.promoted = definition.isPromotable() && found != Found.STARTED;
      service.promotionToken = service.promoted ? service.token : 0;
      service.lockedSince = null;
    }
    if (failure != null) {
      failures.failed(
          service, Operation.MONITOR, OnFail.RESTART, failure + " (in its probe)", now, given);
    } else if (service.phase == Phase.STARTED) {
      service.since = now.wall();
      table.scheduleMonitors(service, definition, now);
      table.out.publish(
          new ClusterEvent.Warned(
              table.node, service.id + " was found running on this host, and is taken over"));
    }
  }

  /** A reload has returned. Unless it has succeeded, the cluster restarts the resource. */
  void reloaded(
      Service service, Found found, @Nullable String failure, Moment now, Conditions given) {
    if (failure == null && found == Found.STARTED) {
      service.probed = Objects.requireNonNull(service.external, "definition").agent();
      return;
    }
    service.phase = Phase.FAILED;
    if (failure == null) {
      failures.endedByItself(service, now);
    } else {
      failures.failed(
          service, Operation.MONITOR, OnFail.RESTART, failure + " (in its reload)", now, given);
    }
  }

  /** Updates the results, and returns whether probes are open. */
  private boolean summarize() {
    SortedMap<String, Probe> next = new TreeMap<>();
    duties.resources().forEach((id, definition) -> next.put(id, result(definition)));
    boolean open = next.containsValue(Probe.PENDING);
    if (open) {
      // All results come together, so that the placement does not depend on which probe is fastest.
      next.replaceAll((id, result) -> results.get(id) == Probe.PENDING ? Probe.PENDING : result);
    }
    next.putAll(duties.others());
    if (!duties.resources().keySet().containsAll(results.keySet())) {
      keepUntilStopped(next);
    }
    if (!next.equals(results)) {
      results = next;
      table.changed();
    }
    return open;
  }

  /**
   * A resource that is not wanted any more still outlives the JVM, so the report has to name it.
   */
  private void keepUntilStopped(SortedMap<String, Probe> next) {
    for (Service service : table.services.values()) {
      if (service.external == null || duties.resources().containsKey(service.resource)) {
        continue;
      }
      if (service.isPossiblyActive()) {
        next.putIfAbsent(service.resource, Probe.MISSING);
      } else {
        service.external = null;
        service.probed = null;
        service.failcount = 0;
        service.failure = null;
      }
    }
  }

  private Probe result(ResourceDefinition definition) {
    List<Service> instances = instances(definition);
    if (instances.stream()
        .anyMatch(
            one -> one.phase == Phase.STOPPED && !Objects.equals(one.probed, definition.agent()))) {
      return Probe.PENDING;
    }
    return instances.stream().allMatch(one -> one.installed) ? Probe.INSTALLED : Probe.MISSING;
  }

  private List<Service> instances(ResourceDefinition definition) {
    ClonePolicy clone = definition.cloning();
    return clone == null || !clone.globallyUnique()
        ? List.of(table.service(definition.id()))
        : IntStream.range(0, clone.max())
            .mapToObj(number -> table.service(InstanceName.of(definition.id(), number)))
            .toList();
  }
}
