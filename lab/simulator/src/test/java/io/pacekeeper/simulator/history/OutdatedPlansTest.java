package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Histories that aim at {@link io.pacekeeper.simulator.invariant.OutdatedPlansAreNotUsed}. */
class OutdatedPlansTest {
  @Test
  void aPlanIsVoidAfterASurvivorHasCreatedItsMemberDocumentAgain() {
    long repeated = LongStream.rangeClosed(1, 8).filter(OutdatedPlansTest::repeatsAVersion).count();

    assertThat(repeated).as("histories in which the version was the same again").isGreaterThan(2);
  }

  /**
   * While the DC is paused, the session of one node expires, and then another node is killed.
   * Returns whether the new member document had the version that the plan compares.
   */
  private static boolean repeatsAVersion(long seed) {
    SeededRandom random = new SeededRandom(seed);
    SimulatedCluster cluster = new SimulatedCluster(SimulationOptions.small(random), random);
    cluster.configure();
    cluster.startAll();
    cluster.runFor(Duration.ofSeconds(6));
    String dc = cluster.stored(DocumentKey.TERM).as(TermDocument.class).node();
    List<SimulatedNode> others =
        cluster.nodes().stream().filter(node -> !node.name().equals(dc)).toList();
    Stored plan = cluster.stored(DocumentKey.plan(others.get(0).name()));
    if (plan == null) {
      return false;
    }
    SimulatedNode survivor = others.get(1);
    DocumentKey member = DocumentKey.member(survivor.name());
    // A node rewrites its member document soon after it has joined, so begin with a new one.
    renewSession(cluster, survivor);
    cluster.runFor(Duration.ofSeconds(5));
    plan = cluster.stored(plan.key());

    cluster.node(dc).pause(Duration.ofSeconds(1).toNanos(), false);
    renewSession(cluster, survivor);
    boolean repeats =
        plan != null
            && plan.as(PlanDocument.class).basis().get(member) == cluster.stored(member).version();
    others.get(0).kill();

    assertThat(
            cluster.runUntil(Duration.ofSeconds(90), () -> cluster.unrest(Duration.ZERO) == null))
        .as("the cluster serves again")
        .isTrue();
    return repeats;
  }

  private static void renewSession(SimulatedCluster cluster, SimulatedNode node) {
    DocumentKey key = DocumentKey.member(node.name());
    long created = cluster.stored(key).created();
    cluster.store().expire(node.process().layer().session());
    assertThat(
            cluster.runUntil(
                Duration.ofSeconds(5),
                () -> cluster.stored(key) != null && cluster.stored(key).created() != created))
        .as("%s is created again", key)
        .isTrue();
  }
}
