package io.pacekeeper.runtime;

import com.google.common.collect.Ordering;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.JoinException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.NodeKnowledge;
import io.pacekeeper.core.controller.engine.Controller;
import io.pacekeeper.core.document.LeaseTimes;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.SchedulerDecision;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.StoreClock;
import io.pacekeeper.runtime.companion.LaunchMechanism;
import io.pacekeeper.runtime.external.AgentHost;
import io.pacekeeper.runtime.fencing.DeviceCalls;
import io.pacekeeper.runtime.fencing.DeviceMonitors;
import io.pacekeeper.runtime.fencing.FencingSettings;
import io.pacekeeper.runtime.fencing.ThreadedFencer;
import io.pacekeeper.runtime.health.CpuThrottling;
import io.pacekeeper.runtime.health.JvmHealthGauges;
import io.pacekeeper.runtime.lease.LeaseWatchdog;
import io.pacekeeper.runtime.log.SafeLog;
import io.pacekeeper.runtime.operation.NodeCheckpoints;
import io.pacekeeper.runtime.operation.OperationThreads;
import io.pacekeeper.runtime.operation.ThreadedOperationRunner;
import io.pacekeeper.runtime.peer.PeerPort;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One membership of a node in the cluster, from its start until it has left. It owns the loop, the
 * threads and the connection to the store, and closes them when it ends.
 */
final class NodeMembership extends AbstractMembership {
  private static final SafeLog LOG = new SafeLog(NodeMembership.class);
  private static final Duration KEEP_IDLE_THREADS = Duration.ofSeconds(30);

  /** How often a waiting join looks whether the node has announced another wait. */
  private static final Duration JOIN_TURN = Duration.ofMillis(200);

  /** How often a leaving node looks for callbacks that have called {@code System.exit}. */
  private static final Duration LOOK_FOR_EXITS = Duration.ofMillis(100);

  private final RuntimeSettings settings;
  private final Consumer<? super SchedulerDecision> onDecision;
  private final Consumer<@Nullable HaException> onEnd;
  private final NodeCompanion companion;
  private final boolean runsAgents;
  private final PauseCover pauses;
  private final DeathProofs proofs;
  private final Controller controller;
  private final LeaseWatchdog watchdog;
  private final CpuThrottling throttling;
  private final OperationThreads threads;
  private final ThreadedOperationRunner runner;
  private final @Nullable AgentHost agents;
  private final DeviceCalls deviceCalls;
  private final DeviceMonitors deviceMonitors;
  private final ClusterLayer layer;
  private final WarmupThread warmup;
  private final DecisionThread decisions;
  private final NodeThread thread;
  private final NodeLoop loop;
  private final ClusterReader reader;
  private final AgentRequests agentRequests;
  private final SeenRenewals renewals = new SeenRenewals();

  /** The thread that ends this membership. */
  private final AtomicReference<@Nullable Thread> ending = new AtomicReference<>();

  /** Completes when everything has stopped but what ends with the JVM. */
  private final CompletableFuture<Void> exiting = new CompletableFuture<>();

  private volatile Duration promised = Duration.ZERO;
  private volatile @Nullable PeerPort peers;

  /** Why the controller has finished, or null if it has not. */
  private volatile @Nullable String finishedBy;

  /** Whether the callback knows of the end. Only the ending thread uses it. */
  private boolean endReported;

