package io.pacekeeper.micrometer;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus.ResourceState;
import io.pacekeeper.api.NodeObserver.Outcome;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.status.InstanceCount;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The meters of one resource of a node. */
final class ResourceMeters implements AutoCloseable {
  private final MeterRegistry registry;
  private final RecentStatus status;
  private final String id;
  private final boolean promotable;
  private final Tags tags;
  private final List<Meter> own = new ArrayList<>();
  private final JobMeters job;
  private final Counter starts;
  private final Counter failures;
  private final Map<Timed, Timer> operations = new ConcurrentHashMap<>();

  private record Timed(Operation operation, Outcome outcome) {}

  ResourceMeters(
      MeterRegistry registry,
      Tags ofNode,
      HaNode node,
      RecentStatus status,
      String id,
      boolean promotable,
      boolean ownTimers) {
    this.registry = registry;
    this.status = status;
    this.id = id;
    this.promotable = promotable;
    this.tags = ofNode.and(MeterNames.RESOURCE_TAG, id);
    Role main = promotable ? Role.PROMOTED : Role.STARTED;
    active(node, main);
    if (promotable) {
      active(node, Role.UNPROMOTED);
    }
    gauge(
        MeterNames.WANTED,
        "How many instances the cluster is to have in this role; NaN if that is not known",
        tags.and(MeterNames.ROLE_TAG, MeterNames.value(main)),
        this::wanted);
    gauge(
        MeterNames.MISSING,
        "How many wanted instances in this role run nowhere or keep failing; NaN if that is not known",
        tags.and(MeterNames.ROLE_TAG, MeterNames.value(main)),
        state -> {
          InstanceCount count = status.count(id);
          return count == null ? Double.NaN : count.missing();
        });
    gauge(
        MeterNames.BLOCKED,
        "Whether a failure has blocked the resource until an administrator cleans up",
        tags,
        state -> state.blocked() ? 1 : 0);
    own.add(
        TimeGauge.builder(MeterNames.START_TIME, () -> startTime(state()), TimeUnit.SECONDS)
            .description("When the resource became active here, since the epoch; NaN if it is not")
            .tags(tags)
            .register(registry));
    failures =
        Counter.builder(MeterNames.FAILURES)
            .description("Failed operations, those that timed out included")
            .tags(tags)
            .register(registry);
    own.add(failures);
    // A rate misses the first value of a series. The timer of the starts can begin with 0 only
    // without observations, whose handlers choose its tags. So there is a counter, too.
    if (ownTimers) {
      Timed start = new Timed(Operation.START, Outcome.SUCCESS);
      operations.put(start, timer(start));
    }
    starts =
        Counter.builder(MeterNames.STARTS)
            .description("Successful starts")
            .tags(tags)
            .register(registry);
    own.add(starts);
    job = new JobMeters(registry, tags, node, id);
    job.addIfJob();
  }

  /** A node that is cut off still knows the configuration, so that alerts fire then, too. */
  private double wanted(ResourceState state) {
    InstanceCount count = status.count(id);
    if (count != null) {
      return count.wanted();
    }
    Integer configured = state.wanted();
    return configured == null ? Double.NaN : configured;
  }

  /** Asks the node itself each time, so that the answer is never older than the lease allows. */
  private int instances(HaNode node, Role role) {
    Role current = node.role(id).orElse(null);
    ResourceState state = current == null ? null : state();
    if (state != null && state.instances().values().stream().mapToInt(count -> count).sum() > 1) {
      return state.instances().getOrDefault(role, 0);
    }
    return current == role ? 1 : 0;
  }

  private void active(HaNode node, Role role) {
    own.add(
        Gauge.builder(MeterNames.ACTIVE, () -> instances(node, role))
            .description("How many instances of the resource are active here in this role")
            .tags(tags.and(MeterNames.ROLE_TAG, MeterNames.value(role)))
            .register(registry));
  }

  private void gauge(
      String name, String description, Tags with, ToDoubleFunction<ResourceState> value) {
    own.add(
        Gauge.builder(
                name,
                () -> {
                  ResourceState state = state();
                  return state == null ? Double.NaN : value.applyAsDouble(state);
                })
            .description(description)
            .tags(with)
            .register(registry));
  }

  private @Nullable ResourceState state() {
    return status.get().resources().get(id);
  }

  private static double startTime(@Nullable ResourceState state) {
    Instant since = state == null ? null : state.since();
    return since == null ? Double.NaN : since.toEpochMilli() / 1e3;
  }

  void operated(Operation operation, Outcome outcome, long nanos) {
    operations
        .computeIfAbsent(new Timed(operation, outcome), this::timer)
        .record(nanos, TimeUnit.NANOSECONDS);
  }

  private Timer timer(Timed timed) {
    return Timer.builder(MeterNames.OPERATION)
        .description("The operations of the resource")
        .tags(tags)
        .tag(MeterNames.OPERATION_TAG, MeterNames.value(timed.operation()))
        .tag(MeterNames.OUTCOME_TAG, MeterNames.value(timed.outcome()))
        .register(registry);
  }

  boolean isPromotable() {
    return promotable;
  }

  void started() {
    starts.increment();
    job.addIfJob();
  }

  void stopped() {
    job.stopped();
  }

  void ran(Outcome outcome) {
    job.ran(outcome);
  }

  void failed() {
    failures.increment();
  }

  @Override
  public void close() {
    job.close();
    own.forEach(registry::remove);
    operations.values().forEach(registry::remove);
  }
}
