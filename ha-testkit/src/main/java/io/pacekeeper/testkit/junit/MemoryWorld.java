package io.pacekeeper.testkit.junit;

import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.runtime.ClusterLayer;
import io.pacekeeper.runtime.LayerConnections;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.NodeSetup;
import io.pacekeeper.runtime.admin.Waiting;
import io.pacekeeper.testkit.store.NetworkConditions;
import io.pacekeeper.testkit.store.SimulatedStore;
import io.pacekeeper.testkit.store.StoreClient;
import io.pacekeeper.testkit.time.Timeline;
import io.pacekeeper.testkit.time.TimelineCaller;
import io.pacekeeper.testkit.time.VirtualTimeline;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory store, and a simulated clock that advances only while the test waits for something.
 * The nodes' controllers run on the test's thread.
 *
 * <p>The clock advances in small steps even if the test waits for a distant event, such as a health
 * check. The reason is that a controller reveals only its earliest timer, which is usually the next
 * renewal of its lease.
 */
final class MemoryWorld implements World {
  private static final Instant DEFAULT_START = Instant.parse("2026-01-01T00:00:00Z");

  /** The start time must be earlier than this, so that the clock cannot overflow during a test. */
  private static final Instant TOO_LATE = Instant.parse("2200-01-01T00:00:00Z");

  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration ADMIN_TIMEOUT = Duration.ofSeconds(5);
  private static final long CONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** How long, in real time, a test waits for what threads of its own may still do. */
  private static final Duration OTHER_THREADS_TIMEOUT = Duration.ofSeconds(2);

  private static final long LOOK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final VirtualTimeline events = new VirtualTimeline();
  private final Timeline timeline = new ReadableTimeline();
  private final SimulatedStore store =
      new SimulatedStore(timeline, new QuietNetwork(), SESSION_TIMEOUT);
  private final Duration waitTimeout;
  private final Duration stageTimeout;
  private final Instant startTime;
  private final Set<String> cutOff = new HashSet<>();
  private final ReentrantLock turn = new ReentrantLock();
  private final Queue<Runnable> fromOthers = new ConcurrentLinkedQueue<>();

  /** The changes that run beside the test. */
  private final Queue<TimelineCaller> callers = new ConcurrentLinkedQueue<>();

  /** The time. Threads of services read it, too. */
  private volatile long nanos;

  private final Clock clock =
      new Clock() {
        @Override
        public Moment now() {
          long now = nanos;
          return new Moment(now, startTime.plusNanos(now));
        }

        @Override
        public long nanoTime() {
          return nanos;
        }
      };

  /** The thread that has last let time pass. */
  private volatile @Nullable Thread driver;

  private final class ReadableTimeline implements Timeline {
    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public void after(long delayNanos, Runnable action) {
      events.after(
          delayNanos,
          () -> {
            nanos = events.nanos();
            action.run();
          });
    }
  }

  private static final class QuietNetwork extends NetworkConditions {
    @Override
    public long connectNanos() {
      return CONNECT_NANOS;
    }
  }

  /** A builder that only takes settings: the test's own nodes use them. */
  private static final class MemoryNodeBuilder extends NodeBuilder<MemoryNodeBuilder> {
    @Override
    protected MemoryNodeBuilder self() {
      return this;
    }

    @Override
    protected ClusterLayer newLayer(String cluster, String node, LeaseOptions lease) {
      throw new IllegalStateException(
          "the test cluster starts its nodes itself: do not call start, join or build");
    }
  }

  MemoryWorld(Duration waitTimeout) {
    this(waitTimeout, waitTimeout);
  }

  /**
   * Creates a world that waits up to {@code stageTimeout}, in real time, for a {@code
   * CompletionStage} that a service's method returns. Pass zero if only simulated timers complete
   * such stages.
   */
  MemoryWorld(Duration waitTimeout, Duration stageTimeout) {
    this(waitTimeout, stageTimeout, DEFAULT_START);
  }

  MemoryWorld(Duration waitTimeout, Duration stageTimeout, Instant startTime) {
    if (startTime.isBefore(Instant.EPOCH) || !startTime.isBefore(TOO_LATE)) {
      throw new IllegalArgumentException(
          "the clock cannot begin at " + startTime + ": choose a year from 1970 to 2199");
    }
    this.startTime = startTime;
    this.waitTimeout = waitTimeout;
    this.stageTimeout = stageTimeout;
  }

  SimulatedStore store() {
    return store;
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
    return Duration.ofMinutes(5);
  }

  @Override
  public boolean run(Duration atMost, BooleanSupplier until) {
    if (!isTest()) {
      throw new IllegalStateException(
          "a callback of a service cannot let time pass: call this in the test");
    }
    turn.lock();
    try {
      long deadline = System.nanoTime() + OTHER_THREADS_TIMEOUT.toNanos();
      while (!runAll(atMost, until)) {
        if (atMost.isZero() || !awaitOthers(deadline, until)) {
          return false;
        }
      }
      return true;
    } finally {
      turn.unlock();
    }
  }

  @Override
  public void advance(Duration time) {
    turn.lock();
    try {
      runAll(time, () -> false);
    } finally {
      turn.unlock();
    }
  }

