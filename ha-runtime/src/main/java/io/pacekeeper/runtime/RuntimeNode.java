package io.pacekeeper.runtime;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterListener;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.scheduler.SchedulerDecision;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import io.pacekeeper.runtime.event.AlertRunner;
import io.pacekeeper.runtime.event.EventDispatcher;
import io.pacekeeper.runtime.log.SafeLog;
import io.pacekeeper.runtime.operation.Observers;
import io.pacekeeper.runtime.thread.DetachedStage;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The node of production. It creates a {@link NodeMembership} each time it is started. */
final class RuntimeNode extends AbstractNode<NodeMembership> {
  private static final SafeLog LOG = new SafeLog(RuntimeNode.class);

  /** Added to the sum of all timeouts when the node waits for its own end. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private final RuntimeSettings settings;
  private final EventDispatcher events;
  private final @Nullable AlertRunner alerts;
  private final @Nullable SchedulerInputFiles inputs;
  private final ProgramWarning programs;
  private final RecentClusterStatus recent;
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final RestartingRunnable ender = new RestartingRunnable(this::end);

  /** Guards the changes of the node, and the hook. */
  private final ReentrantLock lock = new ReentrantLock();

  private @Nullable Thread hook;
  private volatile @Nullable HaException failure;

  RuntimeNode(
      RuntimeSettings settings,
      List<Resource> resources,
      Collection<ClusterListener> listeners,
      @Nullable AlertRunner alerts,
      @Nullable SchedulerInputFiles inputs) {
    super(
        settings.cluster(),
        settings.node(),
        settings.options().lease(),
        settings.transactions(),
        resources,
        new Observers());
    this.settings = settings;
    this.recent = new RecentClusterStatus(settings.cluster(), settings.clock()::now, this::status);
    this.alerts = alerts;
    this.inputs = inputs;
    this.events = new EventDispatcher(settings.log(), active::tell);
    listeners.forEach(events::add);
    if (alerts != null) {
      events.add(alerts);
    }
    DebuggerWarning.check(settings);
    this.programs = new ProgramWarning(settings);
    programs.checkSettings(alerts != null);
    resources.forEach(programs::check);
  }

  @Override
  boolean hostsAgents() {
    return settings.agents().everything();
  }

  @Override
  protected NodeMembership newMembership(List<Resource> initial) {
    addHook();
    events.start();
    return new NodeMembership(this, settings, initial, this::scheduled, this::ended);
  }

  @Override
  protected <T> T exclusively(Supplier<T> change) {
    lock.lock();
    try {
      return change.get();
    } finally {
      lock.unlock();
    }
  }

  @Override
  protected void publish(ClusterEvent event) {
    events.accept(event);
  }

  @Override
  protected void tellSoon() {
    events.tellOthers();
  }

  @Override
  public void join() {
    started().awaitJoined(settings.joinTimeout());
  }

  @Override
  public void add(Object resource) {
    Resource added = AnnotatedResource.of(resource);
    super.add(added, AnnotatedResource.jobsOf(resource));
    programs.check(added);
  }

  @Override
  public Optional<String> connectionProblem() {
    return Optional.ofNullable(membership()).map(NodeMembership::connectionProblem);
  }

  @Override
  public Optional<ClusterStatus> recentStatus() {
    return Optional.ofNullable(membership())
        .flatMap(current -> recent.get(view(), current.stack(), current::leaseTimes));
  }

  @Override
  public ClusterAdmin admin() {
    return settings.admin(
        observers.operations(),
        () -> {
          // A layer creates its cluster's place in the store, which a mere preview must not do.
          if (current() == null) {
            throw notRunning();
          }
          return settings.layers().get();
        });
  }

  @Override
  public void addListener(ClusterListener listener) {
    events.add(listener);
  }

  @Override
  public CompletionStage<Void> leave() {
    NodeMembership leaving = current();
    if (leaving == null) {
      return CompletableFuture.completedFuture(null);
    }
    leaving.leave("leave was called");
    return observers.operations().afterAllStops(DetachedStage.of(leaving.ended));
  }

