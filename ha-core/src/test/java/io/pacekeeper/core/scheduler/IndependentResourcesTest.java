package io.pacekeeper.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import io.pacekeeper.core.scheduler.correction.Search;
import io.pacekeeper.core.scheduler.engine.Decision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An inspection has the engine place every resource, so it shows what the shortcut has to decide.
 */
@Tag("slow")
class IndependentResourcesTest {
  private static final int CLUSTERS = Boolean.getBoolean("pacekeeper.thorough") ? 20_000 : 200;

  /** Tied resources whose turns come between those of the others. */
  private static final List<String> TIED =
      List.of(
          "resource a group=r4g:1",
          "resource b group=r4g:2",
          "resource r2c cloned=2",
          "resource r5d",
          "colocate r5d r1 50",
          "resource r6p priority=2000000");

  private static Cib cib(List<String> lines) {
    return Scenario.parse(String.join("\n", lines)).cib(Comparator.naturalOrder());
  }

  @Test
  void randomClustersGetTheDecisionOfTheEngine() {
    for (int seed = 0; seed < CLUSTERS; seed++) {
      List<String> lines = new ArrayList<>(RandomCluster.withEverything(seed));
      lines.addAll(TIED.subList(0, seed % (TIED.size() + 1)));
      Cib cib = cib(lines);

      assertThat(Scheduler.schedule(cib, Scenario.NOW))
          .as("seed %d: %s", seed, lines)
          .isEqualTo(Scheduler.inspect(cib, Scenario.NOW).transition());
    }
  }

  @Test
  void randomClustersWithAwkwardNamesGetTheDecisionOfTheEngine() {
    for (int seed = 0; seed < CLUSTERS; seed++) {
      List<String> plain = RandomCluster.withTies(seed);
      List<String> lines = plain.stream().map(new AwkwardNames(plain, seed)::in).toList();
      Cib cib = cib(lines);

      assertThat(Scheduler.schedule(cib, Scenario.NOW))
          .as("seed %d: %s", seed, lines)
          .isEqualTo(Scheduler.inspect(cib, Scenario.NOW).transition());
    }
  }

  @Test
  void clustersWithJobsGetTheDecisionOfTheEngineWhenANodeIsGone() {
    for (int seed = 0; seed < CLUSTERS / 5; seed++) {
      GrownCluster cluster = new GrownCluster(seed);
      for (Cib cib : cluster.disturbed()) {
        assertThat(Scheduler.schedule(cib, Scenario.NOW))
            .as("seed %d: %s", seed, cluster)
            .isEqualTo(Scheduler.inspect(cib, Scenario.NOW).transition());
      }
    }
  }

  @Test
  void randomClustersWithRunningShardsGetTheDecisionOfTheEngine() {
    int resting = 0;
    for (int seed = 0; seed < CLUSTERS; seed++) {
      List<String> lines = RandomCluster.withShards(seed);
      Cib cib = cib(lines);

      assertThat(Scheduler.schedule(cib, Scenario.NOW))
          .as("seed %d: %s", seed, lines)
          .isEqualTo(Scheduler.inspect(cib, Scenario.NOW).transition());
      Decision decision = new Search(Scenario.NOW, false).decide(cib).decision();
      resting += decision.working().resourceById("r3s:0") == null ? 1 : 0;
    }
    assertThat(resting)
        .as("the clusters whose shards take the fast path")
        .isBetween(CLUSTERS / 10, CLUSTERS * 9 / 10);
  }

  @Test
  void randomClustersWithMetConstraintsGetTheDecisionOfTheEngine() {
    int resting = 0;
    for (int seed = 0; seed < 5 * CLUSTERS; seed++) {
      List<String> lines = RandomCluster.withRunningTies(seed);
      Cib cib = cib(lines);

      assertThat(Scheduler.schedule(cib, Scenario.NOW))
          .as("seed %d: %s", seed, lines)
          .isEqualTo(Scheduler.inspect(cib, Scenario.NOW).transition());
      WorkingSet working = new Search(Scenario.NOW, false).decide(cib).decision().working();
      resting +=
          cib.resources().keySet().stream()
                  .anyMatch(id -> cib.graph().isTied(id) && working.resourceById(id) == null)
              ? 1
              : 0;
    }
    assertThat(resting)
        .as("the clusters in which tied resources take the fast path")
        .isGreaterThan(CLUSTERS / 2);
  }

  @Test
  void aServiceCountsForItsNodeFromTheTurnOfItsFirstJob() {
    Cib cib =
        cib(
            List.of(
                "node n1",
                "node n2",
                "resource a job=z",
                "colocate a z INFINITY",
                "after a z",
                "resource b",
                "resource c",
                "resource z",
                "state a n1 started",
                "state b n2 started",
                "state z n1 started"));

    assertThat(Scheduler.schedule(cib, Scenario.NOW).assignment()).containsEntry("c", "n2");
  }

  @Test
  void theEngineSeesOnlyTheResourceThatHasFailed() {
    List<String> lines =
        new ArrayList<>(
            List.of(
                "node n1",
                "node n2",
                "resource broken",
                "state broken n1 failed failcount=1 failed=monitor:restart"));
    for (int r = 0; r < 100; r++) {
      lines.addAll(List.of("resource r" + r + " stickiness=1", "state r" + r + " n1 started"));
    }

    Decision decision = new Search(Scenario.NOW, false).decide(cib(lines)).decision();

    assertThat(decision.working().resources())
        .extracting(WorkingResource::id)
        .containsExactly("broken");
  }
}
