package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.GroupMembership;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.AgentCall;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.LocalResources.Conditions;
import io.pacekeeper.core.controller.resources.ResourceMonitors.Check;
import io.pacekeeper.core.controller.state.Lane;
import io.pacekeeper.core.controller.state.OrderTime;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.OrderedAction.After;
import io.pacekeeper.core.document.OrdersDocument.CloneView;
import io.pacekeeper.core.document.ResourceKind;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The resources of this node and their running operations, shared by the classes of this package.
 */
final class LocalResourceTable {
  final String node;
  final Outbox out;
  final SortedMap<String, LocalResource> services = new TreeMap<>();

  /** The resources with an open order or a running operation. */
  final SortedMap<String, LocalResource> busy = new TreeMap<>();

  /** The token of each action in the newest orders. */
  final Map<After, Long> ordered = new HashMap<>();

  /** In which order resources stop if no DC orders that; empty without external agents. */
  Map<String, Integer> stopRanks = Map.of();

  /** How many nodes take part; known only with external agents. */
  int members;

  /** What the newest orders say of clones with notifications. */
  Map<String, CloneView> clones = Map.of();

  /** The kind in force of each resource. */
  Map<String, ResourceKind> kinds = Map.of();

  /** The promotable resources with the default rules, and what their primaries need. */
  private Set<String> primaries = Set.of();

  /** What the code of this node declares, which may not be in force yet. */
  Map<String, ResourceDefinition> declared = Map.of();

  final MonitorQueue monitors = new MonitorQueue();
  final HungMonitors hungMonitors = new HungMonitors();
  final CheckpointTable checkpoints = new CheckpointTable();
  final AwaitedGraces awaitedGraces = new AwaitedGraces(this);
  final HeldGraces graces;
  final ActivationRecorder activations;
  final LocalJobs jobs = new LocalJobs(this);
  private final int parallel;
  private final Lane starts;
  private final Lane checks;
  private final Lane ends;
  private final Map<Long, LocalResource> running = new HashMap<>();
  private long lastOperation;

  private boolean overtime;
  private int possiblyActive;
  private boolean changed;

  LocalResourceTable(String node, int parallel, Outbox out) {
    this.node = node;
    this.parallel = parallel;
    this.starts = new Lane(parallel);
    this.checks = new Lane(parallel);
    this.ends = new Lane(parallel);
    this.out = out;
    this.graces = new HeldGraces(out);
    this.activations = new ActivationRecorder(node, services.values());
  }

  void clear() {
    // A wipe of the store leaves no other record of which instance has the newest data.
    List<LocalResource> scored =
        services.values().stream().filter(one -> one.promotion.replicaScore() != null).toList();
    services.clear();
    scored.forEach(former -> getOrCreate(former.id).promotion.inherit(former.promotion));
    busy.clear();
    ordered.clear();
    monitors.clear();
    changed = true;
  }

  /** Returns a resource, and adds it if it is new. */
  LocalResource getOrCreate(String id) {
    return services.computeIfAbsent(id, LocalResource::new);
  }

  /** Returns how many resources are or could be active. */
  int possiblyActive() {
    return possiblyActive;
  }

  /** Returns whether any instance of a resource is or could be active. */
  boolean isPossiblyActive(String resource) {
    return instancesOf(resource).anyMatch(LocalResource::isPossiblyActive);
  }

  Stream<LocalResource> instancesOf(String resource) {
    return services.subMap(resource, resource + Character.MAX_VALUE).values().stream()
        .filter(one -> one.resource.equals(resource));
  }

  /** Updates the number of possibly active resources. */
  void updateActiveCount(LocalResource service, boolean wasActive) {
    possiblyActive += (service.isPossiblyActive() ? 1 : 0) - (wasActive ? 1 : 0);
  }

  /** The report has to be written again. */
  void markChanged() {
    changed = true;
  }

  /** Returns whether the report has changed since the last call. */
  boolean takeChanged() {
    boolean result = changed;
    changed = false;
    return result;
  }

  /** Returns the ids of the operations that have not returned, in ascending order. */
  SortedSet<Long> runningOperations() {
    return new TreeSet<>(running.keySet());
  }

