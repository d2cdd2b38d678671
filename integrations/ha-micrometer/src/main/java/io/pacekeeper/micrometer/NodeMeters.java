package io.pacekeeper.micrometer;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterEvent.MoveCause;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.NodeObserver.Outcome;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The meters of one node in one registry. */
final class NodeMeters implements AutoCloseable {
  private final HaNode node;
  private final MeterRegistry registry;
  private final RecentStatus status;
  private final Tags tags;
  private final boolean ownTimers;
  private final ObservedTimers observed;
  private final List<Meter> own = new ArrayList<>();
  private final Map<String, ResourceMeters> resources = new ConcurrentHashMap<>();
  private final Timer decisions;
  private final Counter reconnects;
  private final Counter fenced;
  private final Counter notFenced;
  private final Map<MoveCause, Counter> moves = new EnumMap<>(MoveCause.class);
  private boolean closed;

  NodeMeters(HaNode node, MeterRegistry registry, boolean ownTimers) {
    this.ownTimers = ownTimers;
    this.node = node;
    this.registry = registry;
    this.status = new RecentStatus(node, System::nanoTime);
    LocalStatus now = status.get();
    this.tags = Tags.of(MeterNames.CLUSTER_TAG, now.cluster(), MeterNames.NODE_TAG, now.node());
    this.observed = ObservedTimers.in(registry, tags);
    for (LocalStatus.State state : LocalStatus.State.values()) {
      gauge(
          MeterNames.STATE,
          "1 for the state that the node is in, 0 for all others",
          tags.and(MeterNames.STATE_TAG, MeterNames.value(state)),
          known -> known.state() == state ? 1 : 0);
    }
    gauge(MeterNames.DC, "Whether the node is the DC", tags, known -> known.isDc() ? 1 : 0);
    gauge(
        MeterNames.DC_KNOWN,
        "Whether the node knows that its cluster has a DC",
        tags,
        known -> knowsDc(known) ? 1 : 0);
    for (Health health : Health.values()) {
      keep(
          Gauge.builder(MeterNames.HEALTH, () -> isHealth(health))
              .description(
                  "1 for the health of the cluster, 0 for the others; NaN if it is not known")
              .tags(tags.and(MeterNames.HEALTH_TAG, MeterNames.value(health)))
              .register(registry));
    }
    gauge(
        MeterNames.QUORUM,
        "Whether the node is connected to a store that has a quorum",
        tags,
        known -> hasStore(known) && !known.lease().isZero() ? 1 : 0);
    gauge(
        MeterNames.MEMBERS,
        "The members of the cluster that the node knows",
        tags,
        known -> known.members().size());
    time(
        MeterNames.LEASE_REMAINING,
        "The time until the node's lease expires if it is not renewed",
        LocalStatus::lease);
    time(MeterNames.LEASE_LENGTH, "The length of the node's lease", LocalStatus::leaseLength);
    time(
        MeterNames.PROMISES_REMAINING,
        "While the node runs on promises, the time until it stops its resources at the latest; otherwise 0",
        known ->
            Optional.ofNullable(known.peers())
                .map(LocalStatus.Peers::remaining)
                .orElse(Duration.ZERO));
    gauge(
        MeterNames.WITNESSES,
        "The peers that keep the node's lease; 0 if an outage would stop it, NaN without a peer port",
        tags,
        known -> countPeers(known, LocalStatus.Peers::witnesses));
    gauge(
        MeterNames.UNREACHED,
        "The peers that the node asks in vain; NaN without a peer port",
        tags,
        known -> countPeers(known, LocalStatus.Peers::unreached));
    decisions =
        keep(
            Timer.builder(MeterNames.DECISION)
                .description("The decisions of the node as the DC")
                .tags(tags)
                .register(registry));
    reconnects = counter(MeterNames.RECONNECTS, "Lost connections that were restored", tags);
    String fencing = "Nodes that were fenced, and attempts of devices that failed";
    fenced = counter(MeterNames.FENCING, fencing, outcome(Outcome.SUCCESS));
    notFenced = counter(MeterNames.FENCING, fencing, outcome(Outcome.FAILURE));
    for (MoveCause cause : MoveCause.values()) {
      Tags caused = tags.and(MeterNames.CAUSE_TAG, MeterNames.value(cause));
      moves.put(
          cause, counter(MeterNames.MOVES, "Resources that the node as the DC has moved", caused));
    }
  }

  private static double countPeers(
      LocalStatus known, Function<LocalStatus.Peers, Set<String>> which) {
    LocalStatus.Peers peers = known.peers();
    return peers == null ? Double.NaN : which.apply(peers).size();
  }

  /** A frozen server keeps its connections. */
  private static boolean hasStore(LocalStatus known) {
    return known.connected() && !known.runsOnPromises();
  }