  @Override
  public void close() {
    closeSoon();
    NodeMembership ending = current();
    if (!events.isCurrent() && (ending == null || !ending.isCallback())) {
      awaitClosed();
    }
  }

  @Override
  public CompletionStage<Void> whenClosed() {
    return observers.operations().afterAllStops(DetachedStage.of(closed));
  }

  @Override
  protected ClusterView readCluster() {
    NodeMembership reading = current();
    if (reading == null) {
      throw notRunning();
    }
    return reading.view();
  }

  private IllegalStateException notRunning() {
    HaException cause = failure;
    return cause == null ? notStarted() : new IllegalStateException(cause.getMessage(), cause);
  }

  private void scheduled(SchedulerDecision decision) {
    if (inputs != null) {
      inputs.accept(decision);
    }
  }

  /**
   * Called when a membership has ended. If the application did not ask for that, the node closes.
   */
  private void ended(@Nullable HaException cause) {
    lock.lock();
    try {
      failure = cause;
      forgetMembership();
    } finally {
      lock.unlock();
    }
    if (cause != null) {
      closeSoon();
    }
  }

  private void closeSoon() {
    if (beginClosing()) {
      try {
        Thread.ofPlatform().name("ha-" + settings.cluster() + "-close").daemon().start(ender);
      } catch (OutOfMemoryError e) {
        // There is no thread. The caller may be the last one who knows that the node has to end.
        ender.run();
      }
    }
  }

  /** Closes everything, on a thread of its own, so that any thread may call {@link #close}. */
  private void end() {
    NodeMembership ending = current();
    try {
      if (ending != null && !closed.isDone()) {
        ending.leave(isJvmEnding() ? "the JVM is ending" : "close was called");
        ending.awaitEnded(waitTimeout());
      }
    } catch (RuntimeException | Error e) {
      Objects.requireNonNull(ending).abort(e);
    } finally {
      LOG.attempt("close the list of active resources", active::close);
      LOG.attempt("deliver the last events", events::close);
      if (alerts != null) {
        LOG.attempt("deliver the last alerts", alerts::close);
      }
      if (inputs != null) {
        LOG.attempt("save the last scheduler inputs", inputs::close);
      }
      removeHook();
      complete();
    }
  }

  /** Also holds in the hook of a framework. The JDK shows it only by refusing to change hooks. */
  private static boolean isJvmEnding() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException e) {
      return true;
    }
  }

  private void complete() {
    HaException cause = failure;
    if (cause == null) {
      closed.complete(null);
    } else {
      closed.completeExceptionally(cause);
    }
  }

  private void awaitClosed() {
    try {
      closed.get();
    } catch (ExecutionException e) {
      // The cause is available from whenClosed().
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the time after which something must have gone wrong while leaving. */
  private Duration waitTimeout() {
    Duration maxStop = Duration.ZERO;
    lock.lock();
    try {
      for (Resource resource : resources.all()) {
        Duration stop = resource.definition().stop().timeout();
        maxStop = stop.compareTo(maxStop) > 0 ? stop : maxStop;
      }
    } finally {
      lock.unlock();
    }
    // A start in progress may take one stop timeout before the stop itself begins.
    return settings
        .options()
        .timing()
        .drainTimeout()
        .plus(settings.options().lease().length())
        .plus(maxStop.multipliedBy(2))
        .plus(GRACE);
  }

  private @Nullable NodeMembership current() {
    lock.lock();
    try {
      return membership();
    } finally {
      lock.unlock();
    }
  }

  private void addHook() {
    if (settings.shutdownHook() && hook == null) {
      Thread closer = new Thread(this::close, "ha-" + settings.cluster() + "-shutdown");
      Runtime.getRuntime().addShutdownHook(closer);
      hook = closer;
    }
  }

  private void removeHook() {
    lock.lock();
    try {
      if (hook != null) {
        Runtime.getRuntime().removeShutdownHook(hook);
        hook = null;
      }
    } catch (IllegalStateException e) {
      // The JVM is shutting down, possibly in this very hook.
    } finally {
      lock.unlock();
    }
  }
}
