package io.pacekeeper.simulator.cluster;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.Controller;
import io.pacekeeper.core.scheduler.SchedulerDecision;
import io.pacekeeper.runtime.LocalView;
import io.pacekeeper.runtime.NodeLoop;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.testkit.store.PeerNetwork;
import io.pacekeeper.testkit.store.StoreClient;
import io.pacekeeper.testkit.time.ProcessTimeline;
import io.pacekeeper.testkit.time.SkewedClock;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One process of a node: the production loop and controller, on simulated hands. It can be paused
 * and killed at any moment, and is never resurrected: a restart makes another one.
 */
public final class SimulatedProcess {
  private static final long MICRO = 1_000;

  private final SimulatedCluster cluster;
  private final String name;
  private final String node;
  private final SkewedClock clock;
  private final ProcessTimeline timeline;
  private final SeededRandom random;
  private final StoreClient layer;
  private final SimulatedWatchdog watchdog;
  private final CompanionSupervisor companionSupervisor;
  private final SimulatedOperations operations;
  private final SimulatedCheckpoints checkpoints;
  private final NodeLoop loop;
  private String incarnation;
  private int incarnations;
  private boolean stepping;
  private long wakeDue = Long.MAX_VALUE;
  private @Nullable SchedulerDecision lastDecision;
  private Effect.Located located = new Effect.Located(List.of());
  private @Nullable LocalView view;

  SimulatedProcess(SimulatedCluster cluster, SimulatedNode node, int number) {
    this.cluster = cluster;
    this.node = node.name();
    this.name = node.name() + "/" + number;
    this.incarnation = name + ".0";
    this.clock = node.clock();
    this.random = cluster.random();
    this.timeline = new ProcessTimeline(cluster.queue());
    this.layer = new StoreClient(cluster.store(), timeline, name);
    layer.checkPromotions(this.node, clock);
    ControllerOptions options = cluster.controller(this.node, number, this::draw);
    this.companionSupervisor = new CompanionSupervisor(cluster, this, timeline);
    long killBudget = options.lease().killBudget().toNanos();
    this.watchdog =
        new SimulatedWatchdog(timeline, clock, random, killBudget, companionSupervisor, this::end);
    this.checkpoints =
        new SimulatedCheckpoints(cluster, name, timeline, input -> loop().post(input));
    this.operations =
        new SimulatedOperations(
            name,
            timeline,
            watchdog,
            companionSupervisor::permits,
            cluster.behaviour(),
            cluster.ledger(),
            cluster.hosts(),
            checkpoints,
            cluster::happen);
    PeerNetwork.Port port = cluster.peers().network().port(this.node, timeline);
    this.loop =
        new NodeLoop(
            new Controller(options),
            new NodeLoop.Handlers(
                layer,
                cluster.runnerOf(this),
                new SimulatedFencer(
                    name,
                    timeline,
                    clock,
                    () -> watchdog.permits(Operation.START),
                    cluster.devices()),
                watchdog,
                node::measure,
                (request, mailbox) -> cluster.scheduler().decide(request, timeline, mailbox),
                event -> cluster.happen(new Happening.Told(name, event)),
                (run, took) -> scheduled(run),
                found -> located = found,
                known -> view = new LocalView(known, watchdog::remainingNanos, clock::nanoTime),
                this::finished,
                port),
            clock,
            this::wake);
    options.resources().forEach(checkpoints::declare);
    Duration limit = cluster.peers().limit(this.node);
    if (limit != null) {
      port.open(name, limit, loop::post);
    }
  }

  private void scheduled(SchedulerDecision decision) {
    if (decision.isNewsAfter(lastDecision)) {
      lastDecision = decision;
      cluster.happen(new Happening.Scheduled(name, decision));
    }
  }

  void start() {
    cluster.happen(new Happening.ProcessStarted(name, node));
    companionSupervisor.start();
    layer.start(loop::post);
    wake();
  }

  public String name() {
    return name;
  }

  /** Returns its id in the cluster, which is that of its first incarnation. */
  String id() {
    return name + ".1";
  }

  String incarnation() {
    return incarnation;
  }

  public ProcessTimeline timeline() {
    return timeline;
  }

