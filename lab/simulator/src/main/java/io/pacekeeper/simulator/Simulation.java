package io.pacekeeper.simulator;

import io.pacekeeper.core.admin.ResetCheckpoints;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.simulator.chaos.Chaos;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.NobodyIsFencedWithoutCause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs a simulated cluster under random faults and checks every {@linkplain
 * io.pacekeeper.simulator.invariant invariant} at each step. The nodes run the production code on
 * virtual time.
 *
 * <p>For example, {@code new Simulation(42).run()}.
 *
 * <p>First, nodes, network, store and fencing devices fail at random. Then all faults end, and the
 * cluster must recover, run every resource and come to rest. The same seed gives the same history.
 */
public final class Simulation {
  private static final Duration REST = Duration.ofSeconds(25);
  private static final Duration SERVES_WITHIN = Duration.ofSeconds(90);
  private static final Duration RESTS_WITHIN = Duration.ofSeconds(150);

  private final long seed;
  private boolean anything;
  private boolean allFeatures;
  private boolean external;
  private boolean race;
  private boolean checkpoints;
  private final List<Consumer<? super String>> listeners = new ArrayList<>();
  private final List<Invariant> invariants = new ArrayList<>();

  /** Creates a simulation. Call {@link #run} to run it. */
  public Simulation(long seed) {
    this.seed = seed;
  }

  /**
   * Has the nodes declare anything, also what contradicts itself, and decisions fail at random
   * while there are faults.
   */
  public Simulation declareAnything() {
    anything = true;
    return this;
  }

  /**
   * Lets resources migrate and get notifications, and makes cloned groups promotable or globally
   * unique.
   */
  public Simulation useAllFeatures() {
    allFeatures = true;
    return this;
  }

  /** Adds resources that outlive their JVM, as those of external agents do. */
  public Simulation useExternalAgents() {
    external = true;
    return this;
  }

  /**
   * Makes the history short: a node that has a succession plan dies or leaves, and a few faults
   * strike at the same time.
   */
  public Simulation raceWithPlan() {
    race = true;
    return this;
  }

  /** Has the services save checkpoints while there are faults, and administrators reset them. */
  public Simulation useCheckpoints() {
    checkpoints = true;
    return this;
  }

  /** Adds a listener that gets each line of the history. */
  public Simulation listen(Consumer<? super String> listener) {
    listeners.add(listener);
    return this;
  }

  /** Adds an invariant to check. */
  public Simulation keep(Invariant invariant) {
    invariants.add(invariant);
    return this;
  }

  /**
   * Runs the simulation and returns the number of events in its history.
   *
   * @throws AssertionError if an invariant is violated or the cluster does not recover; the message
   *     has the end of the history and the command that replays it
   */
  public long run() {
    SeededRandom random = new SeededRandom(seed);
    SimulationOptions options =
        race ? SimulationOptions.small(random) : SimulationOptions.draw(random);
    options = anything ? options.declaringAnything(random.fork()) : options;
    options = allFeatures ? options.withAllFeatures(random.fork()) : options;
    SimulatedCluster cluster = new SimulatedCluster(options, random);
    listeners.forEach(cluster.history()::listen);
    cluster.history().keep(new NobodyIsFencedWithoutCause());
    invariants.forEach(cluster.history()::keep);
    if (checkpoints) {
      cluster.useCheckpoints(Duration.ofMillis(race ? 100 : 500));
    }
    try {
      if (race) {
        race(cluster, random);
      } else {
        run(cluster, random);
      }
    } catch (RuntimeException | Error e) {
      throw new AssertionError(describe(cluster, e), e);
    }
    return cluster.history().happenings();
  }

  private void run(SimulatedCluster cluster, SeededRandom random) {
    if (external) {
      cluster.hosts().declareAddresses();
    }
    cluster.configure();
    for (SimulatedNode node : cluster.nodes()) {
      cluster.queue().after(random.between(0, 3_000_000_000L), node::start);
    }
    Chaos chaos = new Chaos(cluster);
    if (random.chance(0.5)) {
      cluster.runFor(Duration.ofSeconds(5));
    }
    if (anything) {
      cluster.scheduler().fail(random.pick(List.of(0.0, 0.05, 0.5)));
    }
    cluster.scheduler().stall(random.pick(List.of(0.0, 0.02, 0.2)));
    chaos.begin();
    cluster.hosts().misbehave();
    if (checkpoints) {
      resetAtRandom(cluster, random);
    }
    cluster.runFor(Duration.ofMillis(random.between(20_000, 60_000)));
    if (checkpoints) {
      cluster.useCheckpoints(Duration.ZERO);
    }
    chaos.end();
    cluster.hosts().behave();
    cluster.scheduler().fail(0);
    cluster.scheduler().stall(0);
    await(cluster, SERVES_WITHIN, Duration.ZERO);
    await(cluster, RESTS_WITHIN, REST);
  }

  private static void resetAtRandom(SimulatedCluster cluster, SeededRandom random) {
    for (int i = 0; i < 20; i++) {
      String resource = random.pick(cluster.options().resources().definitions()).id();
      cluster
          .queue()
          .after(
              random.between(0, 20_000_000_000L),
              () -> cluster.administrator().attempt(new ResetCheckpoints(resource)));
    }
  }

  private static void race(SimulatedCluster cluster, SeededRandom random) {
    cluster.configure();
    cluster.startAll();
    cluster.runUntil(
        Duration.ofSeconds(10),
        () ->
            cluster.store().log().documents().keySet().stream()
                .anyMatch(key -> key.kind() == DocumentKey.Kind.PLAN));
    cluster.runFor(Duration.ofMillis(random.between(0, 500)));
    Chaos chaos = new Chaos(cluster);
    chaos.race();
    cluster.runFor(Duration.ofMillis(random.chance(0.1) ? 4_000 : 300));
    chaos.end();
    await(cluster, SERVES_WITHIN, Duration.ZERO);
  }

  private static void await(SimulatedCluster cluster, Duration atMost, Duration rest) {
    if (!cluster.runUntil(atMost, () -> cluster.unrest(rest) == null)) {
      throw new AssertionError(
          "HealedClusterRestsAndServes: not within "
              + atMost.toSeconds()
              + " s after all faults were taken away: "
              + cluster.unrest(rest));
    }
  }

  private String describe(SimulatedCluster cluster, Throwable failure) {
    StringBuilder text = new StringBuilder(8_000);
    text.append("seed ").append(seed).append(", after ").append(cluster.history().happenings());
    text.append(" happenings: ").append(failure).append('\n');
    text.append(cluster.options()).append('\n');
    cluster.history().tail().forEach(line -> text.append(line).append('\n'));
    return text.append(
            "replay: mvn test -pl lab/simulator -am -Dtest=" + test() + " -Dpacekeeper.seed=")
        .append(seed)
        .toString();
  }

  private String test() {
    if (checkpoints) {
      return "CheckpointHistoriesTest";
    }
    if (race) {
      return "PlanRacesTest";
    }
    if (external) {
      return "ExternalAgentsTest";
    }
    return allFeatures ? "AllFeaturesTest" : anything ? "ContradictionsTest" : "SimulationTest";
  }
}
