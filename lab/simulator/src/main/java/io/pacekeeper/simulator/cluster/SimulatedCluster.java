package io.pacekeeper.simulator.cluster;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.operation.OperationRunner;
import io.pacekeeper.simulator.invariant.AtMostOneActive;
import io.pacekeeper.simulator.invariant.ConfirmedSavesSurvive;
import io.pacekeeper.simulator.invariant.DecisionsCanBeRepeated;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.HealedClusterRestsAndServes;
import io.pacekeeper.simulator.invariant.LeaseIsOnlyComparedAndSet;
import io.pacekeeper.simulator.invariant.LostNodesAreFenced;
import io.pacekeeper.simulator.invariant.NoMemberIsSwitchedOff;
import io.pacekeeper.simulator.invariant.NoTermIsTakenFromAHeldLease;
import io.pacekeeper.simulator.invariant.NothingStartsBeforeWhatItNeeds;
import io.pacekeeper.simulator.invariant.NothingStartsWhileUnclean;
import io.pacekeeper.simulator.invariant.OlderTokensAreRefused;
import io.pacekeeper.simulator.invariant.OneCandidateFencesALostDc;
import io.pacekeeper.simulator.invariant.OneWriterPerTerm;
import io.pacekeeper.simulator.invariant.OnlyLostWritesCountAsRollback;
import io.pacekeeper.simulator.invariant.OnlyTheDeadAreConfirmed;
import io.pacekeeper.simulator.invariant.OnlyTheNextStartGetsAState;
import io.pacekeeper.simulator.invariant.OnlyTheOwnerSaves;
import io.pacekeeper.simulator.invariant.OrdersRunOnce;
import io.pacekeeper.simulator.invariant.OutageRevokesNobody;
import io.pacekeeper.simulator.invariant.OutdatedPlansAreNotUsed;
import io.pacekeeper.simulator.invariant.RebootsRunToTheirEnd;
import io.pacekeeper.simulator.invariant.RefusedSavesAreNeverStored;
import io.pacekeeper.simulator.invariant.RequestsAreAnsweredOnce;
import io.pacekeeper.simulator.invariant.StatusShowsStopsForLeases;
import io.pacekeeper.simulator.invariant.TokensGrow;
import io.pacekeeper.simulator.invariant.World;
import io.pacekeeper.testkit.store.SimulatedStore;
import io.pacekeeper.testkit.store.StoreLog;
import io.pacekeeper.testkit.time.SkewedClock;
import io.pacekeeper.testkit.time.VirtualTimeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Several nodes of the production runtime and a store, on one thread and in virtual time, with
 * every invariant checked as things happen. Faults are done to it by whoever holds it.
 */
public final class SimulatedCluster implements World {
  /** More events than that in a second of virtual time mean that something does not rest. */
  private static final int BUSY = 200_000;

  private static final Instant WALL = Instant.parse("2026-01-01T00:00:00Z");

  private record Deployed(
      List<ResourceDefinition> resources, UnaryOperator<NodeOptions> settings) {}

  private final SimulationOptions options;
  private final SeededRandom random;
  private final VirtualTimeline queue = new VirtualTimeline();
  private final RandomConditions conditions;
  private final SimulatedStore store;
  private final SimulatedPeers peers;
  private final ServiceBehaviour behaviour;
  private final DeviceBehaviour deviceBehaviour;
  private final SimulatedPower power =
      new SimulatedPower(queue, call -> powerOff(call.node(), call.device()), this::happen);
  private final FailingScheduler scheduler;
  private final SimulatedHosts hosts = new SimulatedHosts(this);
  private final SimulatedAdministrator administrator = new SimulatedAdministrator(this);
  private final FencedDatabase ledger = new FencedDatabase();
  private final AtMostOneActive alone = new AtMostOneActive();
  private BiPredicate<String, String> idleJobs = (resource, process) -> false;
  private final Set<String> liedAbout = new HashSet<>();
  private final SimulatedHistory history = new SimulatedHistory(this);
  private final HealedClusterRestsAndServes served = new HealedClusterRestsAndServes();
  private final LostNodesAreFenced losses;
  private final RebootsRunToTheirEnd reboots;
  private final NoMemberIsSwitchedOff calls = new NoMemberIsSwitchedOff();
  private final Map<String, SimulatedNode> nodes = new TreeMap<>();
  private Function<SimulatedProcess, OperationRunner> runners = SimulatedProcess::operations;
  private final Map<String, SimulatedProcess> processes = new HashMap<>();
  private final Map<String, Deployed> deployed = new HashMap<>();
  private final List<SimulatedCompanion> companions = new ArrayList<>();
  private @Nullable Duration savesEvery;