  /**
   * Creates a membership; {@link #begin} starts it.
   *
   * @param onDecision receives each decision of the scheduler, on the loop's thread
   * @param onEnd called when the membership has ended, with the cause if the application did not
   *     ask for it
   */
  NodeMembership(
      RuntimeNode owner,
      RuntimeSettings settings,
      List<Resource> resources,
      Consumer<? super SchedulerDecision> onDecision,
      Consumer<@Nullable HaException> onEnd) {
    super(owner, settings.clock());
    this.layer = settings.layers().get();
    this.runsAgents =
        settings.agents().everything() || resources.stream().anyMatch(NodeMembership::hasAgent);
    if (runsAgents) {
      layer.admitAgents();
    }
    ControllerOptions options = settings.controllerOptions(resources);
    String cluster = settings.cluster();
    this.decisions = new DecisionThread(cluster, Scheduler::schedule);
    this.controller = new Controller(options, IllegalTransitions::log);
    this.settings = settings;
    this.onDecision = onDecision;
    this.onEnd = onEnd;
    this.warmup = new WarmupThread(cluster, options, layer);
    this.companion = NodeCompanion.of(settings, this::post, this::companionWorks);
    this.proofs =
        new DeathProofs(
            "cluster=" + cluster + " node=" + settings.node(),
            DeathProofs.folders(),
            controller.process());
    this.watchdog =
        new LeaseWatchdog(
            cluster,
            settings.clock()::nanoTime,
            settings.halter(),
            haltMessageTimeout(settings.options().lease()),
            companion.outerWatchdog(),
            companion.isRequired());
    this.pauses = new PauseCover(settings, watchdog, this::post);
    this.throttling =
        new CpuThrottling("ha-" + cluster + "-cpu", settings.options().lease().length());
    watchdog.useThrottling(throttling::finding);
    throttling.endWhen(watchdog::isHalting);
    this.threads =
        new OperationThreads(
            cluster,
            3 * settings.options().operationThreads() + LeaseOptions.STOPS_AT_ONCE,
            KEEP_IDLE_THREADS,
            settings.clock()::nanoTime);
    this.runner =
        new ThreadedOperationRunner(
            settings.log(), settings.options().lease(), watchdog, threads, active, observers);
    watchdog.use(runner.whereabouts());
    resources.forEach(runner::add);
    AgentHost.Provider provider = AgentHost.provider();
    this.agents =
        provider == null
            ? null
            : provider.open(settings.node(), settings.agentFolder(), this::setAttribute);
    runner.use(agents);
    runner.share(layer.transactions());
    FencingSettings fencing = settings.fencing();
    this.deviceCalls = new DeviceCalls(cluster, fencing.threads(), KEEP_IDLE_THREADS);
    this.deviceMonitors =
        new DeviceMonitors(settings.node(), fencing, deviceCalls, owner::publish, this::post);
    ThreadedFencer fencer =
        new ThreadedFencer(fencing, deviceCalls, deviceMonitors, watchdog::mayBegin);
    fencer.runAgentsOn(agents);
    this.thread = new NodeThread(cluster, settings.clock(), watchdog, this::loopEnded);
    this.loop =
        new NodeLoop(
            controller,
            new NodeLoop.Handlers(
                layer,
                runner,
                fencer,
                watchdog,
                new JvmHealthGauges(),
                decisions::decide,
                this::heard,
                this::decided,
                locator::update,
                this::knows,
                this::finished,
                this::toPeers),
            settings.clock(),
            thread::wake,
            decisions::aside);
    this.reader = new ClusterReader(settings.node(), loop::read);
    this.agentRequests =
        new AgentRequests(loop::ask, () -> settings.clock().now().wall(), AgentRequests.TIMEOUT);
    if (agents != null) {
      agents.connect(agentRequests);
    }
    resources.forEach(resource -> NodeCheckpoints.announce(resource, loop::post));
  }

  @Override
  protected void begin() {
    String obstacle = companion.obstacle();
    if (obstacle != null) {
      loop.post(new Input.EligibilityChanged(obstacle));
    }
    loop.post(new Input.CompanionChanged(companion.unguarded()));
    if (layer.isStandalone()) {
      loop.post(new Input.Standalone());
    }
    boolean hasTimer = pauses.update(companion.outerWatchdog() != null);
    companion.begin(hasTimer, runsAgents);
    if (leavesProof()) {
      loop.post(new Input.ProcessesEnded(proofs.exchange()));
    }
    thread.start(loop);
    throttling.start();
    deviceCalls.whenBroken(this::fencingBroke);
    deviceMonitors.begin();
    try {
      if (settings.peers().isOn()) {
        peers = PeerPort.open(settings.cluster(), settings.peers(), layer.servers(), this::post);
      }
      layer.whenBroken(this::layerBroke);
      layer.start(this::take);
    } catch (RuntimeException e) {
      end(new HaException(settings.node() + " could not be started", e));
      throw e;
    }
  }

  /** The lock of a standalone node's folder is its proof. */
  private boolean leavesProof() {
    return LaunchMechanism.isLinux() && !layer.isStandalone();
  }

  private void companionWorks(boolean works) {
    var _ = pauses.update(works);
  }

  private void take(Input.FromLayer input) {
    if (input instanceof Input.Connected && joinFailureReason.equals(NO_CONNECTION)) {
      joinFailureReason = "the cluster's store has not answered yet";
    }
    PeerPort port = peers;
    if (input instanceof Input.Connected && port != null) {
      port.storeReached();
    }
    renewals.note(input, settings.clock());
    if (!agentRequests.takes(input)) {
      reader.pass(input, loop::post);
    }
  }

  @Override
  protected void post(Input input) {
    loop.post(input);
  }

  private void toPeers(Effect.OfPeers effect) {
    Objects.requireNonNull(peers).execute(effect);
  }

  @Override
  protected void register(Resource resource) {
    runner.add(resource);
  }

  @Override
  protected void unregister(String resource) {
    runner.remove(resource);
  }

  /** Returns the locator. The first callers wait until it knows the reports. */
  @Override
  ServiceLocator locator() {
    if (!locator.hasReports()) {
      locator.awaitReports(() -> loop.post(new Input.LocationsWanted()), settings.readTimeout());
    }
    return locator;
  }