  /** Returns the time until the node stops everything for want of a lease. */
  public Duration untilForcedStop() {
    return Duration.ofNanos(Math.max(0, watchdog.stopNanos()));
  }

  /** Returns the time until the permissions of its services end; negative after that. */
  public Duration remaining() {
    return Duration.ofNanos(watchdog.remainingNanos());
  }

  /** Returns whether only the promises of its peers keep it from stopping everything. */
  public boolean runsOnPromises() {
    return watchdog.stopNanos() > 0 && !watchdog.permits(Operation.START);
  }

  public SkewedClock clock() {
    return clock;
  }

  public CompanionSupervisor companionSupervisor() {
    return companionSupervisor;
  }

  /** Returns the production loop, with all that the node keeps. */
  public NodeLoop loop() {
    return loop;
  }

  /** Returns what the node has last told its application of where services are. */
  public Effect.Located located() {
    return located;
  }

  /** Returns what the node has last told its application of itself, or null if nothing. */
  public @Nullable LocalView view() {
    return view;
  }

  public StoreClient layer() {
    return layer;
  }

  public SimulatedOperations operations() {
    return operations;
  }

  public void post(Input input) {
    timeline.after(
        0,
        () -> {
          if (input instanceof Input.ResourceAdded added) {
            checkpoints.declare(added.definition());
          }
          loop.post(input);
        });
  }

  boolean isAlive() {
    return !timeline.isOver();
  }

  boolean isPaused() {
    return timeline.isPaused();
  }

  /** Returns whether what it runs can act; see {@code World.canAct}. */
  boolean canAct() {
    return isAlive() && !(isPaused() && watchdog.isOver() && !companionSupervisor.guards());
  }

  /** Returns whether the lease gives the incarnation a right to be active still. */
  boolean mayBeActive(String asked) {
    return isAlive() && asked.equals(incarnation) && watchdog.hasValidLease();
  }

  /** Returns how much it has done: what it heard, thought, sent and ran. */
  public long steps() {
    return timeline.events();
  }

  /** Has something happen to it when it has done so much more. */
  public void strikeAfter(long moreSteps, Runnable whatHappens) {
    timeline.strikeAfter(moreSteps, whatHappens);
  }

  public void pause() {
    if (isAlive() && !isPaused()) {
      timeline.pause();
      layer.pause();
      checkpoints.paused();
      cluster.happen(new Happening.ProcessPaused(name));
    }
  }

  /**
   * Lets it go on where it was, after its guard.
   *
   * @param connectionLost whether it takes its connection for lost before it reads what has arrived
   */
  public void resume(boolean connectionLost) {
    if (!isAlive() || !isPaused()) {
      return;
    }
    if (watchdog.isOver()) {
      // Threads in the middle of something run until the guard's does, which ends them all.
      operations.write();
    }
    watchdog.look();
    if (!isAlive()) {
      return;
    }
    if (connectionLost) {
      layer.breakConnection(0, 0, 0, 0);
    }
    timeline.resume();
    layer.resume();
    cluster.happen(new Happening.ProcessResumed(name));
  }

  /** Is gone at once, with everything that it ran. */
  public void end(String reason) {
    if (isAlive()) {
      timeline.end();
      layer.abandon();
      cluster.happen(new Happening.ProcessEnded(name, reason));
      companionSupervisor.jvmEnded();
      cluster.ended(this);
    }
  }

  /** Has left: closes the session and ends. */
  private void finished(String reason) {
    layer.close();
    companionSupervisor.dismiss();
    timeline.after(random.between(MICRO, 1_000 * MICRO), () -> end("it has finished: " + reason));
  }

  private String draw() {
    incarnation = name + "." + ++incarnations;
    return incarnation;
  }

  private void wake() {
    if (!stepping) {
      stepping = true;
      timeline.after(random.between(5 * MICRO, 300 * MICRO), this::step);
    }
  }

  private void step() {
    stepping = false;
    if (loop.runOne()) {
      wake();
      return;
    }
    long at = loop.wakeAtNanos();
    if (at != Long.MAX_VALUE) {
      long due = Math.max(clock.driverNanosAt(at), timeline.nanos());
      if (due < wakeDue || wakeDue <= timeline.nanos()) {
        wakeDue = due;
        timeline.after(due - timeline.nanos(), this::wake);
      }
    }
  }
}
