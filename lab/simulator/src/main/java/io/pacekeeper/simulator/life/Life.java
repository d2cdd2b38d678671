package io.pacekeeper.simulator.life;

import com.google.common.collect.Iterables;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.admin.SetProperties;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterHistory;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.ServiceTimeline;
import io.pacekeeper.simulator.cluster.Patience;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedAdministrator;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedProcess;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.DecisionsCanBeRepeated;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.NobodyIsFencedWithoutCause;
import io.pacekeeper.simulator.life.Model.State;
import io.pacekeeper.simulator.life.ObservedCalls.Running;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster with its defaults, and what can be done to it. Each step also tells the
 * model.
 */
final class Life {
  /** Longer than the cluster keeps a node that has left, and than two monitors take. */
  private static final Duration QUIET = Duration.ofSeconds(40);

  private static final Duration RESTS_WITHIN = Duration.ofMinutes(2);

  /** How likely a decision is to take seconds, unless the cluster is left alone. */
  private static final double STALLING = 0.03;

  private static final Duration LOOK = Duration.ofSeconds(5);

  /** A stop that begins later than this after the store has gone is not one that was ordered. */
  private static final Duration UNDER_WAY = Duration.ofSeconds(5);

  /** How long after the end of their cause the status may still show the failures. */
  private static final Duration FAILURES_COUNT = Duration.ofMinutes(7);

  /** After so long a node forgets failures, so that a further failure is a relapse. */
  private static final Duration FORGIVEN = Duration.ofMinutes(5);

  private static final Duration SHARDS_AVOID = Duration.ofHours(1);

  /** One life in so many makes each decision twice. That takes a quarter of its time. */
  private static final int REPEATED = 10;

  private static final List<ResourceDefinition> ALL =
      Stream.of(Feature.values()).flatMap(feature -> feature.definitions(0).stream()).toList();

  final SimulatedCluster cluster;
  final Model model = new Model();
  private final ObservedCalls observed = new ObservedCalls();
  private final Judge judge = new Judge(model, observed);
  private final List<StringBuilder> story = new ArrayList<>();
  private final Chronicle chronicle;

  /** The nodes that have stopped their services since the last rest, and when the store went. */
  private final Map<String, Instant> stoppedWithoutStore = new TreeMap<>();

  /** When the database or a sickness last came or went. */
  private @Nullable Duration troubleChanged;

  private Ailment ailment = Ailment.FAILS;

  /** Until when nodes that are well may still have bans from an earlier cause. */
  private Duration bannedUntil = Duration.ZERO;

  /** Until when shards may avoid a node on which they have failed again and again. */
  private Duration avoidedUntil = Duration.ZERO;

  private Duration sickSince = Duration.ZERO;
  private @Nullable Consumer<Rest> observer;

  Life(long seed) {
    cluster = new SimulatedCluster(SimulationOptions.defaults(ALL), new SeededRandom(seed));
    chronicle = new Chronicle(observed, cluster.wall());
    if (seed % REPEATED != 0) {
      cluster.history().omit(DecisionsCanBeRepeated.class);
    }
    cluster.supervise(false);
    cluster.store().observe(any -> model.returned.look(cluster.store().read(DocumentKey.CONFIG)));
    cluster.history().keep(observed);
    cluster.history().keep(new NobodyIsFencedWithoutCause());
    cluster
        .behaviour()
        .lackDatabase((name, operation) ->
            model.databaseAway
                && (operation == Operation.START || operation == Operation.MONITOR)
                && Feature.needsDatabase(InstanceName.resource(name)));
    cluster
        .behaviour()
        .sicken((process, name) ->
            model.worksOn(InstanceName.resource(name), cluster.nodeOf(process))
                ? Optional.empty()
                : Optional.of(ailment.course()));
  }

  void atEachRest(Consumer<Rest> consumer) {
    observer = consumer;
  }

  /** Starts a new line of the story. */
  void tell(String what) {
    story.add(new StringBuilder("%6s s  %s:".formatted(now().toSeconds(), what)));
  }

  private void note(String step) {
    story.getLast().append(' ').append(step).append(';');
  }

  List<String> story() {
    return story.stream().map(StringBuilder::toString).toList();
  }

  Duration now() {
    return Duration.ofNanos(cluster.nanos());
  }

  void pass(Duration time) {
    cluster.runFor(time);
  }

  /** Starts a node, and waits until it has joined, as a readiness probe does. */
  void start(String node, Release release) {
    note(node + " starts");
    NodeOptions settings =
        NodeOptions.DEFAULTS.withApplication(release.application(), release.version());
    cluster.deploy(node, release.definitions(), settings).start();
    model.started(node, release);
    await(node + " does not join", () -> observed.hasJoined(node));
  }