  public SimulatedCluster(SimulationOptions options, SeededRandom random) {
    this.options = options;
    this.random = random;
    long tick = options.sessionTimeout().toNanos() / 4;
    this.conditions = new RandomConditions(random, options.servers(), tick);
    this.store = new SimulatedStore(queue, conditions, options.sessionTimeout());
    this.peers = new SimulatedPeers(queue, random);
    this.behaviour = new ServiceBehaviour(random);
    this.deviceBehaviour = new DeviceBehaviour(random);
    this.scheduler = new FailingScheduler(random.fork());
    this.losses = new LostNodesAreFenced(options.fencingTimeouts());
    this.reboots =
        new RebootsRunToTheirEnd(
            options.fencingTimeouts(),
            this::shownStatus,
            device -> deviceBehaviour.actions(device).on());
    history.keep(alone);
    history.keep(new TokensGrow());
    history.keep(new OnlyLostWritesCountAsRollback());
    history.keep(new OnlyTheNextStartGetsAState());
    history.keep(new DecisionsCanBeRepeated());
    history.keep(new OrdersRunOnce());
    history.keep(new OneWriterPerTerm());
    history.keep(new NoTermIsTakenFromAHeldLease());
    history.keep(new OneCandidateFencesALostDc());
    history.keep(new OutdatedPlansAreNotUsed());
    history.keep(new OnlyTheDeadAreConfirmed());
    history.keep(new LeaseIsOnlyComparedAndSet());
    history.keep(new NothingStartsWhileUnclean());
    history.keep(new NothingStartsBeforeWhatItNeeds(options.resources().definitions()));
    history.keep(new OutageRevokesNobody());
    history.keep(new OlderTokensAreRefused());
    history.keep(new RequestsAreAnsweredOnce());
    history.keep(new StatusShowsStopsForLeases(this::shownStatus));
    history.keep(served);
    if (!options.fencing().devices().isEmpty()) {
      history.keep(losses);
      history.keep(reboots);
      history.keep(calls);
    }
    store.observe(this::written);
    for (String name : options.nodeNames()) {
      nodes.put(name, new SimulatedNode(this, name, clock()));
    }
  }

  private SkewedClock clock() {
    long offset = random.between(-1_000_000_000_000L, 1_000_000_000_000L);
    double rate = 1 + options.drift() * (2 * random.unit() - 1);
    return new SkewedClock(
        queue::nanos, offset, rate, wall().plusMillis(random.between(-2_000, 2_000)));
  }

  /** Returns the time by a wall clock that is right. */
  public Instant wall() {
    return WALL.plusNanos(queue.nanos());
  }

  public SimulationOptions options() {
    return options;
  }

  public SeededRandom random() {
    return random;
  }

  public VirtualTimeline queue() {
    return queue;
  }

  public SimulatedStore store() {
    return store;
  }

  public RandomConditions conditions() {
    return conditions;
  }

  public SimulatedPeers peers() {
    return peers;
  }

  public ServiceBehaviour behaviour() {
    return behaviour;
  }

  public SimulatedAdministrator administrator() {
    return administrator;
  }

  /** Returns what runs on the hosts, outside the JVMs. */
  public SimulatedHosts hosts() {
    return hosts;
  }

  /** Returns what the services write to. */
  FencedDatabase ledger() {
    return ledger;
  }

  /**
   * Has the services of new processes keep checkpoints.
   *
   * @param every about how often they save; zero for only in their starts and stops
   */
  public void useCheckpoints(Duration every) {
    if (savesEvery == null) {
      history.keep(new ConfirmedSavesSurvive());
      history.keep(new RefusedSavesAreNeverStored());
      history.keep(new OnlyTheOwnerSaves());
    }
    savesEvery = every;
  }

  @Nullable Duration savesEvery() {
    return savesEvery;
  }

  /** Has new processes run their operations through what this function puts around them. */
  public void wrapOperations(Function<SimulatedProcess, OperationRunner> wrapper) {
    runners = wrapper;
  }

  OperationRunner runnerOf(SimulatedProcess process) {
    return runners.apply(process);
  }

  /** Returns what decides on every DC. */
  public FailingScheduler scheduler() {
    return scheduler;
  }

  /** Has a node run an application of its own from its next start on, with these resources. */
  public void deploy(String node, List<ResourceDefinition> resources) {
    deployed.put(node, new Deployed(resources, usual -> usual.withApplication("of-" + node, 1)));
  }

  /** Sets what a node runs from its next start on, and adds the node if its name is new. */
  public SimulatedNode deploy(
      String node, List<ResourceDefinition> resources, NodeOptions settings) {
    deployed.put(node, new Deployed(resources, usual -> settings));
    return nodes.computeIfAbsent(node, name -> new SimulatedNode(this, name, clock()));
  }