  /** What a node that is cut off knew last does not count. */
  private static boolean knowsDc(LocalStatus known) {
    if (known.node().equals(known.dc())) {
      return known.isDc();
    }
    return known.dc() != null && hasStore(known) && known.state() != LocalStatus.State.LOST;
  }

  private double isHealth(Health health) {
    Health current = status.health();
    return current == null ? Double.NaN : current == health ? 1 : 0;
  }

  private Tags outcome(Outcome outcome) {
    return tags.and(MeterNames.OUTCOME_TAG, MeterNames.value(outcome));
  }

  private void gauge(
      String name, String description, Tags with, ToDoubleFunction<LocalStatus> value) {
    keep(
        Gauge.builder(name, () -> value.applyAsDouble(status.get()))
            .description(description)
            .tags(with)
            .register(registry));
  }

  private void time(String name, String description, Function<LocalStatus, Duration> value) {
    keep(
        TimeGauge.builder(name, () -> value.apply(status.get()).toNanos() / 1e9, TimeUnit.SECONDS)
            .description(description)
            .tags(tags)
            .register(registry));
  }

  private Counter counter(String name, String description, Tags with) {
    return keep(Counter.builder(name).description(description).tags(with).register(registry));
  }

  private <M extends Meter> M keep(M meter) {
    own.add(meter);
    return meter;
  }

  /** Adds the meters of new resources, and removes those of resources that are gone. */
  synchronized void update() {
    if (closed) {
      return;
    }
    Map<String, LocalStatus.ResourceState> now = node.localStatus().resources();
    resources.keySet().stream().filter(id -> !now.containsKey(id)).forEach(this::remove);
    now.forEach((id, state) -> add(id, state.promotable()));
  }

  /** Adds or removes the meters of one resource, depending on whether the node still has it. */
  synchronized void update(String id, Supplier<Optional<ResourceDefinition>> current) {
    if (!closed) {
      current.get().ifPresentOrElse(now -> add(id, now.isPromotable()), () -> remove(id));
    }
  }

  private void add(String id, boolean promotable) {
    ResourceMeters former = resources.get(id);
    // Recreate the meters if an administrator has changed whether the resource is promotable,
    // because their tags then need other roles.
    if (former != null && former.isPromotable() != promotable) {
      remove(id);
    }
    resources.computeIfAbsent(
        id, added -> new ResourceMeters(registry, tags, node, status, id, promotable, ownTimers));
  }

  private void remove(String id) {
    ResourceMeters removed = resources.remove(id);
    if (removed != null) {
      removed.close();
      observed.remove(id);
    }
  }

  /** An operation has returned that the registry's own handler has timed. */
  void observed(String resource) {
    if (!resources.containsKey(resource)) {
      observed.remove(resource);
    }
  }

  /** An operation has returned. */
  void operated(String resource, Operation operation, Outcome outcome, long nanos) {
    ResourceMeters meters = resources.get(resource);
    if (meters != null) {
      meters.operated(operation, outcome, nanos);
    }
  }

  /** A run of a job has ended. */
  void ran(String job, Outcome outcome) {
    ResourceMeters meters = resources.get(job);
    if (meters != null) {
      meters.ran(outcome);
    }
  }

  /** A start has succeeded. */
  void started(String resource) {
    ResourceMeters meters = resources.get(resource);
    if (meters != null) {
      meters.started();
    }
  }

  /** A stop has ended. */
  void stopped(String resource) {
    ResourceMeters meters = resources.get(resource);
    if (meters != null) {
      meters.stopped();
    }
  }

  /** The node has decided, as the DC. */
  void decided(Duration took) {
    decisions.record(took);
  }

  /** Counts what an event tells of. */
  void count(ClusterEvent event) {
    if (event instanceof ClusterEvent.ConnectionRestored) {
      reconnects.increment();
    } else if (event instanceof ClusterEvent.NodeFenced) {
      fenced.increment();
    } else if (event instanceof ClusterEvent.FencingAttemptFailed) {
      notFenced.increment();
    } else if (event instanceof ClusterEvent.ResourcesMoved moved) {
      Counter counter = moves.get(moved.cause());
      if (counter != null) {
        counter.increment(moved.resources().size());
      }
    } else if (event instanceof ClusterEvent.OperationFailed failed) {
      ResourceMeters meters = resources.get(resource(failed.resource()));
      if (meters != null) {
        meters.failed();
      }
    }
  }

  /** Returns the id of a resource, given that of an instance such as {@code web:1}. */
  private static String resource(String instance) {
    int colon = instance.indexOf(':');
    return colon < 0 ? instance : instance.substring(0, colon);
  }

  @Override
  public synchronized void close() {
    closed = true;
    own.forEach(registry::remove);
    resources.values().forEach(ResourceMeters::close);
    resources.clear();
    observed.close();
  }
}