  void leave(String node) {
    note(node + " leaves");
    cluster.node(node).leave();
    await(node + " does not end", () -> cluster.node(node).process() == null);
    model.ended(node, State.LEFT);
  }

  /** Kills the JVM of a node, or its whole host, so that only the lease confirms its death. */
  void crash(String node, boolean withHost) {
    note(node + (withHost ? " loses its host" : " is killed"));
    cluster.happen(new Happening.Fault(node + " crashes"));
    if (withHost) {
      cluster.powerOff(node, "accident");
    } else {
      cluster.node(node).kill();
    }
    crashed(node);
  }

  /** Returns whether a node runs what may run only once, so that it must not pause for long. */
  boolean isBusy(String node) {
    return observed.running().stream()
        .filter(one -> one.node.equals(node))
        .filter(one -> !cluster.isIdleJob(one.id(), process(node).name()))
        .anyMatch(one -> !Feature.resource(one.id()).definition().isAnonymousClone());
  }

  /** Stops the JVM of a busy node at a breakpoint, until its companion has killed it. */
  void debug(String node) {
    note(node + " stops at a breakpoint");
    Instant begin = cluster.wall();
    cluster.happen(new Happening.Fault(node + " pauses"));
    cluster.node(node).pause(RESTS_WITHIN.toNanos(), false);
    await(node + " is not killed", () -> cluster.node(node).process() == null);
    if (!cluster.runUntil(LOOK, () -> chronicle.explainsKill(history(), node, begin))) {
      throw new AssertionError("Past: the history does not say why " + node + " was killed");
    }
    crashed(node);
  }

  private void crashed(String node) {
    model.ended(node, State.CRASHED);
    stoppedWithoutStore.remove(node); // It may not have reported that yet.
  }

  private void await(String otherwise, BooleanSupplier done) {
    if (!cluster.runUntil(RESTS_WITHIN, done)) {
      throw new AssertionError("Runs: " + otherwise);
    }
  }

  void add(String node, String job) {
    note(node + " adds " + job);
    process(node).post(new Input.ResourceAdded(Feature.job(job)));
    model.node(node).declared.put(job, Feature.job(job));
    model.changed();
  }

  void remove(String node, String job) {
    note(node + " removes " + job);
    process(node).post(new Input.ResourceRemoved(job));
    model.node(node).declared.remove(job);
  }

  SimulatedProcess process(String node) {
    SimulatedProcess process = cluster.node(node).process();
    if (process == null) {
      throw new AssertionError("Runs: " + node + " has ended by itself");
    }
    return process;
  }

  void database(boolean away) {
    note(away ? "the database goes" : "the database is back");
    model.databaseAway = away;
    bannedUntil = now().plus(FAILURES_COUNT);
    troubleChanged = now();
  }

  void sicken(List<String> nodes, Ailment how) {
    note("the monitors on " + nodes + " are sick: " + how);
    ailment = how;
    sickSince = now();
    model.sick.addAll(nodes);
    troubleChanged = now();
  }

  void cure() {
    note("all nodes are well");
    model.sick.clear();
    bannedUntil = now().plus(FAILURES_COUNT);
    if (now().minus(sickSince).compareTo(FORGIVEN) > 0) {
      avoidedUntil = bannedUntil.plus(SHARDS_AVOID);
    }
    troubleChanged = now();
  }

  /** Fails unless everything that could run works within a minute. */
  void requireWorkSoon() {
    Duration end = now().plusMinutes(1);
    for (String wrong = judge.runs(); wrong != null; wrong = judge.runs()) {
      if (now().compareTo(end) >= 0) {
        throw new AssertionError(wrong + ", a minute after the cause has gone");
      }
      pass(LOOK);
    }
  }

  void loseStore(Duration time) {
    note("for " + Durations.format(time));
    Instant begin = cluster.wall();
    cluster.loseQuorum();
    cluster.store().dropIfWithoutQuorum();
    pass(UNDER_WAY.compareTo(time) < 0 ? UNDER_WAY : time);
    List<Running> before = observed.running();
    pass(Duration.between(cluster.wall(), begin.plus(time)));
    if (!model.hasTrouble()) {
      before.stream()
          .filter(one -> !observed.running().contains(one))
          .forEach(one -> stoppedWithoutStore.put(one.node, begin));
    }
    cluster.regainQuorum();
  }

  void standby(String node, boolean wanted) {
    note((wanted ? "standby " : "unstandby ") + node);
    administer(SimulatedAdministrator.claim(Claimable.STANDBY, node, wanted));
    if (wanted) {
      model.standby.add(node);
    } else {
      model.standby.remove(node);
    }
    model.changed();
  }

  /** Disables a resource by a claim, or by its target role in the configuration. */
  void disable(String id, boolean byTargetRole) {
    note("disable " + id + (byTargetRole ? " by its target role" : ""));
    if (byTargetRole) {
      override(Map.of(id, new TreeMap<>(Map.of("target-role", "Stopped"))));
    } else {
      administer(SimulatedAdministrator.claim(Claimable.DISABLED, id, true));
      model.returned.disabled(id);
    }
    model.disabled.add(id);
  }