  /** Reads the cluster's state from its store. */
  ClusterView view() {
    Input.ReadDone read = reader.readWithTimes(settings.readTimeout());
    Moment now = settings.clock().now();
    boolean renews = silence().compareTo(settings.options().lease().renewEvery()) < 0;
    return ClusterView.of(
        stack(), read.documents(), StoreClock.ofNode(read.leaseTimes(), renews, now), now.wall());
  }

  /** Returns the times of the leases among the documents that the controller has. */
  LeaseTimes leaseTimes(List<Stored> documents) {
    return renewals.of(documents, settings.node(), silence(), settings.clock().now());
  }

  /** Returns for how long the renewal of this node's own lease is overdue. */
  private Duration silence() {
    LeaseOptions lease = settings.options().lease();
    Duration overdue =
        lease
            .length()
            .minus(lease.killBudget())
            .minus(lease.renewEvery())
            .minusNanos(Math.max(0, watchdog.remainingNanos()));
    return overdue.isNegative() ? Duration.ZERO : overdue;
  }

  @Override
  void admit(Resource resource) {
    if (hasAgent(resource)) {
      layer.admitAgents();
    }
  }

  private static boolean hasAgent(Resource resource) {
    return !resource.isTurnedOff() && resource.definition().agent() != null;
  }

  String stack() {
    return layer.stack();
  }

  @Nullable String connectionProblem() {
    return layer.connectionProblem();
  }

  @Override
  boolean isLeaving() {
    return leaving || ending.get() != null;
  }

  /**
   * Returns whether the calling thread runs a callback of this membership, and therefore must not
   * wait.
   */
  boolean isCallback() {
    return threads.isCurrent() || deviceCalls.isCurrent() || thread.isCurrent();
  }

  /** Waits until the node has joined. */
  void awaitJoined(Duration timeout) {
    try {
      awaitJoinedOrPromises(timeout);
    } catch (TimeoutException e) {
      String disconnected = layer.whyDisconnected();
      throw new JoinException(
          settings.node(), disconnected == null ? joinFailureReason : disconnected);
    } catch (ExecutionException e) {
      // A refusal has the same message, whether or not it has ended the node by now.
      String refusal = layer.isWaitingInVain() ? layer.whyDisconnected() : null;
      throw new JoinException(settings.node(), refusal == null ? joinFailureReason : refusal);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new JoinException(settings.node(), "the waiting thread was interrupted");
    }
  }

  /** A wait that the node has announced ends by itself, and a restart would only prolong it. */
  private void awaitJoinedOrPromises(Duration timeout)
      throws TimeoutException, ExecutionException, InterruptedException {
    Duration announced = Duration.ZERO;
    Duration limit = timeout;
    for (Duration waited = Duration.ZERO; ; ) {
      Duration turn = Ordering.natural().min(limit.minus(waited), JOIN_TURN);
      try {
        joined.get(turn.toNanos(), TimeUnit.NANOSECONDS);
        return;
      } catch (TimeoutException e) {
        waited = waited.plus(turn);
        Duration news = promised;
        if (!news.equals(announced)) {
          announced = news;
          limit = news.isZero() ? timeout : waited.plus(news).plus(timeout);
        }
        if (waited.compareTo(limit) >= 0 || layer.isWaitingInVain()) {
          throw e;
        }
      }
    }
  }

