package io.pacekeeper.testkit.junit;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.runtime.ClusterLayer;
import io.pacekeeper.runtime.ClusterReader;
import io.pacekeeper.runtime.LayerConnections;
import io.pacekeeper.runtime.LocalStore;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.NodeSetup;
import io.pacekeeper.runtime.admin.Waiting;
import io.pacekeeper.testkit.time.RealTimeline;
import io.pacekeeper.testkit.time.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A real store in this JVM, and real time. The nodes think on a thread of their own. */
final class StoreWorld implements World {
  /** Makes a failover take seconds, and tolerates the pauses of a busy machine. */
  private static final Duration LEASE = Duration.ofSeconds(4);

  private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
  private static final long LOOK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final String READER = "test-reader";

  private final RealTimeline timeline = new RealTimeline();
  private final Clock clock = Clock.system();
  private final LocalStore store;
  private final ThreadLocal<Boolean> nodesThread = ThreadLocal.withInitial(() -> false);
  private @Nullable ClusterLayer readerLayer;
  private @Nullable ClusterReader reader;

  private StoreWorld(LocalStore store) {
    this.store = store;
    timeline.after(0, () -> nodesThread.set(true));
  }

  /**
   * Starts the store that is on the class path.
   *
   * @throws IllegalStateException if there is none
   */
  static StoreWorld start() {
    LocalStore found =
        ServiceLoader.load(LocalStore.class)
            .findFirst()
            .orElseThrow(() ->
                new IllegalStateException(
                    "there is no ZooKeeper for tests: add io.pacekeeper:ha-zookeeper"));
    found.start();
    return new StoreWorld(found);
  }

  @Override
  public Timeline timeline() {
    return timeline;
  }

  @Override
  public Clock clock() {
    return clock;
  }

  @Override
  public Duration maxWait() {
    return Duration.ofMinutes(1);
  }

  @Override
  public boolean run(Duration atMost, BooleanSupplier until) {
    long end = System.nanoTime() + atMost.toNanos();
    while (!until.getAsBoolean()) {
      if (System.nanoTime() - end >= 0 || Thread.currentThread().isInterrupted()) {
        return until.getAsBoolean();
      }
      LockSupport.parkNanos(this, LOOK_EVERY_NANOS);
    }
    return true;
  }

  @Override
  public void advance(Duration time) {
    run(time, () -> false);
  }

  @Override
  public void soon(Runnable action) {
    if (nodesThread.get()) {
      action.run();
    } else {
      timeline.after(0, action);
    }
  }

  @Override
  public <T> T call(Supplier<T> action) {
    if (nodesThread.get()) {
      return action.get();
    }
    CompletableFuture<T> result = new CompletableFuture<>();
    timeline.after(
        0,
        () -> {
          try {
            result.complete(action.get());
          } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
          }
        });
    try {
      return result.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw e;
    }
  }

  @Override
  public boolean isTest() {
    return !TurnThreads.isCurrent() && !nodesThread.get();
  }

  @Override
  public ServiceThreads newThreads(String node) {
    return new TurnThreads(node, Duration.ZERO, Duration.ZERO, answer -> {});
  }

  @Override
  public NodeBuilder<?> newBuilder(String node) {
    NodeBuilder<?> builder = store.newBuilder(node);
    builder.lease(LEASE);
    return builder;
  }

  @Override
  public StoreLink connect(NodeSetup setup, Timeline process) {
    return new NetworkLink(setup);
  }

  @Override
  public synchronized ClusterView view() {
    ClusterReader reading = reader;
    if (reading == null) {
      NodeBuilder<?> builder = newBuilder(READER);
      builder.cluster(TestCluster.NAME).node(READER);
      CountDownLatch connected = new CountDownLatch(1);
      ClusterLayer layer = open(NodeSetup.of(builder));
      ClusterReader created = new ClusterReader(READER, layer::execute);
      layer.start(input -> {
        if (input instanceof Input.Connected) {
          connected.countDown();
        }
        created.pass(input, other -> {});
      });
      readerLayer = layer;
      if (!Uninterruptibles.awaitUninterruptibly(
          connected, READ_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
        throw new HaException(
            "the cluster's store cannot be reached within " + Durations.format(READ_TIMEOUT));
      }
      reader = created;
      reading = created;
    }
    Input.ReadDone read = reading.readWithTimes(READ_TIMEOUT);
    Instant now = clock.now().wall();
    return ClusterView.of("ZooKeeper", read.documents(), read.leaseTimes().at(now), now);
  }

  @Override
  public LayerConnections adminConnections(NodeSetup setup, Runnable check) {
    return new LayerConnections(
        () -> {
          check.run();
          return open(setup);
        },
        READ_TIMEOUT,
        Waiting.inRealTime(clock::now));
  }

  private static ClusterLayer open(NodeSetup setup) {
    return setup.layers().get();
  }

  @Override
  public void close() {
    ClusterLayer reading = readerLayer;
    if (reading != null) {
      reading.close();
    }
    timeline.close();
    store.close();
  }

  /** The connection of one node, which hears nothing any more once the node is dead. */
  private final class NetworkLink implements StoreLink, ClusterLayer {
    private final String node;
    private final ClusterLayer layer;
    private volatile long session;
    private volatile boolean abandoned;

    NetworkLink(NodeSetup setup) {
      node = setup.node();
      layer = open(setup);
    }

    @Override
    public ClusterLayer layer() {
      return this;
    }

    @Override
    public void start(Consumer<? super Input.FromLayer> mailbox) {
      layer.start(input -> {
        if (input instanceof Input.Connected connected) {
          session = connected.session();
        }
        if (!abandoned) {
          mailbox.accept(input);
        }
      });
    }

    @Override
    public void execute(Effect.ToLayer effect) {
      layer.execute(effect);
    }

    @Override
    public void cutOff() {
      store.cutOff(node);
    }

    @Override
    public void reconnect() {
      store.heal(node);
    }

    @Override
    public void expire() {
      if (session == 0) {
        throw new HaException(node + " is not connected");
      }
      store.expire(session);
    }

    @Override
    public void pause() {
      store.hold(node);
    }

    @Override
    public void resume() {
      store.heal(node);
    }

    @Override
    public void abandon() {
      abandoned = true;
      store.cutOff(node);
      close();
    }

    /** Closes the connection on a thread of its own, because that takes a while. */
    @Override
    public void close() {
      Thread.ofPlatform().name(node + "-close").daemon().start(layer::close);
    }
  }
}
