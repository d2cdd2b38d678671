package io.pacekeeper.examples.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.examples.Ledger;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Awaitility waits in real time, which does not move the clock of a cluster in memory. */
@HaCluster(nodes = 3)
@Tag("slow")
class AwaitilityTest {
  @Test
  void eachPollLetsTimePass(TestCluster cluster) {
    cluster.start(node -> node.resource(new Ledger()));
    cluster.crash(cluster.awaitActive("ledger"));
    Awaitility.await()
        .pollInSameThread()
        .untilAsserted(() -> {
          cluster.advance(Duration.ofSeconds(5));
          assertThat(cluster.activeOn("ledger")).hasSize(1);
        });
  }

  @Test
  void pollsAloneTimeOut(TestCluster cluster) {
    cluster.start(node -> node.resource(new Ledger()));
    cluster.crash(cluster.awaitActive("ledger"));
    ConditionFactory polls = Awaitility.await().pollInSameThread().atMost(Duration.ofSeconds(1));

    assertThatThrownBy(() -> polls.until(() -> !cluster.activeOn("ledger").isEmpty()))
        .isInstanceOf(ConditionTimeoutException.class);

    cluster.await(() -> !cluster.activeOn("ledger").isEmpty());
  }
}