  void enable(String id) {
    note("enable " + id);
    if (ClusterLookup.config(view()).overrides().containsKey(id)) {
      override(Map.of());
    } else {
      administer(SimulatedAdministrator.claim(Claimable.DISABLED, id, false));
    }
    model.disabled.remove(id);
    model.returned.enabled(id);
  }

  /** Stands in for {@code pk resource meta}, which has no verb. */
  private void override(Map<String, SortedMap<String, String>> overrides) {
    ConfigDocument config = ClusterLookup.config(view());
    cluster.store().write(DocumentKey.CONFIG, config.withOverrides(new TreeMap<>(overrides)));
  }

  void maintenance(boolean wanted) {
    note(wanted ? "maintenance begins" : "maintenance ends");
    administer(new SetProperties(new TreeMap<>(Map.of("maintenance-mode", wanted ? "true" : ""))));
    model.maintenance = wanted;
  }

  /** These administrators ask only for what is possible. */
  private void administer(Verb verb) {
    if (cluster.administrator().attempt(verb) == null) {
      throw new AssertionError("Runs: " + Iterables.getLast(cluster.history().tail()).strip());
    }
  }

  /**
   * Leaves the cluster alone until it rests, and fails unless it then is what the model expects.
   */
  void rest() {
    note("rest");
    model.rest();
    // Retries stay on a sick node if a move would interrupt something, until another ban has ended.
    boolean slow = !model.sick.isEmpty() && now().compareTo(bannedUntil) < 0;
    rest(slow ? FAILURES_COUNT : RESTS_WITHIN, failuresCount());
  }

  /** The same, and waits until the status has no old failure to show. */
  void recover() {
    rest();
    if (failuresCount()) {
      rest(FAILURES_COUNT, false);
    }
  }

  private boolean failuresCount() {
    if (troubleChanged == null || model.hasTrouble()) {
      return model.hasTrouble();
    }
    // A service has to run for that time without a break, so each start begins it anew.
    long since = troubleChanged.toNanos();
    for (Running one : observed.all()) {
      if (Feature.canFail(one.id()) && one.fromNanos - since < FAILURES_COUNT.toNanos()) {
        since = Math.max(since, one.fromNanos);
      }
    }
    return cluster.nanos() - since < FAILURES_COUNT.toNanos();
  }

  private void rest(Duration atMost, boolean failuresCount) {
    Patience patience = new Patience(cluster, atMost);
    process(asker()).post(new Input.LocationsWanted());
    cluster.scheduler().stall(0);
    pass(QUIET);
    for (String wrong = verdict(failuresCount); wrong != null; wrong = verdict(failuresCount)) {
      if (patience.isOver()) {
        throw new AssertionError(wrong);
      }
      pass(LOOK);
    }
    stoppedWithoutStore.clear();
    cluster.scheduler().stall(STALLING);
    if (observer != null) {
      observer.accept(moment());
    }
  }

  /** Returns the node that locates the services. Only one does, since it then reads more. */
  private String asker() {
    return Iterables.getLast(model.living()).name;
  }

  private Rest moment() {
    ClusterStatus status = status();
    NodeViews views = new NodeViews(observed, status, cluster.wall());
    return new Rest(
        now(),
        status,
        judge.lacking(),
        failuresCount() ? judge.recovering(cluster.nanos()) : Set.of(),
        model.living().stream()
            .map(node -> views.of(node, Objects.requireNonNull(process(node.name).view())))
            .toList());
  }

  private @Nullable String verdict(boolean failuresCount) {
    model.living().forEach(node -> process(node.name));
    String wrong = judge.runs();
    if (wrong != null) {
      return wrong;
    }
    if (!model.hasTrouble() && cluster.nanos() - observed.changedNanos() < QUIET.toNanos() / 2) {
      return "Runs: services are still started and stopped";
    }
    ClusterView view = view();
    ClusterStatus status = view.status();
    ServiceTimeline timeline = new ServiceTimeline(view);
    return Stream.of(
            judge.even(failuresCount || now().compareTo(avoidedUntil) < 0),
            judge.truth(status, failuresCount),
            judge.locates(asker(), process(asker()).located()),
            chronicle.timeline(timeline, cluster.wall()),
            chronicle.history(history(), timeline.beginning(), stoppedWithoutStore),
            judge.bounded(status, cluster.store().log().documents().keySet()))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  ClusterStatus status() {
    return view().status();
  }

  private ClusterHistory history() {
    return view().history();
  }

  private ClusterView view() {
    return ClusterView.of(cluster.store().readAll(), cluster.wall());
  }
}
