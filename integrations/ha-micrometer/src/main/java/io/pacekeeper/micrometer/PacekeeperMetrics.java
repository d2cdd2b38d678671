package io.pacekeeper.micrometer;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.observation.ObservationRegistry;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.internal.ResourceObserver;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The meters of a node. One line binds them to a registry:
 *
 * <pre>{@code
 * new PacekeeperMetrics(node).bindTo(registry);
 * }</pre>
 *
 * <p>Counters and timers begin with the binding, so bind a node before it joins to count its first
 * starts. The meters of a resource are removed with the resource, and all meters when the node is
 * closed. A scrape waits only for {@link HaNode#recentStatus}, which takes a quarter of a second at
 * most.
 *
 * <p>The cluster's health and the numbers of wanted and missing instances come from that status. In
 * a cluster of N nodes, most nodes read the status at most every N seconds, and never more often
 * than every 10 seconds. If the read takes too long, the scrape shows the previous values. A node
 * that cannot reach the store takes the wanted number from the configuration, where that is
 * possible.
 *
 * <p>A failed resource counts as moved once it has started on another node. Prometheus sees a start
 * only if it scrapes the JVM both before and after it. After an interrupted run, the job's duration
 * is {@code NaN}. A cleanup sets the job's failures to 0 until the next failure.
 */
public final class PacekeeperMetrics implements MeterBinder, AutoCloseable {
  private final HaNode node;
  private final String cluster;
  private final ObservationRegistry observations;
  private final List<NodeMeters> bound = new CopyOnWriteArrayList<>();
  private final AtomicBoolean watching = new AtomicBoolean();
  private volatile boolean closed;

  /** Creates the meters of a node. */
  public PacekeeperMetrics(HaNode node) {
    this(node, ObservationRegistry.NOOP);
  }

  /**
   * Creates the meters of a node, and also records its operations as observations, for traces.
   *
   * <p>If a handler of the registry turns observations into timers, as Spring Boot's does, that
   * handler also creates the timers of the operations.
   *
   * <p>Those timers have the additional tag {@code error}, and appear only after their first
   * operation. Inside a service's callback, the observation of that operation is the current one.
   */
  public PacekeeperMetrics(HaNode node, ObservationRegistry observations) {
    this.node = Objects.requireNonNull(node, "node");
    this.cluster = node.localStatus().cluster();
    this.observations = Objects.requireNonNull(observations, "observations");
  }

  /** Adds the meters to a registry. */
  @Override
  public void bindTo(MeterRegistry registry) {
    // Not isNoop(): a registry without handlers may get some later.
    bound.add(new NodeMeters(node, registry, observations.equals(ObservationRegistry.NOOP)));
    if (watching.compareAndSet(false, true)) {
      node.addListener(this::heard);
      node.addObserver(new Observer());
      node.whenClosed().whenComplete((nothing, failure) -> close());
    }
    // A resource may have been added meanwhile.
    tell(NodeMeters::update);
  }

  /** Removes the meters from all registries. Closing the node does the same. */
  @Override
  public void close() {
    closed = true;
    bound.forEach(NodeMeters::close);
    bound.clear();
  }

  private void tell(Consumer<NodeMeters> news) {
    if (closed) {
      close();
    } else {
      bound.forEach(news);
    }
  }

  private void heard(ClusterEvent event) {
    tell(meters -> meters.count(event));
  }

  private final class Observer implements ResourceObserver {
    @Override
    public @Nullable Running begins(String resource, Operation operation) {
      if (closed) {
        return null;
      }
      ObservedOperation observed =
          ObservedOperation.begin(observations, cluster, node.name(), resource, operation);
      long begun = System.nanoTime();
      return (outcome, thrown) -> {
        long took = System.nanoTime() - begun;
        if (operation == Operation.START && outcome == Outcome.SUCCESS) {
          tell(meters -> meters.started(resource));
        } else if (operation == Operation.STOP) {
          tell(meters -> meters.stopped(resource));
        }
        if (observed != null && observed.end(outcome, thrown)) {
          tell(meters -> meters.observed(resource));
        } else {
          tell(meters -> meters.operated(resource, operation, outcome, took));
        }
      };
    }

    @Override
    public Running runBegins(String job) {
      return (outcome, thrown) -> tell(meters -> meters.ran(job, outcome));
    }

    @Override
    public void decided(Duration took) {
      tell(meters -> meters.decided(took));
    }

    @Override
    public void resourcesChanged() {
      tell(NodeMeters::update);
    }

    @Override
    public void resourceChanged(String id, Supplier<Optional<ResourceDefinition>> current) {
      tell(meters -> meters.update(id, current));
    }
  }
}
