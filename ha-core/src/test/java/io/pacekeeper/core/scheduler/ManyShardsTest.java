package io.pacekeeper.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.scheduler.Transition.Action;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The decisions about shards, carried out until the cluster rests. */
@Tag("slow")
class ManyShardsTest {
  private final List<ResourceAction> done = new ArrayList<>();

  @Test
  void tenThousandAreEvenOnFiftyNodesAndANewNodeTakesOnlyItsShare() {
    Cib all = cluster(51, 10_000);
    Cib fifty = rest(all.withNodes(all.nodes().headMap("node50")));
    assertThat(shares(fifty)).hasSize(50).containsOnly(200L);

    TreeMap<String, NodeState> nodes = new TreeMap<>(all.nodes());
    nodes.putAll(fifty.nodes());
    Cib grown = rest(all.withNodes(nodes));
    assertThat(shares(grown)).hasSize(51).containsOnly(196L, 197L);
    assertThat(nodesOf(Operation.START)).hasSize(196).containsOnly("node50");
    assertThat(nodesOf(Operation.STOP)).hasSize(196);

    assertThat(shares(rest(grown.withNodes(grown.nodes().tailMap("node01"))))).containsOnly(200L);
    assertThat(nodesOf(Operation.STOP)).isEmpty();
  }

  @Test
  void anySpreadBecomesEvenWithTheFewestMovesHoweverTheyOvertakeEachOther() {
    for (int seed = 0; seed < 30; seed++) {
      Random random = new Random(seed);
      int nodes = 2 + random.nextInt(6);
      int shards = 1 + random.nextInt(50);
      List<Action> starts = new ArrayList<>();
      for (int i = 0; i < shards; i++) {
        starts.add(
            new ResourceAction(
                i,
                Operation.START,
                "t:" + i,
                "node0" + random.nextInt(1 + random.nextInt(nodes)),
                List.of(),
                "",
                /* locks= */ false,
                /* migrates= */ false,
                /* whenIdle= */ false));
      }
      Cib cib = Execution.of(cluster(nodes, shards), starts);
      long fewest = fewestMoves(shares(cib), shards);

      done.clear();
      for (List<Action> ready = ready(cib); !ready.isEmpty(); ready = ready(cib)) {
        Action next = ready.get(random.nextInt(ready.size()));
        cib = Execution.of(cib, List.of(next));
        done.add((ResourceAction) next);
        assertThat(nodesOf(Operation.STOP).size() - nodesOf(Operation.START).size())
            .as("on their way, seed %s", seed)
            .isLessThanOrEqualTo((shards + 9) / 10);
        assertThat((long) done.size()).as("steps, seed %s", seed).isLessThanOrEqualTo(2 * fewest);
      }
      assertThat(fewestMoves(shares(cib), shards)).as("moves left, seed %s", seed).isZero();
    }
  }

  @Test
  void aShardThatIsSentToANodeDisplacesOneOtherHoweverTheirStepsOvertakeEachOther() {
    Cib even = rest(cluster(3, 24));
    for (int shard = 0; shard < 24; shard++) {
      Random random = new Random(shard);
      String name = "t:" + shard;
      String target =
          even.nodes().get("node00").resources().containsKey(name) ? "node01" : "node00";
      Cib cib =
          even.with(
              List.of(
                  new ResourceLocation(
                      "move", name, LocationConstraint.onNode(target, Score.INFINITY), null)));
      done.clear();

      for (List<Action> ready = ready(cib); !ready.isEmpty(); ready = ready(cib)) {
        Action next = ready.get(random.nextInt(ready.size()));
        cib = Execution.of(cib, List.of(next));
        done.add((ResourceAction) next);
        assertThat(done).as("the steps for %s", name).hasSizeLessThanOrEqualTo(4);
      }

      assertThat(nodesOf(Operation.START)).contains(target);
      assertThat(shares(cib)).containsOnly(8L);
    }
  }

  private static long fewestMoves(List<Long> shares, int shards) {
    List<Long> sorted = shares.stream().sorted(Comparator.reverseOrder()).toList();
    long moves = 0;
    for (int i = 0; i < sorted.size(); i++) {
      moves +=
          Math.max(
              0, sorted.get(i) - shards / sorted.size() - (i < shards % sorted.size() ? 1 : 0));
    }
    return moves;
  }

  private static Cib cluster(int nodes, int shards) {
    StringBuilder text = new StringBuilder("resource t shards=" + shards + "\n");
    for (int i = 0; i < nodes; i++) {
      text.append(i < 10 ? "node node0" : "node node").append(i).append('\n');
    }
    return Scenario.parse(text.toString()).cib(Comparator.naturalOrder());
  }

  private static List<Action> ready(Cib cib) {
    return Scheduler.schedule(cib, Scenario.NOW).actions().stream()
        .filter(action -> action.after().isEmpty())
        .toList();
  }

  private Cib rest(Cib start) {
    done.clear();
    Cib cib = start;
    for (int i = 0; i < 5; i++) {
      List<Action> ready = ready(cib);
      if (ready.isEmpty()) {
        return cib;
      }
      ready.forEach(action -> done.add((ResourceAction) action));
      cib = Execution.of(cib, ready);
    }
    throw new AssertionError("the shards do not come to rest");
  }

  private List<String> nodesOf(Operation operation) {
    return done.stream().filter(one -> one.operation() == operation).map(Action::node).toList();
  }

  private static List<Long> shares(Cib cib) {
    return cib.nodes().values().stream()
        .map(node ->
            node.resources().values().stream()
                .filter(one -> one.phase().isPossiblyActive())
                .count())
        .toList();
  }
}
