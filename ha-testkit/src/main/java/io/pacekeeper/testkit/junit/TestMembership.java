package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.Controller;
import io.pacekeeper.core.controller.state.DecisionRequests;
import io.pacekeeper.core.fencing.DeviceActions;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.runtime.AbstractMembership;
import io.pacekeeper.runtime.IllegalTransitions;
import io.pacekeeper.runtime.LocalView;
import io.pacekeeper.runtime.NodeLoop;
import io.pacekeeper.runtime.NodeSetup;
import io.pacekeeper.runtime.log.LogContext;
import io.pacekeeper.runtime.operation.NodeCheckpoints;
import io.pacekeeper.runtime.operation.OperationRunner;
import io.pacekeeper.runtime.operation.ThreadedOperationRunner;
import io.pacekeeper.testkit.store.PeerNetwork;
import io.pacekeeper.testkit.time.ProcessTimeline;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One stay of a node in the cluster, from its start until it leaves or is killed: the controller of
 * the production runtime, in the time of the test. Its methods are called on the nodes' thread.
 */
final class TestMembership extends AbstractMembership {
  private static final Logger LOG = LoggerFactory.getLogger(TestMembership.class);

  /** How long a node thinks about what it hears. */
  private static final long STEP_NANOS = 10_000;

  /** How long the end of the session is under way. */
  private static final long GOODBYE_NANOS = 1_000_000;

  /** What the nodes of a test share, and what they tell it. */
  interface Surroundings {
    ServiceRecord record();

    Dependencies dependencies();

    PeerNetwork peers();

    /** Returns, by node, the process that has stopped everything without releasing its lease. */
    Map<String, String> stopped();

    /** Returns whether the test wants this monitor to fail. */
    boolean failsMonitor(String resource, String node);

    /** Returns whether the success of a fencing device is to kill its node. */
    boolean switchesOff();

    /** Kills a node, if it runs. Only for the nodes' thread. */
    void switchOff(String node, String device);
  }

  private final Surroundings surroundings;
  private final String node;
  private final ProcessTimeline timeline;
  private final StoreLink link;
  private final PeerNetwork.Port port;
  private final ServiceThreads threads;
  private final World world;
  private final TestWatchdog watchdog;
  private final ThreadedOperationRunner operations;
  private final Controller controller;
  private final NodeLoop loop;
  private final Runnable onEnd;

  /** The services that have begun to start and have not stopped. Guarded by itself. */
  private final Deque<WatchedAgent> running = new ArrayDeque<>();

  private boolean stepping;
  private long wakeDue = Long.MAX_VALUE;

  /**
   * Creates the membership of a node.
   *
   * @param number how many memberships nodes had before
   * @param threads call the services
   * @param onEnd called when the node has left or is dead
   */
  TestMembership(
      TestNode owner,
      World world,
      Surroundings surroundings,
      NodeSetup setup,
      List<Resource> resources,
      int number,
      ServiceThreads threads,
      Runnable onEnd) {
    super(owner, world.clock());
    this.surroundings = surroundings;
    this.node = setup.node();
    this.onEnd = onEnd;
    this.timeline = new ProcessTimeline(world.timeline());
    this.link = world.connect(setup, timeline);
    this.port = surroundings.peers().port(node, timeline);
    this.threads = threads;
    threads.follow(world, timeline);
    this.world = world;
    this.watchdog = new TestWatchdog(world, this::halted);
    this.operations =
        new ThreadedOperationRunner(
            new LogContext(setup.cluster(), node),
            setup.options().lease(),
            watchdog,
            threads,
            active,
            observers);
    resources.forEach(this::register);
    ControllerOptions options =
        new ControllerOptions(
                node,
                "localhost",
                number,
                "test",
                new Incarnations(node + "-" + number)::next,
                resources.stream().map(Resource::definition).toList(),
                setup.fencing().definition(),
                setup.options())
            .withDeviceActions(DeviceActions.of(setup.fencing().devices()));
    this.controller = new Controller(options, IllegalTransitions::log);
    this.loop =
        new NodeLoop(
            controller,
            new NodeLoop.Handlers(
                link.layer(),
                new WaitingRunner(),
                new DeviceCaller(setup.fencing().devices(), threads, world, surroundings),
                watchdog,
                () -> new Input.Measured(0, 0),
                (request, mailbox) ->
                    mailbox.accept(DecisionRequests.answer(request, Scheduler::schedule)),
                this::heard,
                (run, took) -> observers.decided(took),
                locator::update,
                knowledge ->
                    known =
                        new LocalView(knowledge, watchdog::remainingNanos, world.clock()::nanoTime),
                this::finished,
                port),
            world.clock(),
            () -> world.soon(this::wake));
    resources.forEach(resource -> NodeCheckpoints.announce(resource, loop::post));
    if (setup.peers().isOn()) {
      port.open(node + "-" + number, setup.peers().limit(), loop::post);
    }
  }

