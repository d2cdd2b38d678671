package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterListener;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.EmptyMonitors;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.JoinException;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceListener;
import io.pacekeeper.api.ShardOwner;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.AttributeCheck;
import io.pacekeeper.runtime.LocalView;
import io.pacekeeper.runtime.NodeSetup;
import io.pacekeeper.runtime.ServiceLocator;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import io.pacekeeper.runtime.operation.ActiveResources;
import io.pacekeeper.runtime.operation.NodeResources;
import io.pacekeeper.runtime.operation.Observers;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of a test as its application sees it. It stands for one JVM: when that is killed, the
 * object is of no more use. Methods that wait let time pass if the test calls them.
 */
final class TestNode implements HaNode {
  private static final Logger LOG = LoggerFactory.getLogger(TestNode.class);

  private final World world;
  private final NodeLife.Surroundings surroundings;
  private final NodeSetup setup;
  private final ServiceThreads threads;
  private final IntSupplier numbers;
  private final ActiveResources active = new ActiveResources(this::tellSoon);
  private final Observers observers;
  private final List<ClusterListener> listeners;
  private final Queue<ClusterEvent> events = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean telling = new AtomicBoolean();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  private final NodeResources resources;

  /** Only for the nodes' thread. */
  private final Map<String, String> attributes = new LinkedHashMap<>();

  /** Whether there is anybody to tell, which costs a change of threads. */
  private volatile boolean listened;

  private volatile @Nullable ServiceLocator locator;
  private volatile @Nullable LocalView view;
  private volatile @Nullable NodeLife life;

  /**
   * Creates a node that is not started.
   *
   * @param threads call the services
   * @param numbers counts the lives of all nodes
   */
  TestNode(
      World world,
      NodeLife.Surroundings surroundings,
      NodeSetup setup,
      ServiceThreads threads,
      IntSupplier numbers) {
    this.world = world;
    this.observers = new Observers(() -> world.clock().now().nanos());
    this.surroundings = surroundings;
    this.setup = setup;
    this.threads = threads;
    this.numbers = numbers;
    this.listeners = new CopyOnWriteArrayList<>(setup.listeners());
    this.listened = !listeners.isEmpty();
    this.resources = new NodeResources(setup.node(), false);
    setup.resources().forEach(resources::add);
  }

  /** Returns its stay in the cluster, or null if it is not started or is gone. */
  @Nullable NodeLife life() {
    NodeLife current = life;
    return current == null || current.isOver() ? null : current;
  }

  /** Stops what is left of its services after the end of the node. */
  void cleanUp() {
    NodeLife last = life;
    if (last != null) {
      last.cleanUp();
    }
    threads.close();
  }

  @Override
  public String name() {
    return setup.node();
  }

  @Override
  public void start() {
    world.call(
        () -> {
          requireOpen();
          if (life() == null) {
            ServiceLocator locating =
                new ServiceLocator(
                    name(),
                    active,
                    setup.options().lease().riddenOut(),
                    () -> world.clock().now().nanos());
            locator = locating;
            NodeLife next =
                new NodeLife(
                    world,
                    surroundings,
                    setup,
                    List.copyOf(resources.all()),
                    numbers.getAsInt(),
                    threads,
                    new NodeLife.Application(
                        active, observers, this::heard, locating::update, known -> view = known));
            life = next;
            resources.turnedOff().forEach(next::add);
            attributes.forEach((name, value) -> next.post(new Input.AttributeSet(name, value)));
            // The first call of locate cannot wait for the reports on virtual time.
            next.post(new Input.LocationsWanted());
            EmptyMonitors.warnOf(resources.all(), name(), this::heard);
            next.start();
          }
          return true;
        });
  }

  private void requireOpen() {
    if (closed.isDone()) {
      throw new IllegalStateException(name() + " is closed: start it again with the test cluster");
    }
  }

  @Override
  public void join() {
    start();
    NodeLife joining = life;
    if (joining != null && !world.run(world.maxWait(), joining::isJoined)) {
      throw new JoinException(name(), joining.lastWord());
    }
  }

  @Override
  public void add(Object resource) {
    Resource added = AnnotatedResource.of(resource);
    world.call(
        () -> {
          resources.add(added);
          NodeLife current = life();
          if (current != null) {
            current.add(added);
            EmptyMonitors.warnOf(List.of(added), name(), this::heard);
          }
          return true;
        });
    observers.resourcesChanged();
  }

