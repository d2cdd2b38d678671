package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.internal.ResourceObserver;
import io.pacekeeper.api.internal.RunLimits;
import io.pacekeeper.runtime.log.BackgroundLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The observers of a node. None of them can make an operation fail. */
public final class Observers {
  private static final BackgroundLog LOG = new BackgroundLog(Observers.class);

  private final List<NodeObserver> all = new CopyOnWriteArrayList<>();
  private final AtomicBoolean untold = new AtomicBoolean();

  /** What the observers have heard of, or null if they have missed a change. */
  private volatile @Nullable Map<String, Boolean> hosted = Map.of();

  private final RunningOperations operations;
  private final NodeObserver.Running unobserved;

  public Observers() {
    this(System::nanoTime);
  }

  /** Creates the observers of a node with this monotonic clock. */
  public Observers(LongSupplier nanos) {
    operations = new RunningOperations(nanos);
    unobserved = (outcome, thrown) -> operations.end();
  }

  public RunningOperations operations() {
    return operations;
  }

  public void add(NodeObserver observer) {
    all.add(Objects.requireNonNull(observer, "observer"));
  }

  RunLimits limits() {
    for (NodeObserver observer : all) {
      if (observer instanceof RunLimits limits) {
        return limits;
      }
    }
    return RunLimits.NONE;
  }

  /** An operation begins. Returns what to call when it has returned. */
  NodeObserver.Running begins(String resource, Operation operation) {
    operations.begin(resource, operation);
    if (all.isEmpty()) {
      return unobserved;
    }
    return nested(unobserved, observer -> observer.begins(resource, operation));
  }

  /** A run of a job begins. Returns what to call when it has ended. */
  NodeObserver.Running runBegins(String job) {
    return nested((outcome, thrown) -> {}, observer -> observer.runBegins(job));
  }

  private NodeObserver.Running nested(
      NodeObserver.Running last, Function<NodeObserver, NodeObserver.@Nullable Running> begin) {
    List<NodeObserver.Running> running = new ArrayList<>(List.of(last));
    tell(observer -> {
      NodeObserver.Running one = begin.apply(observer);
      if (one != null) {
        // The last to begin is the first to end, as if the calls were nested.
        running.add(0, one);
      }
    });
    return (outcome, thrown) -> running.forEach(one -> end(one, outcome, thrown));
  }

  private static void end(
      NodeObserver.Running running, NodeObserver.Outcome outcome, @Nullable Throwable thrown) {
    try {
      running.ended(outcome, thrown);
    } catch (Throwable e) {
      LOG.warn("an observer failed", e);
    }
  }

  /** This node has decided, as the DC. */
  public void decided(Duration took) {
    tell(observer -> observer.decided(took));
  }

  /**
   * Tells the observers that the application has added or removed these resources.
   *
   * @param current looks up a resource's current definition, which is empty if it was removed
   */
  public void resourcesChanged(
      List<String> ids, Function<String, Optional<ResourceDefinition>> current) {
    tell(observer -> {
      if (observer instanceof ResourceObserver precise) {
        ids.forEach(id -> precise.resourceChanged(id, () -> current.apply(id)));
      } else {
        observer.resourcesChanged();
      }
    });
  }

  /**
   * This node runs these resources for the cluster. Observers hear of a change on another thread,
   * because the caller controls the node and must not wait for them.
   *
   * @param resources whether each is promotable, by id
   */
  public void hosts(String cluster, Map<String, Boolean> resources) {
    if (resources.equals(hosted)) {
      return;
    }
    hosted = resources;
    if (!all.isEmpty() && untold.compareAndSet(false, true)) {
      try {
        Thread.ofPlatform()
            .name("ha-" + cluster + "-observers")
            .daemon()
            .start(() -> {
              untold.set(false);
              tell(NodeObserver::resourcesChanged);
            });
      } catch (OutOfMemoryError noThread) {
        // The caller is the controller, which must go on. The next call tries again.
        hosted = null;
        untold.set(false);
      }
    }
  }

  private void tell(Consumer<NodeObserver> call) {
    for (NodeObserver observer : all) {
      try {
        call.accept(observer);
      } catch (Throwable e) {
        LOG.warn("an observer failed", e);
      }
    }
  }
}
