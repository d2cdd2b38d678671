package io.pacekeeper.simulator.costs.play;

import io.pacekeeper.simulator.costs.draw.Draw;
import io.pacekeeper.simulator.costs.draw.Incident;
import io.pacekeeper.simulator.costs.tally.Costs;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs one random scenario (a {@link Draw}) on an in-memory test cluster, and measures its costs.
 * After a warm-up, the scenario's incidents occur during up to half an hour of virtual time. {@link
 * Accounts} adds up the costs, such as the time for which a service has no working instance. On one
 * build, the same scenario always has the same costs.
 *
 * <p>A scenario has two to four nodes with services, clones, shards, a primary or a job. Promotion
 * scores may be equal, 0 or absent. The possible incidents are:
 *
 * <ul>
 *   <li>Checks fail or hang, or starts or runs fail.
 *   <li>A node crashes, leaves, is cut off, goes into standby or is redeployed.
 *   <li>The store has an outage.
 * </ul>
 *
 * <p>The simulation does not cover peers, companions, external agents, real stores or the status.
 */
final class Play {
  /** The fraction keeps the incidents off the moments of the checks. */
  private static final Duration WARM_UP = Duration.ofMillis(92_300);

  /** A play ends early if all has worked for so many seconds, which halves the time of a batch. */
  private static final int QUIET = 400;

  private static final int SECONDS_TO_REPLACE_A_HOST = 60;

  private final Draw draw;
  private final TestCluster cluster;
  private final Timeline time;
  private final Faults faults = new Faults();
  private final Accounts accounts;
  private final Application application;
  private final Hosts hosts;

  private Play(Draw draw, Consumer<String> trace) {
    this.draw = draw;
    cluster = TestCluster.inMemory(draw.nodes());
    time = new Timeline(trace);
    accounts = new Accounts(draw, time);
    Stage stage = new Stage(draw, cluster, time, faults, accounts);
    application = new Application(stage);
    hosts = new Hosts(stage, application);
  }

  /** Plays a draw, and gives each start, stop, promotion, run and cost to the trace. */
  static Costs costsOf(Draw draw, Consumer<String> trace) {
    return new Play(draw, trace).run();
  }

  private Costs run() {
    hosts.start();
    cluster.advance(WARM_UP);
    time.begin();
    for (Incident incident : draw.incidents()) {
      time.after(incident.timing().at(), () -> begin(incident));
    }
    while (time.now() < Draw.SECONDS && !isQuiet()) {
      hosts.attempt(() -> cluster.advance(Duration.ofSeconds(1)));
      accounts.settle();
      for (Runnable step = time.takeDueStep(); step != null; step = time.takeDueStep()) {
        hosts.attempt(step);
      }
    }
    application.jobs().forEach(JobWork::settle);
    Costs costs = accounts.costs();
    time.end();
    faults.healServices();
    hosts.attempt(cluster::close);
    return costs;
  }

  private boolean isQuiet() {
    return time.isQuietFor(QUIET)
        && draw.incidents().stream()
            .allMatch(incident -> time.now() > incident.timing().end() + QUIET)
        && accounts.allWork()
        && application.jobs().stream().allMatch(job -> job.hasMissedNothingFor(QUIET));
  }

  private void begin(Incident incident) {
    List<String> nodes = nodesOf(incident);
    int seconds = incident.timing().length();
    time.event(">> " + incident + ": " + nodes);
    faults.begin(incident, nodes);
    switch (incident.cause()) {
      case CRASH -> nodes.forEach(node -> hosts.crash(node, seconds));
      case LOST_HOST ->
          nodes.forEach(node -> hosts.crash(node, SECONDS_TO_REPLACE_A_HOST + seconds));
      case SHUTDOWN -> nodes.forEach(node -> hosts.shutDown(node, seconds));
      case CUT -> nodes.forEach(node -> hosts.cut(node, seconds, cluster::cutOff));
      case OUTAGE -> nodes.forEach(node -> hosts.cut(node, seconds, cluster::cutOffFromStore));
      case STANDBY -> nodes.forEach(node -> hosts.standBy(node, seconds));
      case ROLLOUT -> hosts.rollOut(nodes, seconds);
      case CHECK, START, HANG, DEAF_HANG, RUN -> {} // The services look these up in the faults.
    }
  }

  private List<String> nodesOf(Incident incident) {
    String home = accounts.placeOf(incident.anchor());
    return switch (incident.where()) {
      case ALL -> cluster.nodes();
      case ANCHORS_NODE -> List.of(home);
      case ANOTHER_NODE ->
          cluster.nodes().stream().filter(node -> !node.equals(home)).limit(1).toList();
    };
  }
}
