package io.pacekeeper.simulator.primary;

import static java.time.Duration.ofMinutes;

import io.pacekeeper.simulator.primary.Database.Part;
import io.pacekeeper.simulator.primary.Draw.Departure;
import io.pacekeeper.simulator.primary.Draw.Ending;
import io.pacekeeper.simulator.primary.Draw.Scores;
import io.pacekeeper.simulator.primary.Draw.Shape;
import io.pacekeeper.testkit.junit.TestCluster;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates the {@link Ending} of a scenario: nodes leave after the fault has ended, while the
 * cluster still remembers the failures.
 */
final class Aftermath {
  private static final int HICCUPS = 10;
  private static final int SECONDS_BETWEEN_HICCUPS = 120;

  /** The time allowed for a recovery: a lease, an election and the longest backoff of a retry. */
  private static final int SECONDS_TO_RECOVER = 120;

  private final Incident incident;
  private final TestCluster cluster;
  private final Database database;
  private final Draw draw;
  private final Ending ending;

  Aftermath(Incident incident, TestCluster cluster, Database database) {
    this.incident = incident;
    this.cluster = cluster;
    this.database = database;
    this.draw = database.draw;
    this.ending = draw.ending();
  }

  void play() {
    if (ending.departure() == Departure.NONE
        || draw.shape() == Shape.CONFINED
        || database.isCommanded()
        || cluster.nodes().stream().anyMatch(database::isLost)) {
      return;
    }
    database.heal();
    expectPrimaries();
    List<String> replicas = incident.replicas();
    if (replicas.size() > 1 && draw.scores() != Scores.NONE) {
      database.fallBehind(replicas.getLast());
      incident.advance(2 * Draw.INTERVAL);
    }
    for (int i = 0; i < HICCUPS && ending.flaky(); i++) {
      incident.advance(SECONDS_BETWEEN_HICCUPS + draw.longestStart());
      database.hiccup(new Part(draw.victim(), database.holders().get(0)));
    }
    incident.advance(ending.after());
    expectPrimaries();
    if (ending.departure() == Departure.CRASH_OF_ALL
        || ending.departure() == Departure.SHUTDOWN_OF_ALL) {
      restartAll();
    } else {
      depart(database.holders().get(0));
      expectPrimaries();
    }
  }

  private void depart(String node) {
    database.lose(node);
    switch (ending.departure()) {
      case STANDBY -> cluster.admin().standby(node).applyAndWait(ofMinutes(3));
      case SHUTDOWN, SHUTDOWN_OF_ALL -> cluster.node(node).close();
      default -> cluster.crash(node);
    }
  }

  /**
   * Stops all nodes, and restarts them in the worst order: the replica with the fewest entries
   * first, and the last primary last.
   */
  private void restartAll() {
    incident.advance(Draw.INTERVAL);
    List<String> order = new ArrayList<>(incident.replicas());
    order.sort((one, other) -> database.entries(one) - database.entries(other));
    order.addAll(database.holders());
    order.forEach(this::depart);
    incident.advance(ending.gap());
    int passed = 0;
    for (String node : order) {
      cluster.restart(node, builder -> incident.declare(builder, node));
      database.regain(node);
      incident.advance(ending.gap());
      passed += ending.gap();
      if (draw.primaries() == 1 && draw.link() == Draw.Link.NONE) {
        expectPrimaryOrWarning(passed, order.getLast());
      }
    }
    expectPrimaries();
  }

  /**
   * Checks that the cluster has a good reason if it has no primary while the last primary's node is
   * down. It may wait for that node only if the instances have promotion scores, and for at most
   * five minutes. The status must name the node.
   */
  private void expectPrimaryOrWarning(int passed, String last) {
    if (database.primaries().isEmpty()
        && passed > 40 + draw.longestStart()
        && database.isLost(last)) {
      incident.require(
          Property.LAST_PRIMARY,
          draw.scores() != Scores.NONE
              && passed < Database.WAIT_SECONDS + 40
              && incident.status().contains("its last primary on " + last));
    }
  }

  private void expectPrimaries() {
    int bound = SECONDS_TO_RECOVER + 2 * draw.longestStart();
    for (int passed = 0; passed < bound && !hasPrimaries(); passed += Draw.INTERVAL) {
      incident.advance(Draw.INTERVAL);
    }
    incident.require(Property.RECOVERY, hasPrimaries());
  }

  private boolean hasPrimaries() {
    return database.primaries().size() == draw.primaries();
  }
}