  /** Has a node run the usual resources with a lease of its own, from its next start on. */
  public void setLease(String node, LeaseOptions lease) {
    deployed.put(
        node, new Deployed(options.resources().definitions(), usual -> usual.withLease(lease)));
  }

  ControllerOptions controller(String node, int process, Supplier<String> incarnations) {
    ControllerOptions usual =
        options
            .controller(node, process, incarnations, hosts.definitions())
            .on(hosts.identity(node))
            .withDeviceActions(deviceBehaviour.actions());
    Deployed own = deployed.get(node);
    return own == null
        ? usual
        : new ControllerOptions(
            node,
            usual.host(),
            process,
            usual.version(),
            incarnations,
            own.resources(),
            usual.fencing(),
            own.settings().apply(usual.settings()),
            false,
            usual.machine(),
            usual.deviceActions());
  }

  /** Returns how fencing devices behave. */
  public DeviceBehaviour deviceBehaviour() {
    return deviceBehaviour;
  }

  /** Returns the fencing devices: each switches the host of a node off, with all that it runs. */
  SimulatedFencer.Devices devices() {
    return new SimulatedFencer.Devices(queue, deviceBehaviour, power, this::happen);
  }

  /** Returns whether the invariants still wait for a step of a fencing. */
  public boolean isFencingPending() {
    return calls.isPending() || reboots.isPending(this) || losses.isPending(this);
  }

  /** Returns which hosts the devices have switched off. */
  public SimulatedPower power() {
    return power;
  }

  /** Ends all that runs on a node's host, so that its companion reports nothing either. */
  public void powerOff(String node, String by) {
    node(node).poweredOff();
    hosts.switchOff(node);
    for (SimulatedProcess process : processes()) {
      if (nodeOf(process.name()).equals(node)) {
        process.end("its host was switched off by " + by);
      }
    }
    for (SimulatedCompanion companion : companions()) {
      if (nodeOf(companion.name()).equals(node)) {
        companion.end("its host was switched off");
      }
    }
  }

  /** Has the store {@linkplain SimulatedStore#restore go back} under the nodes. */
  public void restore(SimulatedStore.Backup backup, boolean numbersGoBack) {
    happen(new Happening.StoreWentBack());
    store.restore(backup, numbersGoBack);
  }

  /** {@linkplain SimulatedStore#promote Promotes} a replica, which may lack the last commits. */
  public void promote(SimulatedStore.Backup replica) {
    happen(new Happening.ReplicaPromoted(replica.number()));
    store.promote(replica);
  }

  /** Takes the quorum away from the store's servers, if they have one. */
  public void loseQuorum() {
    if (store.hasQuorum()) {
      happen(new Happening.QuorumLost());
      store.loseQuorum();
    }
  }

  /** Gives it back. */
  public void regainQuorum() {
    if (!store.hasQuorum()) {
      happen(new Happening.QuorumRegained());
      store.regainQuorum();
    }
  }

  public SimulatedHistory history() {
    return history;
  }

  public SimulatedNode node(String name) {
    SimulatedNode node = nodes.get(name);
    if (node == null) {
      throw new IllegalArgumentException("there is no " + name);
    }
    return node;
  }

  public List<SimulatedNode> nodes() {
    return new ArrayList<>(nodes.values());
  }

  /** Returns every process that is there, paused ones included. */
  public List<SimulatedProcess> processes() {
    return processes.values().stream()
        .filter(SimulatedProcess::isAlive)
        .sorted((a, b) -> a.name().compareTo(b.name()))
        .toList();
  }

  /** Writes the configuration, as an administrator does before the first node joins. */
  public void configure() {
    store.write(
        DocumentKey.CONFIG,
        new ConfigDocument(options.cluster(), new TreeMap<>(), new TreeMap<>(), null));
  }

  public void startAll() {
    nodes.values().forEach(SimulatedNode::start);
  }

  public void runFor(Duration duration) {
    runUntil(queue.nanos() + duration.toNanos(), () -> false);
  }

  /**
   * Runs until something holds, looking every tenth of a second; returns whether it came to hold.
   */
  public boolean runUntil(Duration atMost, BooleanSupplier holds) {
    long end = queue.nanos() + atMost.toNanos();
    while (!holds.getAsBoolean()) {
      if (queue.nanos() >= end) {
        return false;
      }
      runUntil(Math.min(end, queue.nanos() + 100_000_000), () -> false);
    }
    return true;
  }