  private static final class Incarnations {
    private final String first;
    private int count;

    Incarnations(String first) {
      this.first = first;
    }

    String next() {
      return first + "." + ++count;
    }
  }

  /** Gives interrupted operations the time to return. */
  private final class WaitingRunner implements OperationRunner {
    @Override
    public void run(Effect.RunOperation operation, Consumer<? super Input> mailbox) {
      operations.run(operation, mailbox);
    }

    @Override
    public void interrupt(long id) {
      interrupt(new Effect.InterruptOperation(id));
    }

    @Override
    public void interrupt(Effect.InterruptOperation interruption) {
      operations.interrupt(interruption);
      threads.awaitInterrupted();
    }

    @Override
    public void giveUp(long id) {
      operations.giveUp(id);
    }

    @Override
    public void askBegun(long id, Consumer<? super Input> mailbox) {
      operations.askBegun(id, mailbox);
    }

    @Override
    public void ask(long question, Consumer<? super Input> mailbox) {
      operations.ask(question, mailbox);
    }

    @Override
    public void revoke(Effect.RevokeActivation revocation) {
      operations.revoke(revocation);
    }

    @Override
    public void tell(Effect.OfCheckpoints news) {
      operations.tell(news);
    }

    @Override
    public void tellJob(Effect.ToJob news) {
      operations.tellJob(news);
    }
  }

  @Override
  protected void begin() {
    // The first call of locate cannot wait for the reports on virtual time.
    loop.post(new Input.LocationsWanted());
    String stopped = surroundings.stopped().get(node);
    if (stopped != null) {
      loop.post(new Input.ProcessesEnded(Set.of(stopped)));
    }
    link.layer().start(loop::post);
    wake();
  }

  String node() {
    return node;
  }

  StoreLink link() {
    return link;
  }

  void cutOff() {
    link.cutOff();
    port.setCutOff(true);
  }

  void reconnect() {
    link.reconnect();
    port.setCutOff(false);
  }

  boolean isJoined() {
    return joined.isDone() && !isOver();
  }

  /** Returns whether it has left or is dead. */
  boolean isOver() {
    return ended.isDone();
  }

  CompletionStage<Void> whenOver() {
    return ended.copy();
  }

  @Override
  protected void register(Resource resource) {
    surroundings.dependencies().add(resource.definition());
    operations.add(
        Resource.of(
            resource.definition(), () -> new WatchedAgent(resource, this, surroundings.record())));
  }

  @Override
  protected void unregister(String resource) {
    operations.remove(resource);
  }

  @Override
  protected void post(Input input) {
    if (input instanceof Input.JobTurnedOff off) {
      surroundings.dependencies().addTurnedOff(off.job());
    }
    loop.post(input);
  }

  void pause() {
    if (!isOver() && !timeline.isPaused()) {
      timeline.pause();
      link.pause();
      world.timeline().after(Math.max(0, watchdog.remainingNanos()), this::outliveLease);
    }
  }

