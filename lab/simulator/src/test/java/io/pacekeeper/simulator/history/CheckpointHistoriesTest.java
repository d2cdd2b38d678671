package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.simulator.Simulation;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedResources;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.seed.Seeds;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Histories in which every service that can saves checkpoints amid faults, while administrators
 * reset them.
 */
@Tag("slow")
class CheckpointHistoriesTest {
  @Test
  void everyHistoryKeepsTheInvariantsAndHeals() {
    Seeds seeds = Seeds.of(3, 150);
    if (seeds.isReplay()) {
      history(seeds.from()).listen(System.out::println).run();
      return;
    }
    AtomicInteger inherited = new AtomicInteger();
    Invariant counting =
        (happening, world) -> {
          if (happening instanceof Happening.CheckpointsReceived got && !got.values().isEmpty()) {
            inherited.incrementAndGet();
          }
        };

    seeds.stream().parallel().forEach(seed -> history(seed).keep(counting).run());

    assertThat(inherited).hasPositiveValue();
  }

  @Test
  void aSaveThatArrivesAfterTheDeathOfItsNodeIsNotStored() {
    SimulatedCluster cluster = oneSavingNode(1);
    DocumentKey key = DocumentKey.checkpoints(cluster.options().resourceNames().get(0));

    // Several times, because no save is sent while a renewal is under way.
    for (int life = 0; life < 5; life++) {
      cluster.startAll();
      cluster.runFor(Duration.ofSeconds(5));
      cluster.processes().get(0).layer().hold(Duration.ofSeconds(1).toNanos());
      cluster.runFor(Duration.ofMillis(300));
      Stored before = cluster.stored(key);

      cluster.node("node1").kill();
      cluster.runFor(Duration.ofSeconds(2));

      assertThat(cluster.stored(key)).isNotNull().isEqualTo(before);
    }
  }

  @Test
  void aSaveWhoseAnswerIsLostIsNotCalledRefused() {
    AtomicInteger uncertain = new AtomicInteger();
    // Several times, because no save is sent while a renewal is under way.
    for (int seed = 0; seed < 5; seed++) {
      SimulatedCluster cluster = oneSavingNode(seed);
      cluster
          .history()
          .keep((happening, world) -> {
            if (happening instanceof Happening.SaveAnswered save
                && save.answer() instanceof Effect.NotSaved not
                && not.refusal() == null) {
              uncertain.incrementAndGet();
            }
          });
      cluster.startAll();
      cluster.runFor(Duration.ofSeconds(5));

      Duration outage = Duration.ofSeconds(15);
      cluster.processes().get(0).layer().deafen(Duration.ofMillis(200).toNanos(), outage.toNanos());
      cluster.runFor(outage);
    }

    assertThat(uncertain).hasPositiveValue();
  }

  private static SimulatedCluster oneSavingNode(long seed) {
    SeededRandom random = new SeededRandom(seed);
    SimulatedCluster cluster =
        new SimulatedCluster(
            SimulationOptions.small(random).with(1, SimulatedResources.plain(3)), random);
    cluster.useCheckpoints(Duration.ofMillis(100));
    cluster.supervise(false);
    cluster.configure();
    return cluster;
  }

  private static Simulation history(long seed) {
    Simulation simulation = new Simulation(seed).useCheckpoints();
    return switch (Math.floorMod(seed, 3)) {
      case 0 -> simulation.raceWithPlan();
      case 1 -> simulation.useAllFeatures();
      default -> simulation;
    };
  }
}