  private void runUntil(long end, BooleanSupplier holds) {
    long second = queue.nanos();
    long done = queue.done();
    while (!holds.getAsBoolean() && queue.runNext(end)) {
      if (queue.nanos() - second > 1_000_000_000) {
        second = queue.nanos();
        done = queue.done();
      } else if (queue.done() - done > BUSY) {
        throw new IllegalStateException("something is busy and does not rest");
      }
    }
  }

  /**
   * Returns what keeps the cluster from being whole, serving every resource and resting, or null.
   */
  public @Nullable String unrest(Duration rest) {
    for (SimulatedNode node : nodes.values()) {
      SimulatedProcess process = node.process();
      Stored stored = stored(DocumentKey.lease(node.name()));
      LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
      if (process == null
          || lease == null
          || lease.state() != LeaseDocument.State.HELD
          || !lease.incarnation().equals(process.incarnation())
          || stored(DocumentKey.member(node.name())) == null) {
        return node.name() + " does not take part, and its lease is " + lease;
      }
    }
    if (hosts.unserved() != null) {
      return hosts.unserved();
    }
    return options.resources().contradictory()
        ? served.difference(store.log().documents().values(), wall(), rest, this)
        : served.missing(options.resources().definitions(), nodes.size(), rest, this);
  }

  SimulatedProcess newProcess(SimulatedNode node, int number) {
    SimulatedProcess process = new SimulatedProcess(this, node, number);
    processes.put(process.name(), process);
    return process;
  }

  void add(SimulatedCompanion companion) {
    companions.removeIf(one -> !one.isAlive());
    companions.add(companion);
  }

  /** Returns every companion that is there, paused ones included. */
  public List<SimulatedCompanion> companions() {
    return companions.stream().filter(SimulatedCompanion::isAlive).toList();
  }

  public void happen(Happening happening) {
    if (happening instanceof Happening.DeviceLies lie) {
      liedAbout.add(lie.incarnation());
    }
    history.happen(happening);
    hosts.observe(happening);
  }

  /** Hears of the end of a process; a supervisor starts the next one after a while. */
  void ended(SimulatedProcess process) {
    SimulatedNode node = node(nodeOf(process.name()));
    if (supervised) {
      queue.after(random.logBetween(10_000_000L, 20_000_000_000L), node::start);
    }
  }

  private boolean supervised = true;

  /** Sets whether a node is started again after its process has ended. */
  public void supervise(boolean nodesAreStartedAgain) {
    supervised = nodesAreStartedAgain;
  }

  @Override
  public long nanos() {
    return queue.nanos();
  }

  @Override
  public boolean canAct(String process) {
    SimulatedProcess known = processes.get(process);
    return known != null && known.canAct();
  }

  /** Sets what tells, of a resource and a process, whether it is a job without a run there. */
  public void idleJobs(BiPredicate<String, String> test) {
    idleJobs = test;
  }

  /** Returns whether a resource is a job that is in no run in this process. */
  public boolean isIdleJob(String resource, String process) {
    return idleJobs.test(resource, process);
  }

  @Override
  public boolean isDormant(String resource, String process) {
    return isIdleJob(resource, process) && !mayBeActive(incarnationOf(process));
  }

  @Override
  public boolean mayBeActive(String incarnation) {
    SimulatedProcess known = processes.get(processOf(incarnation));
    return known != null && known.mayBeActive(incarnation);
  }

  @Override
  public boolean wasLiedAbout(String incarnation) {
    return liedAbout.contains(incarnation);
  }

  @Override
  public String incarnationOf(String process) {
    SimulatedProcess known = processes.get(process);
    return known == null ? "" : known.incarnation();
  }

  @Override
  public boolean isGone(String process) {
    SimulatedProcess known = processes.get(process);
    return known == null || !known.isAlive();
  }

  @Override
  public String processOf(String incarnation) {
    int dot = incarnation.lastIndexOf('.');
    return dot < 0 ? incarnation : incarnation.substring(0, dot);
  }

  @Override
  public String nodeOf(String process) {
    return process.substring(0, process.indexOf('/'));
  }

  public ClusterStatus shownStatus() {
    return ClusterView.of("ZooKeeper", store.readAll(), store.leaseTimes(wall()), wall()).status();
  }

  @Override
  public @Nullable Stored stored(DocumentKey key) {
    return store.log().get(key);
  }

  private void written(StoreLog.Entry entry) {
    if (!entry.changes().isEmpty()) {
      String client = entry.session() == 0 ? null : store.clientOf(entry.session());
      String process = SimulatedAdministrator.CLIENT.equals(client) ? null : client;
      happen(new Happening.Written(entry.zxid(), process, entry.transaction(), entry.changes()));
    }
  }
}