  /** Returns whether a stop or demotion is running that may still succeed. */
  boolean hasStopUnderWay() {
    return running.values().stream()
        .filter(service -> service.isStopping() || service.isDemoting())
        .anyMatch(service -> service.phase() != Phase.BLOCKED && !service.exits());
  }

  /** Lets more stops run in parallel while the lease is ending, so that they finish in time. */
  void resizeStopLane(Conditions given) {
    ends.resize(
        given.endingLease() == null ? parallel : Math.max(parallel, LeaseOptions.STOPS_AT_ONCE));
  }

  /** Returns whether a Java monitor holds up a stop or demotion while the lease is ending. */
  boolean hurriesMonitor(LocalResource service, Conditions given) {
    return given.endingLease() != null && service.isInJavaMonitor() && service.isToEnd();
  }

  /** Returns until when the node waits for an interrupted operation; MAX_VALUE if not yet known. */
  long waitsUntilNanos(LocalResource service, LocalResources.Conditions given) {
    Long since = service.blocksStopSinceNanos(given.mayAwaitStarts());
    if (since == null) {
      return Long.MAX_VALUE;
    }
    LeaseOptions ending = given.endingLease();
    Duration timeout =
        ending != null && hurriesMonitor(service, given)
            ? ending.monitorBudget()
            : given.definition(service).stop().timeout();
    return since + timeout.toNanos();
  }

  /** Returns whether the limit of parallel operations allows one more. */
  boolean hasRoomFor(Operation operation) {
    return !lane(operation).isFull();
  }

  Lane lane(Operation operation) {
    return switch (operation) {
      case START, PROMOTE -> starts;
      case MONITOR -> checks;
      case STOP, DEMOTE -> ends;
    };
  }

  /** Notes whether an operation has begun with more time than the definitions in force give it. */
  void checkOvertime(Map<String, ResourceDefinition> inForce) {
    boolean before = overtime;
    overtime = false;
    for (LocalResource service : running.values()) {
      LocalResource.Call call = service.call();
      overtime |=
          call != null
              && service.isChanging()
              && call.deadlineNanos() - call.begunNanos()
                  > OrderTime.of(inForce.get(service.resource)).toNanos();
    }
    changed |= overtime != before;
  }

  boolean hasOvertime() {
    return overtime;
  }

  /** Runs an operation. */
  void run(
      LocalResource service,
      Operation operation,
      @Nullable Check check,
      Duration timeout,
      Effect.Grant grant,
      String reason,
      Moment now) {
    run(
        service,
        new Effect.RunOperation(
            ++lastOperation,
            operation,
            service.id,
            grant,
            reason,
            null,
            external(service, check, timeout),
            timeout),
        check,
        now);
  }

  /** Calls a method in place of a start, a stop or a monitor. */
  void run(
      LocalResource service,
      Callback callback,
      Duration timeout,
      Effect.Grant grant,
      String reason,
      Moment now) {
    Operation operation =
        callback instanceof Callback.MigrateFrom
            ? Operation.START
            : callback instanceof Callback.LongStop ? Operation.STOP : Operation.MONITOR;
    busy.put(service.id, service);
    run(
        service,
        new Effect.RunOperation(
            ++lastOperation,
            operation,
            service.id,
            grant,
            reason,
            callback,
            external(service, null, timeout),
            timeout),
        null,
        now);
  }

  private void run(
      LocalResource service, Effect.RunOperation effect, @Nullable Check check, Moment now) {
    long id = effect.id();
    Operation operation = effect.operation();
    service.begin(
        new LocalResource.Call(
            id,
            operation,
            check,
            now.nanos(),
            now.nanos() + effect.timeout().toNanos(),
            effect.callback()),
        now);
    if (operation == Operation.STOP) {
      activations.ended(service, now.wall());
    }
    running.put(id, service);
    if (!(effect.callback() instanceof Callback.LongStop)) {
      lane(operation).enter(service.resource);
    }
    out.add(effect);
  }

  private @Nullable AgentCall external(
      LocalResource service, @Nullable Check check, Duration timeout) {
    ResourceDefinition definition = service.probes.definition();
    if (definition == null) {
      return null;
    }
    Duration interval = check == null ? Duration.ZERO : check.definition().interval();
    return new AgentCall(
        definition, timeout, interval, stopRank(service), members, clones.get(service.resource));
  }

