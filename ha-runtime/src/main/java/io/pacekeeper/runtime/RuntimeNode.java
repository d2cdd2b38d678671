package io.pacekeeper.runtime;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ClusterListener;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.EmptyMonitors;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceListener;
import io.pacekeeper.api.ShardOwner;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.scheduler.SchedulerRun;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import io.pacekeeper.runtime.event.AlertRunner;
import io.pacekeeper.runtime.event.EventDispatcher;
import io.pacekeeper.runtime.log.SafeLog;
import io.pacekeeper.runtime.operation.ActiveResources;
import io.pacekeeper.runtime.operation.NodeResources;
import io.pacekeeper.runtime.operation.Observers;
import io.pacekeeper.runtime.thread.DetachedStage;
import io.pacekeeper.runtime.thread.RestartingRunnable;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The node that applications use. It creates a {@link NodeRun} each time it is started. */
final class RuntimeNode implements HaNode {
  private static final SafeLog LOG = new SafeLog(RuntimeNode.class);

  /** Added to the sum of all timeouts when the node waits for its own end. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private static final int MAX_ATTRIBUTES = 100;

  private final RuntimeSettings settings;
  private final EventDispatcher events;
  private final ActiveResources active;
  private final @Nullable AlertRunner alerts;
  private final @Nullable SchedulerInputFiles inputs;
  private final ProgramWarning programs;
  private final RecentClusterStatus recent;

  private final NodeResources resources;

  /** What the node knows, or null if it is not started. */
  private volatile @Nullable LocalView view;

  private final Observers observers = new Observers();
  private final AtomicBoolean closing = new AtomicBoolean();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private final RestartingRunnable ender = new RestartingRunnable(this::end);
  private final ReentrantLock lock = new ReentrantLock();

  /** The attributes that the application has set. Guarded by the lock, like all fields below. */
  private final Map<String, String> attributes = new LinkedHashMap<>();

  private volatile @Nullable NodeRun run;
  private @Nullable Thread hook;
  private @Nullable HaException failure;