  private boolean runAll(Duration atMost, BooleanSupplier until) {
    driver = Thread.currentThread();
    long end = nanos + atMost.toNanos();
    boolean more = true;
    while (more || !fromOthers.isEmpty()) {
      hearOthers();
      if (until.getAsBoolean()) {
        return true;
      }
      more = events.runNext(end);
      nanos = events.nanos();
    }
    return until.getAsBoolean();
  }

  /** Waits for news from threads that the test does not know, while time stands still. */
  private boolean awaitOthers(long deadline, BooleanSupplier until) {
    while (fromOthers.isEmpty() && !until.getAsBoolean()) {
      if (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(this, LOOK_EVERY_NANOS);
    }
    return true;
  }

  private void hearOthers() {
    for (Runnable action = fromOthers.poll(); action != null; action = fromOthers.poll()) {
      action.run();
    }
  }

  @Override
  public void soon(Runnable action) {
    if (turn.isHeldByCurrentThread()) {
      action.run();
    } else {
      fromOthers.add(action);
    }
  }

  @Override
  public <T> T call(Supplier<T> action) {
    if (!isTest()) {
      // The test waits for this thread, so that nothing else happens.
      return action.get();
    }
    turn.lock();
    try {
      return action.get();
    } finally {
      turn.unlock();
    }
  }

  @Override
  public boolean isTest() {
    return !TurnThreads.isCurrent() && !TimelineCaller.isCurrent();
  }

  @Override
  public ServiceThreads newThreads(String node) {
    return new TurnThreads(node, waitTimeout, stageTimeout, this::passUntil);
  }

  private void passUntil(Future<?> answer) {
    if (Thread.currentThread().equals(driver) && !run(maxWait(), answer::isDone)) {
      throw new IllegalStateException("the node does not answer this save: resume it first");
    }
  }

  @Override
  public NodeBuilder<?> newBuilder(String node) {
    return new MemoryNodeBuilder();
  }

  @Override
  public StoreLink connect(NodeSetup setup, Timeline process) {
    StoreClient client = new StoreClient(store, process, setup.node());
    cutOff.remove(setup.node());
    return new MemoryLink(store, client, setup.node(), cutOff);
  }

  @Override
  public LayerConnections adminConnections(NodeSetup setup, Runnable check) {
    return new LayerConnections(
        () -> {
          check.run();
          return newAdminLayer(setup.node());
        },
        ADMIN_TIMEOUT,
        new VirtualWaiting(check));
  }

  private ClusterLayer newAdminLayer(String node) {
    if (TurnThreads.isCurrent()) {
      throw new IllegalStateException(
          "a change lets time pass, which a thread of a service cannot do in memory: use applyAsync, apply it in the test, or run the cluster on ZooKeeper");
    }
    StoreClient client = new StoreClient(store, timeline, node + "-admin");
    if (cutOff.contains(node)) {
      client.breakConnection(0, 0, 0, MemoryLink.FOR_GOOD);
    }
    return client;
  }

  private final class VirtualWaiting implements Waiting {
    /** Throws if the node of the change has ended. */
    private final Runnable check;

    VirtualWaiting(Runnable check) {
      this.check = check;
    }

    @Override
    public void fork(Consumer<Waiting> work) {
      soon(() -> {
        TimelineCaller caller = new TimelineCaller(timeline, this::now, this::isAlive);
        callers.removeIf(TimelineCaller::hasEnded);
        callers.add(caller);
        caller.start(work);
      });
    }

    private boolean isAlive() {
      try {
        check.run();
        return true;
      } catch (IllegalStateException ended) {
        return false;
      }
    }

    @Override
    public Moment now() {
      return clock().now();
    }

    @Override
    public boolean until(Future<?> future, Duration timeout) {
      if (!isTest()) {
        throw new IllegalStateException(
            "an action that follows a change cannot let time pass in memory: use applyAsync");
      }
      turn.lock();
      try {
        return runAll(timeout, future::isDone);
      } finally {
        turn.unlock();
      }
    }

    @Override
    public void pause(Duration length) {
      advance(length);
    }
  }

  @Override
  public ClusterView view() {
    Instant now = clock().now().wall();
    return call(() -> ClusterView.of("ZooKeeper", store.readAll(), store.leaseTimes(now), now));
  }

  @Override
  public void close() {
    hearOthers();
    callers.forEach(TimelineCaller::kill);
    store.close();
  }

  private record MemoryLink(
      SimulatedStore store, StoreClient layer, String node, Set<String> unreachable)
      implements StoreLink {
    private static final long FOR_GOOD = TimeUnit.DAYS.toNanos(3_650);

    @Override
    public void cutOff() {
      unreachable.add(node);
      layer.breakConnection(0, 0, 0, FOR_GOOD);
    }

    @Override
    public void reconnect() {
      unreachable.remove(node);
      layer.makeReachable();
    }

    @Override
    public void expire() {
      store.expire(layer.session());
    }

    @Override
    public void pause() {
      layer.pause();
    }

    @Override
    public void resume() {
      layer.resume();
    }

    @Override
    public void abandon() {
      layer.abandon();
    }
  }
}