  /**
   * Waits until the membership has ended, or until only the end of the JVM can end it. After the
   * timeout, halts the JVM if resources are still active. A standalone node goes on leaving
   * instead.
   */
  void awaitEnded(Duration timeout) {
    long until = settings.clock().nanoTime() + timeout.toNanos();
    CompletableFuture<Object> over = CompletableFuture.anyOf(ended, exiting);
    try {
      while (settings.clock().nanoTime() - until < 0) {
        if (isOver(over)) {
          return;
        }
        reportExits();
      }
      if (watchdog.isArmed() && layer.isStandalone()) {
        LOG.warn(
            "cluster={} this node is closed, but keeps its folder until the runs of its jobs have ended",
            settings.cluster());
        return;
      }
      if (watchdog.isArmed()) {
        watchdog.halt(
            "its resources did not stop within "
                + Durations.format(timeout)
                + " while it was leaving");
      }
      end(new HaException(settings.node() + " did not leave within " + Durations.format(timeout)));
    } catch (ExecutionException e) {
      // The membership has ended; its callback has received the cause.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void reportExits() {
    try {
      runner.reportExits(this::post);
    } catch (RuntimeException | LinkageError e) {
      // The stops can still succeed, and one that never returns has a timeout.
      LOG.debug("failed to look for callbacks that have called System.exit", e);
    }
  }

  /** Ends a membership that failed to leave. Halts the JVM if resources are still active. */
  void abort(Throwable cause) {
    // First, so that nothing starts after the check.
    thread.stop();
    thread.awaitEnd();
    if (watchdog.isArmed()) {
      watchdog.haltAfter("it failed to leave while resources were active: ", cause);
    }
    LOG.error("cluster={} this node failed to leave, and stops", settings.cluster(), cause);
    end(new HaException(settings.node() + " failed to leave", cause));
  }

  private static boolean isOver(CompletableFuture<Object> over)
      throws ExecutionException, InterruptedException {
    try {
      over.get(LOOK_FOR_EXITS.toNanos(), TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    }
  }

  private void decided(SchedulerDecision decision, Duration took) {
    observers.decided(took);
    onDecision.accept(decision);
  }

  private void knows(NodeKnowledge knowledge) {
    warmup.giveWay(knowledge.members());
    LocalView now = new LocalView(knowledge, watchdog::remainingNanos, settings.clock()::nanoTime);
    known = now;
    observers.hosts(settings.cluster(), now.hosted());
  }

  @Override
  protected void heard(ClusterEvent event) {
    if (event instanceof ClusterEvent.Joined as) {
      agentRequests.joined(as.incarnation());
      Optional.ofNullable(layer.transactions()).ifPresent(own -> own.joined(as.incarnation()));
      if (leavesProof() && !as.incarnation().equals(controller.process())) {
        // The loop must not wait for a disk.
        LOG.attempt(
            "leave a proof of its death",
            () -> threads.execute(() -> proofs.joinedAgain(as.incarnation())));
      }
      if (!joined.isDone() && settings.warmup()) {
        warmup.begin();
      }
    } else if (event instanceof ClusterEvent.JoinDelayed delayed) {
      promised = delayed.promised().isZero() ? promised : delayed.promised();
    } else if (event instanceof ClusterEvent.JoinRefused) {
      promised = Duration.ZERO;
    }
    super.heard(event);
    if (event instanceof ClusterEvent.Exiting) {
      // Last, because whoever waits for this closes the log of events.
      exiting.complete(null);
    }
  }

  private void finished(String reason) {
    if (controller.hasStoppedUnheard()) {
      proofs.keep();
    }
    finishedBy = reason;
    thread.stop();
  }

  private void layerBroke(HaException cause) {
    finishedBy = cause.getMessage();
    thread.fail(cause);
  }

  private void fencingBroke(Throwable cause) {
    try {
      finishedBy = "a thread for fencing has failed"; // Even a constant needs memory at first.
    } finally {
      thread.fail(cause);
    }
  }

  private void loopEnded(@Nullable Throwable failure) {
    String reason = finishedBy;
    String unasked = settings.node() + " ended by itself: ";
    if (failure != null) {
      String why = reason == null ? "its controller failed" : reason;
      if (ending.get() == null) {
        LOG.error("cluster={} this node stops: {}", settings.cluster(), why, failure);
      }
      end(new HaException(unasked + why, failure));
    } else if (reason != null) {
      end(leaving ? null : new HaException(unasked + reason));
    }
  }

  /** Closes everything, in the reverse order of its creation. If it throws, call it again. */
  private void end(@Nullable HaException cause) {
    ending.compareAndSet(null, Thread.currentThread());
    if (ending.get() != Thread.currentThread()) {
      return;
    }
    LOG.attempt("end the warm-up", warmup::end);
    thread.stop();
    thread.awaitEnd();
    if (peers != null) {
      LOG.attempt("close the peer port", peers::close);
    }
    LOG.attempt("close the connection to the store", layer::close);
    LOG.attempt("end the thread of the decisions", decisions::close);
    LOG.attempt("end the calls of fencing devices", deviceCalls::close);
    LOG.attempt("end the saves of checkpoints", runner::close);
    LOG.attempt("end the operation threads", threads::close);
    if (agents != null) {
      LOG.attempt("end the calls of agents", agents::close);
    }
    LOG.attempt("close the proofs of its death", proofs::close);
    LOG.attempt("end the companion", companion::end);
    watchdog.close();
    throttling.close();
    if (!endReported) {
      onEnd.accept(cause);
      endReported = true;
    }
    joinFailureReason = cause == null ? "it has left" : String.valueOf(cause.getMessage());
    joined.completeExceptionally(new JoinException(settings.node(), joinFailureReason));
    if (cause == null) {
      ended.complete(null);
    } else {
      ended.completeExceptionally(cause);
    }
  }

  /**
   * Returns how long writing the reason for a halt may delay the halt of the JVM: a quarter of the
   * kill budget. Half of the budget is left for the halt, and a quarter for the companion, which
   * kills the JVM if the halt fails.
   */
  private static Duration haltMessageTimeout(LeaseOptions lease) {
    return lease.killBudget().dividedBy(4);
  }
}
