package io.pacekeeper.core.scheduler;

import static io.pacekeeper.core.scheduler.Scenario.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.scheduler.Rebalancing.Move;
import io.pacekeeper.core.scheduler.correction.Search;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.facts.DecisionIndex;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntBiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rebalance decides only what a move can affect, and finds the moves of the whole cluster. */
class ClusterPartsTest {
  private static final int CLUSTERS = Boolean.getBoolean("pacekeeper.thorough") ? 1_000 : 12;

  /** The plain way, which decides the whole cluster each time. */
  private static final class WholeCluster implements MoveTrials {
    private Cib cib;

    WholeCluster(Cib cib) {
      this.cib = cib;
    }

    @Override
    public Cib toScore(String id) {
      return cib;
    }

    @Override
    public Cib toMove(String id) {
      return cib;
    }

    @Override
    public ToIntBiFunction<String, String> scores(Cib part) {
      return MoveTrials.scores(part, NOW, working -> {});
    }

    @Override
    public SchedulingResult decide(Cib part) {
      return new Search(NOW, false).decide(part);
    }

    @Override
    public void keep(Cib part) {
      cib = part;
    }
  }

  private static List<Move> movesOfBothWays(Cib cib, String description) {
    Predicate<String> inRun = job -> job.hashCode() % 5 == 0;
    List<Move> moves = Rebalancing.plan(cib, NOW, 100, inRun);
    assertThat(moves)
        .as("%s", description)
        .isEqualTo(Rebalancing.plan(cib, NOW, 100, inRun, WholeCluster::new));
    return moves;
  }

  private static List<Move> movesOfBothWays(String text) {
    return movesOfBothWays(GrownCluster.parse(text), text);
  }

  private static String running(String node, String settings, String... ids) {
    StringBuilder text = new StringBuilder();
    for (String id : ids) {
      text.append("resource %1$s %2$s\nstate %1$s %3$s started\n".formatted(id, settings, node));
    }
    return text.toString();
  }

  @Test
  void randomClustersGetTheMovesOfTheWholeCluster() {
    int moves = 0;
    for (int seed = 0; seed < CLUSTERS; seed++) {
      GrownCluster cluster = new GrownCluster(seed);
      moves += movesOfBothWays(cluster.cib(), "seed " + seed + ":\n" + cluster).size();
    }

    assertThat(moves).isGreaterThan(CLUSTERS);
  }

  @Test
  void aDisplacedServiceTakesTheNodeThatIsEmptiestAtItsTurn() {
    // When m is placed, n1 has three services and n3 has none yet.
    Cib cib =
        GrownCluster.parse(
            "node n1\nnode n2\nnode n3\ncolocate m b -INFINITY\n"
                + running("n1", "", "a1", "a2", "a3", "b")
                + running("n2", "", "m")
                + running("n3", "", "z1", "z2", "z3", "z4"));
    ResourceLocation pin =
        new ResourceLocation("pin", "b", LocationConstraint.onNode("n2", Score.INFINITY), null);
    ClusterParts parts = new ClusterParts(cib, NOW);

    SchedulingResult decided = parts.decide(parts.toMove("b").with(List.of(pin)));

    DecisionIndex index = decided.decisionIndex();
    assertThat(decided.cib().resources()).containsOnlyKeys("b", "m");
    assertThat(index.nodeName(decided.decision().node(index.resource("m")))).isEqualTo("n3");
  }

  @Test
  void aServiceWithoutStickinessMovesAlongAlthoughNothingTiesIt() {
    String cluster =
        "node n1\nnode n2\nlocation a n2 5\n"
            + running("n1", "stickiness=10", "a")
            + running("n2", "stickiness=0", "b");

    assertThat(movesOfBothWays(cluster).get(0).along()).containsExactly("b");
  }

  /** In each unit, # stands for its number. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "resource s#",
        "resource s# job",
        "resource s# job\nafter s# database",
        "resource s#\nafter s# recovered",
        "resource s# group=g#:0\nresource t# group=g#:1",
        "resource s#\nresource t# job=s#\ncolocate t# s# INFINITY\nafter t# s#",
        "resource s#\nresource t# promotable\nresource u# shards=3\nresource v# cloned=2"
      })
  void aMoveCostsNoMoreInALargerCluster(String unit) {
    long small = workOfFourMoves(unit, 8);

    assertThat(small).isPositive();
    assertThat(workOfFourMoves(unit, 24)).isEqualTo(small);
  }

  /** Returns how many resources the engine decides for the second to the fifth move. */
  private static long workOfFourMoves(String unit, int units) {
    StringBuilder text =
        new StringBuilder("node n1\nnode n2\nnode n3\nresource database stickiness=INFINITY\n");
    text.append("resource recovered stickiness=INFINITY\nstate recovered n2 started failcount=1\n");
    for (int i = 0; i < units; i++) {
      text.append(unit.replace("#", Integer.toString(100 + i))).append('\n');
      text.append("location s%1$s n3 5\nstate s%1$s n1 started\n".formatted(100 + i));
    }
    Cib cib =
        GrownCluster.atRest(
            GrownCluster.parse(
                text.toString().replaceAll("(resource s\\d+)", "$1 stickiness=100")));
    return work(cib, 5) - work(cib, 1);
  }

  private static long work(Cib cib, int moves) {
    List<ClusterParts> parts = new ArrayList<>();
    List<Move> planned =
        Rebalancing.plan(
            cib,
            NOW,
            moves,
            job -> false,
            start -> {
              parts.add(new ClusterParts(start, NOW));
              return parts.get(0);
            });
    assertThat(planned).hasSize(moves);
    return parts.get(0).work();
  }
}