  @Override
  public void remove(String resource) {
    world.call(
        () -> {
          NodeLife current = life();
          List<String> removed = resources.remove(resource);
          if (current != null) {
            removed.forEach(current::remove);
          }
          return true;
        });
    observers.resourcesChanged();
  }

  @Override
  public void attribute(String name, String value) {
    AttributeCheck.require(name, value);
    world.call(
        () -> {
          String wanted = value.isEmpty() ? null : value;
          if (wanted == null) {
            attributes.remove(name);
          } else {
            attributes.put(name, wanted);
          }
          NodeLife current = life();
          if (current != null) {
            current.post(new Input.AttributeSet(name, wanted));
          }
          return true;
        });
  }

  @Override
  public Optional<Activation> activation(String resource) {
    if (life() != null) {
      resources.warnIfUnknown(resource, this::heard);
    }
    return find(resource);
  }

  /** The same for the test cluster, which also asks the nodes without the resource. */
  Optional<Activation> find(String resource) {
    return active.find(resources.resolve(resource));
  }

  @Override
  public boolean awaitActive(String resource, Duration timeout) throws InterruptedException {
    String id = resources.require(resource);
    return world.isTest() ? world.run(timeout, () -> isActive(id)) : active.await(id, timeout);
  }

  @Override
  public void release(String resource) {
    active.release(resources.require(resource));
  }

  @Override
  public List<ActiveInstance> locateAll(String resource) {
    ServiceLocator current = locator;
    return current == null || life() == null ? List.of() : current.find(resource);
  }

  @Override
  public Optional<ShardOwner> ownerOf(String resource, String key) {
    ServiceLocator current = locator;
    return current == null || life() == null ? Optional.empty() : current.ownerOf(resource, key);
  }

  @Override
  public LocalStatus localStatus() {
    return LocalView.status(
        setup.cluster(),
        name(),
        setup.options().lease().length(),
        world.call(() -> List.copyOf(resources.all())),
        active,
        life() == null ? null : view);
  }

  @Override
  public Optional<String> joinProblem() {
    return Optional.ofNullable(life()).map(NodeLife::joinProblem);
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
    LocalView known = view;
    return known != null && known.isInTouch() ? Optional.of(status()) : Optional.empty();
  }

  @Override
  public Explanation explain(String resource) {
    return view().explain(resource);
  }

  @Override
  public ClusterAdmin admin() {
    return world
        .adminConnections(setup, this::requireStarted)
        .admin(setup.cluster(), name(), setup.options(), observers.operations());
  }

  private void requireStarted() {
    if (life() == null) {
      throw new IllegalStateException(name() + " is not started: call start() or join() first");
    }
  }

  private ClusterView view() {
    requireStarted();
    return ClusterView.of(world.documents(), world.clock().now().wall());
  }

  @Override
  public void addListener(ClusterListener listener) {
    listened = true;
    listeners.add(listener);
  }

  @Override
  public void addListener(String resource, ResourceListener listener) {
    listened = true;
    active.add(resources.resolve(resource), listener);
  }

  @Override
  public CompletionStage<Void> leave() {
    NodeLife leaving = life();
    if (leaving != null) {
      leaving.leave("leave was called");
      if (world.isTest()) {
        world.run(world.maxWait(), leaving::isOver);
      }
    }
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void close() {
    leave();
    active.close();
    closed.complete(null);
  }

  @Override
  public CompletionStage<Void> whenClosed() {
    return closed.copy();
  }

  private void heard(ClusterEvent event) {
    if (listened) {
      events.add(event);
      tellSoon();
    }
  }

  /** Has the listeners called on a thread of the application, once for all that is new. */
  private void tellSoon() {
    if (listened && telling.compareAndSet(false, true)) {
      world.soon(
          () -> {
            if (life() == null) {
              telling.set(false);
            } else {
              threads.execute(this::tell);
            }
          });
    }
  }

  private synchronized void tell() {
    telling.set(false);
    for (ClusterEvent event = events.poll(); event != null; event = events.poll()) {
      for (ClusterListener listener : listeners) {
        try {
          listener.on(event);
        } catch (Throwable e) {
          LOG.warn("{}: a listener failed at: {}", name(), event.describe(), e);
        }
      }
    }
    active.tell();
  }
}