  private int stopRank(LocalResource service) {
    return stopRanks.getOrDefault(service.resource, 0);
  }

  /**
   * Returns whether a stop that the node has decided itself waits for others: a volume is unmounted
   * after its database has stopped. Java services do not wait, because they must end with the
   * lease.
   */
  boolean waitsToStop(LocalResource service) {
    return service.probes.isExternal()
        && service.orders.stopReason() != null
        && busy.values().stream()
            .filter(other -> other.orders.stopReason() != null && other.isPossiblyActive())
            .filter(other -> other.phase() != Phase.BLOCKED && !other.exits())
            .anyMatch(other -> stopRank(other) < stopRank(service));
  }

  /** Returns the resource whose operation has returned, or null if the operation is not known. */
  @Nullable LocalResource returned(long id) {
    hungMonitors.returned(id);
    LocalResource service = running.remove(id);
    LocalResource.Call call = service == null ? null : service.call();
    if (service == null || call == null) {
      return null;
    }
    if (!(call.callback() instanceof Callback.LongStop)) {
      lane(call.operation()).leave(service.resource);
    }
    return service;
  }

  /** An operation will never return, because it has called {@code System.exit}. */
  void exits(long id) {
    LocalResource service = running.get(id);
    if (service != null) {
      service.neverReturns();
    }
  }

  /**
   * Returns the resources that could not be stopped, if no other resource may still stop. Returns
   * none if the JVM is being halted for one of them.
   */
  List<String> unstoppable(KeptResources kept) {
    List<String> blocked = new ArrayList<>();
    int staying = 0;
    if (possiblyActive > 0) {
      for (LocalResource service : services.values()) {
        if (service.isPossiblyActive() && kept.contains(service)) {
          staying++;
        } else if (service.phase() == Phase.BLOCKED) {
          blocked.add(service.id);
          if (service.failures.asksFor(OnFail.FENCE)) {
            return List.of();
          }
        }
        staying += service.exits() ? 1 : 0;
      }
    }
    return blocked.size() + staying == possiblyActive ? blocked : List.of();
  }

  /** Returns when the next timeout or monitor is due; MAX_VALUE for never. */
  long wakeAtNanos(LocalResources.Conditions given) {
    long wake = Long.MAX_VALUE;
    for (LocalResource service : running.values()) {
      LocalResource.Call call = service.call();
      if (call == null || service.phase() == Phase.BLOCKED || service.exits()) {
        continue;
      }
      if (!service.isOverdue() && !service.isProlonged()) {
        wake = WakeTimes.earlier(wake, call.deadlineNanos());
      }
      wake = WakeTimes.earlier(wake, waitsUntilNanos(service, given));
    }
    return monitors.isEmpty() || !hasRoomFor(Operation.MONITOR)
        ? wake
        : WakeTimes.earlier(wake, monitors.wakeAtNanos());
  }

  /** Drops the ordered promotion of an instance. A group is promoted as a whole or not at all. */
  void dropPromotionWithGroup(LocalResource service, Conditions given) {
    service.orders.dropPromotion();
    GroupMembership group = given.definition(service).group();
    if (group != null) {
      for (LocalResource other : busy.values()) {
        GroupMembership itsGroup = given.definition(other).group();
        if (itsGroup != null
            && itsGroup.name().equals(group.name())
            && InstanceName.instance(other.id) == InstanceName.instance(service.id)) {
          other.orders.dropPromotion();
        }
      }
    }
    markChanged();
  }

  void setPrimaries(Set<String> withTheirNeeds) {
    if (!primaries.equals(withTheirNeeds)) {
      primaries = withTheirNeeds;
      if (services.values().stream().anyMatch(LocalResource::hasPast)) {
        markChanged();
      }
    }
  }

  /** Ends the uptime of each replica that is down. */
  void endUptimes(Predicate<LocalResource> isDown) {
    for (String id : primaries) {
      LocalResource service = services.get(id);
      if (service != null && isDown.test(service) && service.uptime.end()) {
        markChanged();
      }
    }
  }

  /** Returns whether a ban of the instance can move a primary that has the default rules. */
  boolean carriesPrimary(LocalResource service) {
    return primaries.contains(service.id);
  }
}
