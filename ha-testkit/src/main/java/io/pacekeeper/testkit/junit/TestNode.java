package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterListener;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.JoinException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceListener;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.AbstractNode;
import io.pacekeeper.runtime.LocalView;
import io.pacekeeper.runtime.NodeSetup;
import io.pacekeeper.runtime.operation.Observers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of a test as its application sees it. It stands for one JVM: when that is killed, the
 * object is of no more use. Methods that wait let time pass if the test calls them.
 */
final class TestNode extends AbstractNode<TestMembership> {
  private static final Logger LOG = LoggerFactory.getLogger(TestNode.class);

  private final World world;
  private final TestMembership.Surroundings surroundings;
  private final NodeSetup setup;
  private final ServiceThreads threads;
  private final IntSupplier numbers;
  private final List<ClusterListener> listeners;
  private final Queue<ClusterEvent> events = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean telling = new AtomicBoolean();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  /** Whether there is anybody to tell, which costs a change of threads. */
  private volatile boolean listened;

  /** The newest membership, even if it is over. */
  private volatile @Nullable TestMembership last;

  /**
   * Creates a node that is not started.
   *
   * @param threads call the services
   * @param numbers counts the memberships of all nodes
   */
  TestNode(
      World world,
      TestMembership.Surroundings surroundings,
      NodeSetup setup,
      ServiceThreads threads,
      IntSupplier numbers) {
    super(
        setup.cluster(),
        setup.node(),
        setup.options().lease(),
        /* transactions= */ false,
        setup.resources(),
        new Observers(world.clock()::nanoTime));
    this.world = world;
    this.surroundings = surroundings;
    this.setup = setup;
    this.threads = threads;
    this.numbers = numbers;
    this.listeners = new CopyOnWriteArrayList<>(setup.listeners());
    this.listened = !listeners.isEmpty();
  }

  /** Returns its stay in the cluster, or null if it is not started or is gone. */
  @Nullable TestMembership currentMembership() {
    return membership();
  }

  /** Stops what is left of its services after the end of the node. */
  void cleanUp() {
    if (last != null) {
      last.cleanUp();
    }
    threads.close();
  }

  @Override
  protected TestMembership newMembership(List<Resource> initial) {
    last =
        new TestMembership(
            this,
            world,
            surroundings,
            setup,
            initial,
            numbers.getAsInt(),
            threads,
            this::forgetMembership);
    return last;
  }

  @Override
  protected <T> T exclusively(Supplier<T> change) {
    return world.call(change);
  }

  @Override
  protected String remedyIfClosed() {
    return "start it again with the test cluster";
  }

  @Override
  public void join() {
    TestMembership joining = started();
    if (!world.run(world.maxWait(), joining::isJoined)) {
      throw new JoinException(name(), joining.joinFailureReason());
    }
  }

  /** Returns the activation of a resource, without a warning if this node lacks the resource. */
  Optional<Activation> find(String resource) {
    return active.find(resources.resolve(resource));
  }

  @Override
  public boolean awaitActive(String resource, Duration timeout) throws InterruptedException {
    if (!world.isTest()) {
      return super.awaitActive(resource, timeout);
    }
    String id = resources.require(resource);
    return world.run(Durations.atMostTenYears(timeout), () -> isActive(id) || closed.isDone())
        && isActive(id);
  }

  @Override
  public Optional<ClusterStatus> recentStatus() {
    LocalView known = view();
    return known != null && known.isInTouch() ? Optional.of(status()) : Optional.empty();
  }

  @Override
  public ClusterAdmin admin() {
    return world
        .adminConnections(setup, this::requireStarted)
        .admin(setup.cluster(), name(), setup.options(), observers.operations());
  }

  private void requireStarted() {
    if (currentMembership() == null) {
      throw notStarted();
    }
  }

  @Override
  protected ClusterView readCluster() {
    requireStarted();
    return world.view();
  }

  @Override
  public void addListener(ClusterListener listener) {
    listened = true;
    listeners.add(listener);
  }

  @Override
  public void addListener(String resource, ResourceListener listener) {
    listened = true;
    super.addListener(resource, listener);
  }

  @Override
  public CompletionStage<Void> leave() {
    return leave("leave was called");
  }

  private CompletionStage<Void> leave(String reason) {
    TestMembership leaving = currentMembership();
    if (leaving == null) {
      return CompletableFuture.completedFuture(null);
    }
    leaving.leave(reason);
    if (world.isTest()) {
      world.run(world.maxWait(), leaving::isOver);
    }
    return observers.operations().afterAllStops(leaving.whenOver());
  }

  @Override
  public void close() {
    beginClosing();
    leave("close was called")
        .thenRun(() -> {
          active.close();
          closed.complete(null);
        });
  }

  @Override
  public CompletionStage<Void> whenClosed() {
    return observers.operations().afterAllStops(closed);
  }

  @Override
  protected void publish(ClusterEvent event) {
    if (listened) {
      events.add(event);
      tellSoon();
    }
  }

  /** Has the listeners called on a thread of the application, once for all that is new. */
  @Override
  protected void tellSoon() {
    if (listened && telling.compareAndSet(false, true)) {
      world.soon(() -> {
        if (currentMembership() == null) {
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
