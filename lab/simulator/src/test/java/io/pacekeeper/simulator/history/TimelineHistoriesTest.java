package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.chaos.Chaos;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.history.ServiceRecording.Verdict;
import io.pacekeeper.simulator.seed.Seeds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The time line of the page against what the services did, in histories with random faults.
 *
 * <p>No bar or stripe may be off by more than 1.2 s.
 */
@Tag("slow")
class TimelineHistoriesTest {
  // The share of blanks is a mean: a few histories can exceed it.
  private static final Seeds SEEDS = Seeds.of(10, 100);

  @Test
  void barsAndStripesFollowWhatRan() {
    List<Verdict> verdicts = SEEDS.stream().mapToObj(TimelineHistoriesTest::run).toList();

    int drawn = verdicts.stream().mapToInt(Verdict::drawn).sum();
    int blank = verdicts.stream().mapToInt(Verdict::blank).sum();
    System.out.println(verdicts.size() + " time lines: " + drawn + " drawn, " + blank + " blank");
    assertThat(verdicts.stream().flatMap(verdict -> verdict.mistakes().stream())).isEmpty();
    if (!SEEDS.isReplay()) {
      assertThat(blank).as("samples without bar or stripe").isLessThan(drawn / 3);
    }
  }

  private static Verdict run(long seed) {
    SeededRandom random = new SeededRandom(seed);
    SimulationOptions options =
        seed % 2 == 0 ? SimulationOptions.small(random) : SimulationOptions.draw(random);
    SimulatedCluster cluster = new SimulatedCluster(options, random);
    if (seed % 3 == 0) {
      cluster.hosts().declareAddresses();
    }
    if (SEEDS.isReplay()) {
      cluster.history().listen(System.out::println);
    }
    ServiceRecording recording = new ServiceRecording(cluster);
    cluster.configure();
    cluster.startAll();
    cluster.runFor(Duration.ofSeconds(5));
    Chaos chaos = new Chaos(cluster);
    chaos.begin();
    cluster.hosts().misbehave();
    cluster.runFor(Duration.ofSeconds(30));
    chaos.end();
    cluster.hosts().behave();
    cluster.runUntil(Duration.ofSeconds(90), () -> cluster.unrest(Duration.ofSeconds(2)) == null);

    Verdict verdict = recording.compare();
    return new Verdict(
        verdict.mistakes().stream().limit(2).map(one -> "seed " + seed + ": " + one).toList(),
        verdict.drawn(),
        verdict.blank());
  }
}