  RuntimeNode(
      RuntimeSettings settings,
      Collection<Resource> resources,
      Collection<ClusterListener> listeners,
      @Nullable AlertRunner alerts,
      @Nullable SchedulerInputFiles inputs) {
    this.settings = settings;
    this.recent = new RecentClusterStatus(settings.cluster(), settings.clock()::now, this::status);
    this.alerts = alerts;
    this.inputs = inputs;
    this.active = new ActiveResources(this::tellOfActive);
    this.events = new EventDispatcher(settings.log(), active::tell);
    this.resources = new NodeResources(settings.node(), settings.transactions());
    resources.forEach(this.resources::add);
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
  public String name() {
    return settings.node();
  }

  @Override
  public void start() {
    started();
  }

  @Override
  public void join() {
    started().awaitJoined(settings.joinTimeout());
  }

  @Override
  public void add(Object resource) {
    Resource added = AnnotatedResource.of(resource);
    lock.lock();
    try {
      requireOpen();
      resources.add(added);
      programs.check(added);
      if (run != null) {
        run.add(added);
        EmptyMonitors.warnOf(List.of(added), name(), events);
      }
    } finally {
      lock.unlock();
    }
    observers.resourcesChanged();
  }

  @Override
  public void remove(String resource) {
    lock.lock();
    try {
      List<String> removed = resources.remove(resource);
      if (run != null) {
        removed.forEach(run::remove);
      }
    } finally {
      lock.unlock();
    }
    observers.resourcesChanged();
  }

  @Override
  public void attribute(String name, String value) {
    AttributeCheck.require(name, value);
    lock.lock();
    try {
      requireOpen();
      if (value.isEmpty()) {
        attributes.remove(name);
      } else if (attributes.size() >= MAX_ATTRIBUTES && !attributes.containsKey(name)) {
        throw new IllegalArgumentException(
            "at most %s attributes can be set while a node runs: remove one before setting %s"
                .formatted(MAX_ATTRIBUTES, name));
      } else {
        attributes.put(name, value);
      }
      if (run != null) {
        run.setAttribute(name, value.isEmpty() ? null : value);
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Optional<Activation> activation(String resource) {
    // Before the start, a framework may not have added the resources yet.
    if (run != null) {
      resources.warnIfUnknown(resource, events);
    }
    return active.find(resources.resolve(resource));
  }

  @Override
  public boolean awaitActive(String resource, Duration timeout) throws InterruptedException {
    return active.await(resources.require(resource), timeout);
  }

  @Override
  public void release(String resource) {
    active.release(resources.require(resource));
  }

  @Override
  public List<ActiveInstance> locateAll(String resource) {
    NodeRun current = run;
    return current == null ? List.of() : current.locator().find(resource);
  }

  @Override
  public Optional<ShardOwner> ownerOf(String resource, String key) {
    NodeRun current = run;
    return current == null ? Optional.empty() : current.locator().ownerOf(resource, key);
  }

  @Override
  public LocalStatus localStatus() {
    return LocalView.status(
        settings.cluster(),
        settings.node(),
        settings.options().lease().length(),
        resources.all(),
        active,
        view);
  }

  @Override
  public Optional<String> connectionProblem() {
    return Optional.ofNullable(run).map(NodeRun::connectionProblem);
  }

  @Override
  public Optional<String> joinProblem() {
    return Optional.ofNullable(run).map(NodeRun::joinProblem);
  }

  @Override
  public void addObserver(NodeObserver observer) {
    observers.add(observer);
  }

  @Override
  public ClusterStatus status() {
    return view().status();
  }

  @Override
  public Optional<ClusterStatus> recentStatus() {
    return Optional.ofNullable(run)
        .flatMap(current -> recent.get(view, current.stack(), current::leaseTimes));
  }

  @Override
  public Explanation explain(String resource) {
    return view().explain(resource);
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
  public void addListener(String resource, ResourceListener listener) {
    active.add(resources.resolve(resource), Objects.requireNonNull(listener, "listener"));
  }

  private void tellOfActive() {
    events.tellOthers();
  }

  @Override
  public CompletionStage<Void> leave() {
    NodeRun leaving = current();
    if (leaving == null) {
      return CompletableFuture.completedFuture(null);
    }
    leaving.leave("leave was called");
    return DetachedStage.of(leaving.whenEnded());
  }

  @Override
  public void close() {
    closeSoon();
    NodeRun ending = current();
    if (!events.isCurrent() && (ending == null || !ending.isCallback())) {
      awaitClosed();
    }
  }

  @Override
  public CompletionStage<Void> whenClosed() {
    return DetachedStage.of(closed);
  }

  private ClusterView view() {
    NodeRun reading = current();
    if (reading == null) {
      throw notRunning();
    }
    return reading.view();
  }

  private IllegalStateException notRunning() {
    lock.lock();
    try {
      HaException cause = failure;
      return cause == null
          ? new IllegalStateException(name() + " is not started: call start() or join() first")
          : new IllegalStateException(cause.getMessage(), cause);
    } finally {
      lock.unlock();
    }
  }

  private NodeRun started() {
    lock.lock();
    try {
      requireOpen();
      NodeRun current = run;
      if (current == null) {
        addHook();
        events.start();
        current =
            new NodeRun(
                settings,
                List.copyOf(resources.all()),
                new NodeRun.Callbacks(
                    events,
                    this::scheduled,
                    known -> view = known,
                    active,
                    observers,
                    this::ended));
        run = current;
        resources.turnedOff().forEach(current::add);
        attributes.forEach(current::setAttribute);
        EmptyMonitors.warnOf(resources.all(), name(), events);
        current.begin();
      } else if (current.isLeaving()) {
        throw new StillLeavingException(name());
      }
      return current;
    } finally {
      lock.unlock();
    }
  }

  private void scheduled(SchedulerRun run) {
    if (inputs != null) {
      inputs.accept(run);
    }
  }

  /** Called when a run has ended. If the application did not ask for that, the node closes. */
  private void ended(@Nullable HaException cause) {
    lock.lock();
    try {
      run = null;
      failure = cause;
      view = null;
    } finally {
      lock.unlock();
    }
    if (cause != null) {
      closeSoon();
    }
  }

  private void closeSoon() {
    if (closing.compareAndSet(false, true)) {
      try {
        Thread closer = new Thread(ender, "ha-" + settings.cluster() + "-close");
        closer.setDaemon(true);
        closer.start();
      } catch (OutOfMemoryError e) {
        // There is no thread. The caller may be the last one who knows that the node has to end.
        ender.run();
      }
    }
  }

  /** Closes everything, on a thread of its own, so that any thread may call {@link #close}. */
  private void end() {
    NodeRun ending = current();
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
    HaException cause;
    lock.lock();
    try {
      cause = failure;
    } finally {
      lock.unlock();
    }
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

  private @Nullable NodeRun current() {
    lock.lock();
    try {
      return run;
    } finally {
      lock.unlock();
    }
  }

  private void requireOpen() {
    if (closing.get()) {
      throw new IllegalStateException(name() + " is closed: build another node");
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
