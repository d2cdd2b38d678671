package io.pacekeeper.runtime;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.NodeKnowledge;
import io.pacekeeper.core.controller.engine.Controller;
import io.pacekeeper.core.scheduler.SchedulerDecision;
import io.pacekeeper.runtime.fencing.Fencer;
import io.pacekeeper.runtime.health.HealthGauges;
import io.pacekeeper.runtime.lease.Watchdog;
import io.pacekeeper.runtime.operation.OperationRunner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The event loop of a node. It takes inputs from the mailbox in order, passes them to the
 * controller together with the current time, and executes the effects that the controller returns.
 *
 * <p>The loop has no thread of its own: in production {@code NodeThread} calls {@link #runOne}; in
 * simulations one thread does so for several loops. Only {@link #post}, {@link #read} and {@code
 * ask} may be called on other threads.
 */
@ToolApi
public final class NodeLoop {
  /**
   * The objects that execute the effects.
   *
   * @param decider has the scheduler run, and passes its answer to the mailbox
   * @param decisions receives each decision of this node as the DC, and how long it took
   * @param peers the peer port
   */
  public record Handlers(
      ClusterLayer layer,
      OperationRunner operations,
      Fencer fencer,
      Watchdog watchdog,
      HealthGauges gauges,
      BiConsumer<Effect.Decide, Consumer<? super Input>> decider,
      Consumer<? super ClusterEvent> events,
      BiConsumer<? super SchedulerDecision, Duration> decisions,
      Consumer<? super Effect.Located> located,
      Consumer<? super NodeKnowledge> known,
      Consumer<? super String> finished,
      Consumer<? super Effect.OfPeers> peers) {}

  /** The most inputs that are passed to the controller together. */
  private static final int MAX_AT_ONCE = 1000;

  private final Controller controller;
  private final Handlers handlers;
  private final Clock clock;
  private final ConcurrentLinkedQueue<Input> mailbox = new ConcurrentLinkedQueue<>();
  private final ConcurrentLinkedQueue<Effect.ToLayer> requests = new ConcurrentLinkedQueue<>();
  private final AtomicInteger fromPeers = new AtomicInteger();
  private final Runnable wakeup;
  private final Executor aside;
  private final UnplacedWarnings unplaced = new UnplacedWarnings();

  /**
   * Creates a loop.
   *
   * @param wakeup called after each post, so that the driver calls {@link #runOne}
   */
  public NodeLoop(Controller controller, Handlers handlers, Clock clock, Runnable wakeup) {
    this(controller, handlers, clock, wakeup, Runnable::run);
  }

  /** Creates a loop that leaves explanations, which cost decisions, to one other thread. */
  NodeLoop(Controller controller, Handlers handlers, Clock clock, Runnable wakeup, Executor aside) {
    this.aside = aside;
    this.controller = controller;
    this.handlers = handlers;
    this.clock = clock;
    this.wakeup = wakeup;
  }

  /** Puts an input in the mailbox. Drops a peer's message if too many wait before a renewal. */
  public void post(Input input) {
    boolean ofPeer = input instanceof Input.FromPeer;
    if (ofPeer && fromPeers.get() >= MAX_AT_ONCE) {
      return;
    }
    mailbox.add(input);
    if (ofPeer) {
      fromPeers.incrementAndGet();
    }
    wakeup.run();
  }

  /**
   * Reads from the store for another component than the controller. The request has a negative
   * number, which the controller never uses. The caller must pick the answer with that number out
   * of the layer's inputs.
   */
  public void read(Effect.Read read) {
    ask(read);
  }

  /** The same for any request. */
  void ask(Effect.ToLayer request) {
    requests.add(request);
    wakeup.run();
  }

  /** Returns whether an input or a request to the store is queued. */
  boolean hasMail() {
    return !mailbox.isEmpty() || !requests.isEmpty();
  }

  /** Handles the next inputs, or a due timer. Returns false if there was nothing to do. */
  public boolean runOne() {
    return runOne(null);
  }

  /**
   * Like {@link #runOne()}, but also tells the controller if {@code pauses} has detected a pause of
   * the JVM. A caller that passes a meter must give it a clock reading at least every {@link
   * PauseMeter#LOOK_EVERY_NANOS}, even while the loop is idle.
   */
  boolean runOne(@Nullable PauseMeter pauses) {
    Effect.ToLayer request = requests.poll();
    if (request != null) {
      handlers.layer().execute(request);
      return true;
    }
    List<Input> inputs = next();
    // Only now: a promise is dated, and counted, by a time after its message has arrived.
    Moment now = clock.now();
    Duration pause = pauses == null ? null : pauses.look(now.nanos());
    if (pause != null) {
      inputs.add(0, new Input.Paused(pause));
    }
    if (inputs.isEmpty()) {
      long wakeAt = controller.wakeAtNanos();
      if (wakeAt == Long.MAX_VALUE || now.nanos() - wakeAt < 0) {
        return false;
      }
      inputs.add(new Input.Tick());
    }
    List<Effect> effects = controller.step(inputs, now);
    arm(effects);
    effects.forEach(effect -> perform(effect, now));
    return true;
  }

  /**
   * Takes the next input, or several of those that pile up in a busy cluster. The controller then
   * considers the consequences only once.
   */
  private List<Input> next() {
    List<Input> inputs = new ArrayList<>();
    for (Input input = mailbox.peek();
        input != null && inputs.size() < MAX_AT_ONCE;
        input = mailbox.peek()) {
      if (!inputs.isEmpty() && !mayShareStep(inputs.get(0), input)) {
        break;
      }
      inputs.add(mailbox.remove());
      if (input instanceof Input.FromPeer) {
        fromPeers.decrementAndGet();
      }
    }
    return inputs;
  }

  /** Removals stay among themselves, because an addition in the same step would hide one. */
  private static boolean mayShareStep(Input first, Input next) {
    return (isFrequent(first) && isFrequent(next))
        || (first instanceof Input.ResourceRemoved && next instanceof Input.ResourceRemoved);
  }

  private static boolean isFrequent(Input input) {
    return input instanceof Input.OperationReturned
        || input instanceof Input.OperationBegun
        || input instanceof Input.ThreadsAnswered
        || input instanceof Input.Committed
        || input instanceof Input.Changed
        || input instanceof Input.Removed
        || input instanceof Input.FromPeer
        || input instanceof Input.ServicePublished
        || input instanceof Input.PromotionScoreSet
        || input instanceof Input.Save
        || input instanceof Input.OfJob
        || input instanceof Input.CheckpointsWanted
        || input instanceof Input.ResourceAdded;
  }

  /** Arms the guard before any other effect, so that nothing starts without its protection. */
  private void arm(List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof Effect.WatchdogDeadlines deadlines && deadlines.armed()) {
        handlers.watchdog().set(deadlines);
      }
    }
  }

  /** Returns when the next timer is due, or {@link Long#MAX_VALUE} if there is none. */
  public long wakeAtNanos() {
    return controller.wakeAtNanos();
  }

  private void prove(Effect.Prove question) {
    try {
      handlers.layer().prove(question, this::post);
    } catch (OutOfMemoryError noThread) {
      post(new Input.Proved(question.request(), false, "it has no thread for that: try again"));
    }
  }

  /** Passes an effect to its handler. Not private, so that a test can pass one of each kind. */
  void perform(Effect effect, Moment begun) {
    switch (effect) {
      case Effect.ToLayer toLayer -> handlers.layer().execute(toLayer);
      case Effect.RunOperation call -> handlers.operations().run(call, this::post);
      case Effect.InterruptOperation interrupt -> handlers.operations().interrupt(interrupt);
      case Effect.GiveUpMonitor hung -> handlers.operations().giveUp(hung.id());
      case Effect.AskBegun ask -> handlers.operations().askBegun(ask.id(), this::post);
      case Effect.RevokeActivation revocation -> handlers.operations().revoke(revocation);
      case Effect.OfCheckpoints news -> handlers.operations().tell(news);
      case Effect.ToJob news -> handlers.operations().tellJob(news);
      case Effect.AskThreads ask -> handlers.operations().ask(ask.question(), this::post);
      case Effect.Measure _ -> post(handlers.gauges().measure());
      case Effect.Decide request -> handlers.decider().accept(request, this::post);
      case Effect.Explain request ->
          aside.execute(() -> unplaced.explain(request, handlers.events()));
      case Effect.Fence fence -> handlers.fencer().fence(fence.call(), this::post);
      case Effect.UseDevices use -> handlers.fencer().use(use.devices());
      case Effect.Prove prove -> prove(prove);
      case Effect.WatchdogDeadlines deadlines -> handlers.watchdog().set(deadlines);
      case Effect.OfPeers ofPeers -> handlers.peers().accept(ofPeers);
      case Effect.Publish publish -> handlers.events().accept(publish.event());
      case Effect.Located located -> handlers.located().accept(located);
      case Effect.Known known -> handlers.known().accept(known.knowledge());
      case Effect.Scheduled scheduled -> {
        Duration took = scheduled.waited().plusNanos(clock.now().nanos() - begun.nanos());
        handlers.decisions().accept(scheduled.decision(), took);
      }
      case Effect.Halt halt -> handlers.watchdog().halt(halt);
      case Effect.Finished finished -> handlers.finished().accept(finished.reason());
    }
  }
}