  /** Its idle jobs may start elsewhere although it is not killed, and begin no further run here. */
  private void outliveLease() {
    if (timeline.isPaused() && watchdog.remainingNanos() <= 0) {
      running().stream().filter(WatchedAgent::isJobWithoutGrace).forEach(WatchedAgent::die);
    }
  }

  void resume() {
    if (!isOver() && timeline.isPaused()) {
      timeline.resume();
      link.resume();
    }
  }

  /** Ends at once, without a call of any service. */
  void die(String reason) {
    if (!isOver()) {
      surroundings.record().say(node + ": " + reason);
      timeline.end();
      link.abandon();
      watchdog.end();
      // First, or a thread could be found working while its service is not active any more.
      threads.kill();
      running().forEach(WatchedAgent::die);
      operations.close();
      end();
    }
  }

  private void end() {
    onEnd.run();
    ended.complete(null);
  }

  /**
   * Stops what is left of the services of a dead node, so that nothing of them outlives the test.
   */
  void cleanUp() {
    for (WatchedAgent left : running()) {
      threads.execute(() -> {
        try {
          left.stop();
        } catch (Throwable e) {
          LOG.debug("{} could not stop what was left of a killed node", node, e);
        }
      });
    }
  }

  boolean failsMonitor(String resource) {
    return surroundings.failsMonitor(resource, node);
  }

  void started(WatchedAgent agent) {
    synchronized (running) {
      running.addFirst(agent);
    }
  }

  void stopped(WatchedAgent agent) {
    synchronized (running) {
      running.remove(agent);
    }
  }

  private List<WatchedAgent> running() {
    synchronized (running) {
      return List.copyOf(running);
    }
  }

  private void halted(Effect.@Nullable Halt halt) {
    if (isOver()) {
      return;
    }
    if (halt == null && timeline.isPaused()) {
      die("killed by its companion, because it was paused for longer than its lease");
      return;
    }
    String why =
        halt == null ? "its lease has ended, and a service has not stopped in time" : halt.reason();
    String resource = halt == null ? null : halt.resource();
    String active = resource == null ? operations.whereabouts().active() : "";
    String places = operations.whereabouts().places(resource);
    surroundings
        .record()
        .fail(
            node
                + " would have halted its JVM: "
                + why
                + (active.isEmpty() ? "" : "; active: " + active)
                + (places.isEmpty() ? "" : "; " + places));
    die("halted");
  }

  @Override
  protected void heard(ClusterEvent event) {
    surroundings.record().say(node + ": " + event.describe());
    // Log only warnings about the configuration, which point to mistakes in the application. Other
    // warnings come from the faults that the test injects.
    if (event instanceof ClusterEvent.Warned warned
        && warned.kind() == Warning.Kind.CONFIGURATION) {
      LOG.warn("node={} {}", node, warned.warning());
    }
    super.heard(event);
  }

  private void finished(String reason) {
    if (controller.hasStoppedUnheard()) {
      surroundings.stopped().put(node, controller.process());
    }
    link.layer().close();
    operations.close();
    if (!leaving) {
      surroundings.record().fail(node + " ended by itself: " + reason);
    }
    timeline.after(
        GOODBYE_NANOS,
        () -> {
          timeline.end();
          watchdog.end();
          end();
        });
  }

  private void wake() {
    if (!stepping) {
      stepping = true;
      timeline.after(STEP_NANOS, this::step);
    }
  }

  private void step() {
    stepping = false;
    if (loop.runOne()) {
      wake();
      return;
    }
    long at = loop.wakeAtNanos();
    long now = timeline.nanos();
    if (at != Long.MAX_VALUE && (at < wakeDue || wakeDue <= now)) {
      wakeDue = Math.max(at, now);
      timeline.after(wakeDue - now, this::wake);
    }
  }

  /** Returns whether the start of a job waits for a run that may go on elsewhere. */
  boolean awaitsRun() {
    return !isOver() && controller.awaitsRun();
  }
}
