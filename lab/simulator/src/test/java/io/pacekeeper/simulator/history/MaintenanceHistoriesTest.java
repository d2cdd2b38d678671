package io.pacekeeper.simulator.history;

import static io.pacekeeper.simulator.cluster.SimulatedAdministrator.claim;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.admin.AddClaim;
import io.pacekeeper.core.admin.Claimable;
import io.pacekeeper.simulator.chaos.Chaos;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedMachine;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulatedProcess;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.seed.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random histories of a group of addresses in maintenance. The hosts check that none is on two of
 * them.
 *
 * <p>Their nodes restart and are cut off. Without other faults, no address may stop.
 */
@Tag("slow")
class MaintenanceHistoriesTest {
  private static final List<Claimable> KINDS =
      List.of(
          Claimable.CLUSTER_MAINTENANCE,
          Claimable.NODE_MAINTENANCE,
          Claimable.RESOURCE_MAINTENANCE);

  @Test
  void restartsAndOutagesStopNothing() {
    run(SimulationOptions::small, MaintenanceHistoriesTest::stayInMaintenance);
  }

  @Test
  void nothingRunsTwiceWhileMaintenanceComesAndGoesAmongAllFaults() {
    run(SimulationOptions::draw, MaintenanceHistoriesTest::changeMaintenance);
  }

  @Test
  void aMaintenanceThatExpiresDuringAnOutageHaltsNobody() {
    run(
        1,
        SimulationOptions::small,
        cluster -> {
          cluster
              .administrator()
              .attempt(
                  new AddClaim(
                      Claimable.CLUSTER_MAINTENANCE,
                      List.of("cluster"),
                      null,
                      "",
                      Duration.ofSeconds(10)));
          cluster.runFor(Duration.ofSeconds(1));
          List<SimulatedProcess> before = cluster.processes();

          cluster.loseQuorum();
          cluster.runFor(Duration.ofSeconds(15));
          cluster.regainQuorum();

          assertThat(cluster.processes()).isEqualTo(before);
          assertThat(cluster.hosts().hosts("last")).hasSize(1);
        });
  }

  private static void stayInMaintenance(SimulatedCluster cluster) {
    SimulatedMachine home = cluster.hosts().hosts("last").get(0);
    maintenance(cluster, cluster.random().pick(KINDS), home.node, true);
    cluster.runFor(Duration.ofSeconds(1));
    for (int step = 0; step < 12; step++) {
      disturb(cluster, cluster.random().pick(cluster.nodes()));
      assertThat(List.of("first", "last"))
          .as("what has to keep running on %s", home)
          .allMatch(id -> cluster.hosts().hosts(id).equals(List.of(home)));
    }
  }

  private static void changeMaintenance(SimulatedCluster cluster) {
    SeededRandom random = cluster.random();
    Chaos chaos = new Chaos(cluster);
    chaos.begin();
    cluster.hosts().misbehave();
    for (int step = 0; step < 6; step++) {
      List<SimulatedMachine> hosts = cluster.hosts().hosts("last");
      SimulatedNode node =
          hosts.isEmpty() ? random.pick(cluster.nodes()) : cluster.node(hosts.get(0).node);
      Claimable kind = random.pick(KINDS);
      maintenance(cluster, kind, node.name(), true);
      cluster.runFor(Duration.ofNanos(random.logBetween(1_000_000, 1_000_000_000)));
      disturb(cluster, node);
      maintenance(cluster, kind, node.name(), false);
      cluster.runFor(Duration.ofMillis(random.between(0, 4_000)));
    }
    chaos.end();
    cluster.hosts().behave();
  }

  private static void disturb(SimulatedCluster cluster, SimulatedNode node) {
    SeededRandom random = cluster.random();
    long longest = 3 * cluster.options().lease().length().toNanos();
    SimulatedProcess process = node.process();
    if (process == null) {
      node.start();
    } else {
      switch (random.below(3)) {
        case 0 -> node.leave();
        case 1 -> cluster.loseQuorum();
        default -> process.layer().breakConnection(0, 0, 0, random.between(0, longest));
      }
    }
    cluster.runFor(Duration.ofNanos(random.logBetween(longest / 100, longest)));
    cluster.regainQuorum();
  }

  private static void maintenance(
      SimulatedCluster cluster, Claimable kind, String node, boolean on) {
    String name =
        kind == Claimable.NODE_MAINTENANCE
            ? node
            : kind == Claimable.RESOURCE_MAINTENANCE ? "last" : "cluster";
    cluster.administrator().attempt(claim(kind, name, on));
  }

  private static void run(
      Function<SeededRandom, SimulationOptions> options, Consumer<SimulatedCluster> history) {
    Seeds.of(3, 60).stream().parallel().forEach(seed -> run(seed, options, history));
  }

  private static void run(
      long seed,
      Function<SeededRandom, SimulationOptions> options,
      Consumer<SimulatedCluster> history) {
    SeededRandom random = new SeededRandom(seed);
    SimulatedCluster cluster = new SimulatedCluster(options.apply(random), random);
    cluster.hosts().declare("first", address -> address.group("site", 0));
    cluster.hosts().declare("last", address -> address.group("site", 1));
    try {
      cluster.configure();
      cluster.startAll();
      cluster.runFor(Duration.ofSeconds(5));
      history.accept(cluster);
      for (Claimable kind : KINDS) {
        cluster.nodes().forEach(node -> maintenance(cluster, kind, node.name(), false));
      }
      cluster.runUntil(Duration.ofSeconds(90), () -> cluster.unrest(Duration.ZERO) == null);
      assertThat(cluster.unrest(Duration.ZERO)).isNull();
    } catch (RuntimeException | Error e) {
      throw new AssertionError(
          "seed " + seed + ": " + e + "\n" + String.join("\n", cluster.history().tail()), e);
    }
  }
}
