package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.NodeSetup;
import io.pacekeeper.runtime.admin.Administration;
import io.pacekeeper.testkit.store.PeerNetwork;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A cluster for tests: its nodes run the services of an application in this JVM, and the test can
 * make the nodes fail. {@link HaCluster} creates one for each test.
 *
 * <p>Everything that would halt a JVM in production, such as a stop that fails, fails the test
 * instead, with the reason: the method that let time pass throws an {@link AssertionError}. The
 * node is gone then, as after {@link #crash}.
 *
 * <p>Only the thread of the test may call these methods.
 */
public final class TestCluster implements AutoCloseable {
  /** The name of the cluster. */
  static final String NAME = "test";

  private static final String ADMIN = "test-admin";

  /** In real time, how long a callback may take. */
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** How long the cluster gets to finish what it has begun. */
  private static final Duration REACTION = Duration.ofSeconds(1);

  private static final String NO_MONITOR =
      " is not monitored: add a method with @Monitor, a check to whileOpen or whileRunning, or monitor(...) to the builder of an agent";

  private static final String OWN_THREADS =
      "create the executor or scheduler in the service, as with Schedulers.newSingle in Reactor";
  private static final String SHARED = "the nodes share that thread, " + OWN_THREADS;

  private final World world;
  private final ServiceRecord record;
  private final Dependencies dependencies = new Dependencies();
  private final Map<String, TestNode> nodes = Collections.synchronizedMap(new LinkedHashMap<>());
  private final List<TestNode> former = new ArrayList<>();
  private final List<String> names = new ArrayList<>();
  private final Set<FailingMonitor> failingMonitors = ConcurrentHashMap.newKeySet();
  private final AtomicInteger memberships = new AtomicInteger();
  private final Map<String, Consumer<? super NodeBuilder<?>>> releases = new HashMap<>();
  private final PeerNetwork peers = new PeerNetwork((from, to) -> List.of(0L));
  private final Map<String, String> stopped = new HashMap<>();
  private volatile boolean switchesOff;
  private boolean closed;

  /** A monitor that is to fail once, on a node or else on any node. */
  private record FailingMonitor(String service, @Nullable String node) {}

  private final class Surroundings implements TestMembership.Surroundings {
    @Override
    public ServiceRecord record() {
      return record;
    }

    @Override
    public Dependencies dependencies() {
      return dependencies;
    }

    @Override
    public PeerNetwork peers() {
      return peers;
    }

    @Override
    public Map<String, String> stopped() {
      return stopped;
    }

    @Override
    public boolean failsMonitor(String resource, String node) {
      return failingMonitors.remove(new FailingMonitor(resource, node))
          || failingMonitors.remove(new FailingMonitor(resource, null));
    }

    @Override
    public boolean switchesOff() {
      return switchesOff;
    }

    @Override
    public void switchOff(String node, String device) {
      TestNode fenced = nodes.get(node);
      TestMembership membership = fenced == null ? null : fenced.currentMembership();
      if (membership != null) {
        membership.die("switched off by " + device);
      }
    }
  }

  TestCluster(int nodes, World world) {
    if (nodes < 1) {
      throw new IllegalArgumentException("a cluster has one node or more, not " + nodes);
    }
    this.world = world;
    this.record = new ServiceRecord(world.clock());
    for (int i = 1; i <= nodes; i++) {
      names.add("node" + i);
    }
  }

  /**
   * Creates an in-memory cluster with simulated time, which passes only while the test waits. Its
   * clock begins on 1 January 2026 at 00:00 UTC.
   */
  public static TestCluster inMemory(int nodes) {
    return new TestCluster(nodes, new MemoryWorld(TIMEOUT));
  }

  /**
   * Creates an in-memory cluster whose clock begins at the given time. Simulating a whole day takes
   * seconds of real time, so to test a job, start the clock a few minutes before the job is due.
   *
   * @param startTime the clock's first time, which must be in a year from 1970 to 2199
   */
  public static TestCluster inMemory(int nodes, Instant startTime) {
    Objects.requireNonNull(startTime, "startTime");
    return new TestCluster(nodes, new MemoryWorld(TIMEOUT, TIMEOUT, startTime));
  }

  /** Creates a cluster on a ZooKeeper server in this JVM, in real time. */
  public static TestCluster onZooKeeper(int nodes) {
    return new TestCluster(nodes, StoreWorld.start());
  }

  /**
   * Starts all nodes, and returns when they have joined.
   *
   * @param application configures each node as the application does in production, but does not
   *     start it; called once for each node, and again when it is {@linkplain #restart started
   *     again}. Create new objects of your services in it, because each node stands for a JVM of
   *     its own. The test cluster ignores the settings for the names of the cluster and the node,
   *     and for companions, alerts and files.
   */
  public void start(Consumer<? super NodeBuilder<?>> application) {
    if (!nodes.isEmpty()) {
      throw new IllegalStateException("the cluster is started already: use restart for a node");
    }
    names.forEach(name -> create(name, application));
    nodes.values().forEach(TestNode::start);
    nodes.values().forEach(TestNode::join);
    record.throwFailure();
  }

  private TestNode create(String name, Consumer<? super NodeBuilder<?>> release) {
    NodeBuilder<?> builder = world.newBuilder(name);
    ServiceThreads threads = world.newThreads(name);
    configure(() -> release.accept(builder), threads);
    // Last, because the application may set its own names, too.
    builder.cluster(NAME).node(name);
    TestNode created =
        new TestNode(
            world,
            new Surroundings(),
            NodeSetup.of(builder),
            threads,
            memberships::incrementAndGet);
    nodes.put(name, created);
    releases.put(name, release);
    return created;
  }

  /** Creates the services on a thread of their node, so that their own threads belong to it. */
  private static void configure(Runnable application, ServiceThreads threads) {
    try {
      CompletableFuture.runAsync(application, threads).join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      throw e;
    }
  }

  /** Returns the names of the nodes: {@code node1} and so on, without those that were replaced. */
  public List<String> nodes() {
    return List.copyOf(names);
  }

  /**
   * Returns a node as its application sees it. After a {@linkplain #restart restart} it is another
   * object. Unlike in production, its {@code status} and {@code explain} also work while it is cut
   * off.
   */
  public HaNode node(String name) {
    return known(name);
  }

  /**
   * Returns an administrator that belongs to no node, with the name {@code test}. While one of its
   * changes waits for the cluster, time passes in the test.
   */
  public ClusterAdmin admin() {
    NodeBuilder<?> builder = world.newBuilder(ADMIN);
    builder.cluster(NAME).node(ADMIN);
    return new Administration(
        world.adminConnections(NodeSetup.of(builder), () -> {}), NAME, "test", null);
  }

  private TestNode known(String name) {
    TestNode node = nodes.get(name);
    if (node == null) {
      throw new IllegalArgumentException(
          names.contains(name)
              ? name + " is not started: call start first"
              : "there is no node " + name + ": the cluster has " + String.join(", ", names));
    }
    return node;
  }

  private TestMembership living(String name) {
    TestMembership membership = known(name).currentMembership();
    if (membership == null) {
      throw new IllegalStateException(name + " does not run: call restart first");
    }
    return membership;
  }

  /**
   * Kills a node, as {@code kill -9} kills a JVM: none of its services is stopped, and the cluster
   * never hears of it again.
   *
   * <p>The objects of the services are still in this JVM, which nothing can kill. Their activations
   * are not valid any more, and their threads are interrupted. At the end of the test their stop is
   * called, so that they release what they hold.
   */
  public void crash(String node) {
    TestMembership membership = living(node);
    act(() -> membership.die("killed by the test"));
  }

  private void act(Runnable action) {
    world.call(() -> {
      action.run();
      return true;
    });
  }

  /** Starts a node again that was killed or has left, with new objects of its services. */
  public void restart(String node) {
    restart(node, Objects.requireNonNull(releases.get(known(node).name())));
  }

  /**
   * Starts a node again with another release of the application. The argument configures the node,
   * as in {@link #start}.
   */
  public void restart(String node, Consumer<? super NodeBuilder<?>> release) {
    TestNode last = known(node);
    if (last.currentMembership() != null) {
      throw new IllegalStateException(node + " runs: crash it first, or let it leave");
    }
    former.add(last);
    join(create(node, release));
  }

  /**
   * Starts another node with the next unused name, and returns that name when the node has joined.
   */
  public String addNode(Consumer<? super NodeBuilder<?>> release) {
    requireStarted();
    String name = "node" + (nodes.size() + 1);
    join(create(name, release));
    return name;
  }

  private void join(TestNode node) {
    if (!names.contains(node.name())) {
      names.add(node.name());
    }
    node.join();
    record.throwFailure();
  }

  private void requireStarted() {
    if (nodes.isEmpty()) {
      throw new IllegalStateException("the cluster is not started: call start first");
    }
  }

  /**
   * Deploys a release of the application: one node after the other leaves, and starts again with
   * the new release.
   */
  public void rollOut(Consumer<? super NodeBuilder<?>> release) {
    requireStarted();
    for (String name : nodes()) {
      known(name).close();
      restart(name, release);
      advance(REACTION);
    }
  }

  /**
   * Deploys a release as Kubernetes does: for each node a new one joins, then the old one leaves. A
   * minute passes first, so that the cluster recognizes the new nodes as replacements of the old
   * ones.
   */
  public void rollOutWithNewNames(Consumer<? super NodeBuilder<?>> release) {
    requireStarted();
    advance(REACTION.plusMinutes(1));
    for (String name : nodes()) {
      addNode(release);
      advance(REACTION);
      known(name).close();
      names.remove(name);
      advance(REACTION);
    }
  }

  /**
   * Pauses a node, as a long garbage collection does: the cluster hears nothing of it. If it is not
   * {@linkplain #resume resumed} within its lease, it is killed, as in production, unless it has
   * only idle jobs.
   *
   * <p>Threads that your services have started go on, because a test cannot pause them.
   */
  public void pause(String node) {
    act(living(node)::pause);
  }

  /** Ends a {@linkplain #pause pause}. */
  public void resume(String node) {
    act(living(node)::resume);
  }

  /**
   * Cuts a node off from the store and its peers until it is {@linkplain #reconnect connected
   * again}. It stops its services before its lease ends, and they start on other nodes afterwards.
   */
  public void cutOff(String node) {
    act(living(node)::cutOff);
  }

  /**
   * Cuts a node off from the store alone, until it is {@linkplain #reconnect connected again}. If
   * it has a {@linkplain NodeBuilder#peerPort peer port}, it still reaches its peers.
   */
  public void cutOffFromStore(String node) {
    act(living(node).link()::cutOff);
  }

  /** Connects a node again that was {@linkplain #cutOff cut off}. */
  public void reconnect(String node) {
    act(living(node)::reconnect);
  }

  /** Expires the session of a node in the store, as after a long disturbance. */
  public void expire(String node) {
    act(living(node).link()::expire);
  }

  /**
   * From now on, a fencing device that reports a successful off or reboot also kills its node, as
   * {@link #crash} does. Without this call, a node that is cut off goes on running, as if the
   * device had lied. Use {@link #restart} to bring the node back.
   */
  public void switchOffFencedNodes() {
    switchesOff = true;
  }

  /**
   * Makes the next monitor of a service fail, and gives the cluster a second to react. For a clone,
   * that is the monitor of any instance.
   *
   * @throws IllegalStateException if the service is not active, or has no monitor
   */
  public void failMonitor(String service) {
    if (activeOn(service).isEmpty()) {
      throw new IllegalStateException(service + " is not active: call awaitActive first");
    }
    failOnce(new FailingMonitor(service, null), service + NO_MONITOR);
  }

  /**
   * Makes the next monitor of a service on one node fail, and gives the cluster a second to react.
   * This fails the primary: {@code failMonitor("db", awaitPrimary("db"))}.
   *
   * @throws IllegalStateException if the service is not active there, or has no monitor for its
   *     role
   */
  public void failMonitor(String service, String node) {
    known(node);
    if (!activeOn(service).contains(node)) {
      throw new IllegalStateException(
          "%s is not active on %s: take the node from awaitActive or awaitPrimary"
              .formatted(service, node));
    }
    failOnce(
        new FailingMonitor(service, node),
        primariesOf(service).contains(node)
            ? "the primary of %s is not monitored: add a monitor with role = Role.PROMOTED"
                .formatted(service)
            : service + NO_MONITOR);
  }

  private void failOnce(FailingMonitor monitor, String ifNotMonitored) {
    failingMonitors.add(monitor);
    if (!run(world.maxWait(), () -> !failingMonitors.contains(monitor))) {
      failingMonitors.remove(monitor);
      throw new IllegalStateException(ifNotMonitored);
    }
    advance(REACTION);
  }

  /** Lets time pass. */
  public void advance(Duration time) {
    if (time.isNegative()) {
      throw new IllegalArgumentException("time only goes on, so it cannot advance by " + time);
    }
    world.advance(time);
    record.throwFailure();
  }

  /**
   * Lets time pass until a job is due and that run has succeeded or failed, and returns the run.
   *
   * <p>The run must end within five minutes. To simulate a long run, call {@code
   * run.activation().timer().pause(duration)} in the job's method. To run a job at once, call
   * {@code admin().trigger(job).apply()}. To avoid the long wait for a monthly job, set {@link
   * HaCluster#startTime}.
   */
  public JobStatus.Run advanceToNextRun(String job) {
    return new NextRun(this, world, job).await();
  }

  /** Returns the nodes on which a service is active now. */
  public List<String> activeOn(String service) {
    return nodes.values().stream()
        .filter(node -> node.currentMembership() != null && node.find(service).isPresent())
        .map(TestNode::name)
        .toList();
  }

  /**
   * Waits until a service is active, and returns its node. For a promotable service, that can be a
   * replica: see {@link #awaitPrimary}.
   */
  public String awaitActive(String service) {
    return awaitNode(service, "active", () -> activeOn(service), null);
  }

  /** Waits until a service is active on a node other than {@code from}, and returns that node. */
  public String awaitMove(String service, String from) {
    known(from);
    return awaitNode(service, "active", () -> activeOn(service), from);
  }

  /** Waits until the promotion of a promotable service has returned, and returns its node. */
  public String awaitPrimary(String service) {
    return awaitNode(service, "promoted", () -> primariesOf(service), null);
  }

  /** Waits until a service is promoted on a node other than {@code from}, and returns that node. */
  public String awaitPrimaryMove(String service, String from) {
    known(from);
    return awaitNode(service, "promoted", () -> primariesOf(service), from);
  }

  private List<String> primariesOf(String service) {
    return activeOn(service).stream()
        .filter(node -> known(node).role(service).equals(Optional.of(Role.PROMOTED)))
        .toList();
  }

  private String awaitNode(
      String service, String state, Supplier<List<String>> found, @Nullable String except) {
    Predicate<String> wanted = node -> !node.equals(except);
    if (!runPatiently(() -> found.get().stream().anyMatch(wanted))) {
      String where = except == null ? "any node" : "another node than " + except;
      throw new AssertionError(
          record.withHistory(
              "%s is not %s on %s within %s minutes. %s"
                  .formatted(
                      service, state, where, world.maxWait().toMinutes(), explain(service))));
    }
    return found.get().stream().filter(wanted).findFirst().orElseThrow();
  }

  private String explain(String service) {
    try {
      return world.view().explain(service).toText();
    } catch (IllegalArgumentException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /**
   * Lets time pass until a condition holds: at most five minutes in memory, and one minute on
   * ZooKeeper. In memory it waits longer if a job cannot start because its run on a lost node may
   * still be going.
   */
  public void await(BooleanSupplier condition) {
    if (!runPatiently(condition)) {
      throw new AssertionError(
          record.withHistory(
              "what the test waits for did not happen within %s minutes"
                  .formatted(world.maxWait().toMinutes())));
    }
  }

  /** The start of a job may wait for the grace of a run on a lost node. */
  private boolean runPatiently(BooleanSupplier until) {
    return run(world.maxWait(), until)
        || (world instanceof MemoryWorld
            && awaitsRun()
            && run(JobRecord.withMargin(JobRecord.MAX_GRACE), until));
  }

  private boolean awaitsRun() {
    return nodes.values().stream()
        .map(TestNode::currentMembership)
        .anyMatch(membership -> membership != null && membership.awaitsRun());
  }

  private boolean run(Duration atMost, BooleanSupplier until) {
    boolean holds = world.run(atMost, () -> record.hasFailed() || until.getAsBoolean());
    record.throwFailure();
    return holds;
  }

  /**
   * Records that a service is now doing work that only its active instance may do. Call this in the
   * test's stand-in for what the service uses, such as a database:
   *
   * <pre>{@code
   * Bank bank = payment -> {
   *   cluster.expectActive("billing");
   *   payments.add(payment);
   * };
   * }</pre>
   *
   * <p>If the service is not active on the calling node, {@link #assertAtMostOneActive} fails. In
   * this way the test detects a service that keeps working after its stop, or that the application
   * has started by itself. You may call this method on any thread that a node's service has
   * started, but not on a pool that the nodes share, such as Reactor's {@code
   * Schedulers.parallel()}.
   *
   * @param service its id, or the name of one shard or numbered instance, such as {@code tenants:3}
   * @throws IllegalStateException if the node was killed, because the code of a killed JVM could
   *     not run any more
   */
  public void expectActive(String service) {
    TurnThreads.NodeThreads threads = TurnThreads.current();
    String thread = Thread.currentThread().getName();
    if (threads == null) {
      throw refusal(
          "no node has started this thread: call expectActive on a thread of the service", thread);
    }
    // The end of a killed service takes the same lock, so it cannot come between the two.
    synchronized (record) {
      if (threads.isClosed() && !closed) {
        if (!record.isActive(service, threads.node())) {
          String problem =
              "expectActive cannot tell the node of the thread %s, which an earlier test has started: %s"
                  .formatted(thread, OWN_THREADS);
          record.failOnce(problem);
          throw new IllegalStateException(problem);
        }
      } else if (threads.isKilled()) {
        throw refusal(threads.node() + " was killed", thread);
      } else {
        record.works(service, threads.node(), "Its thread was " + thread + ". If " + SHARED);
      }
    }
  }

  /**
   * Returns the exception that {@code expectActive} throws. Also adds the problem to any later test
   * failure, because a future or a stream may swallow the exception.
   */
  private IllegalStateException refusal(String problem, String thread) {
    record.note(
        "expectActive has thrown on the thread %s: %s. If %s".formatted(thread, problem, SHARED));
    return new IllegalStateException(problem);
  }

  /**
   * Fails if a service was active on two nodes at the same time, at any moment of the test until
   * now. A service is active from the call of its start until its stop has returned, or until its
   * node is killed. It is also active where {@link #expectActive} was called. For a promotable
   * service, only the promoted instance counts. Each shard or numbered instance counts by itself.
   *
   * @param services the services that must be active only once; none for all
   */
  public void assertAtMostOneActive(String... services) {
    advance(REACTION);
    record.throwDoubles(Arrays.asList(services));
  }

  /**
   * Stops all services and closes the cluster. Closing again has no effect.
   *
   * @throws AssertionError if a service could not be stopped, if a node would have halted its JVM
   *     for another reason and no earlier call on this cluster has reported that, or if a
   *     constraint names a resource that no node has ever declared
   */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    try {
      List<TestMembership> leaving = new ArrayList<>();
      for (TestNode node : nodes.values()) {
        TestMembership membership = node.currentMembership();
        if (membership != null) {
          leaving.add(membership);
        }
        former.add(node);
      }
      world.call(() -> {
        for (TestMembership membership : leaving) {
          membership.resume();
          membership.reconnect();
          membership.leave("the test is over");
        }
        return true;
      });
      world.run(world.maxWait(), () -> leaving.stream().allMatch(TestMembership::isOver));
      former.forEach(TestNode::cleanUp);
    } finally {
      world.close();
    }
    dependencies.problem().ifPresent(record::fail);
    record.throwFailure();
  }

  /** Returns the last events of the cluster. */
  @Override
  public String toString() {
    return record.withHistory("a test cluster of " + names.size() + " nodes");
  }
}
