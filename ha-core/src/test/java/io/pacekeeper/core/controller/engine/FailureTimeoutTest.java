package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ReportDocument;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A start fails, and is tried again when the failure is forgotten, which is after a minute. */
class FailureTimeoutTest {
  private final TinyCluster cluster = new TinyCluster();

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }

  private Node failed() {
    Node node =
        cluster.add(
            "n1",
            Resource.whileRunning("a", () -> {})
                .failureTimeout(Duration.ofMinutes(1))
                .build()
                .definition());
    node.service = call -> call.operation() == Operation.START ? "no" : null;
    node.connect();
    pass(1500);
    assertThat(report().resources().get("a").failcount()).isPositive();
    assertThat(node.active).isEmpty();
    node.service = call -> null;
    return node;
  }

  private ReportDocument report() {
    return cluster.read(DocumentKey.report("n1"), ReportDocument.class);
  }

  /** The hours by which the wall clocks of all hosts are set. */
  @ParameterizedTest
  @ValueSource(longs = {0, -1})
  void aFailureIsForgottenInTimeThoughTheClockIsSetBack(long hours) {
    Node node = failed();
    cluster.start = cluster.start.plus(Duration.ofHours(hours));
    pass(57_000);
    assertThat(node.active).isEmpty();
    pass(4000);
    assertThat(node.active).containsOnlyKeys("a");
    assertThat(report().resources().get("a").failure()).isNull();
  }

  @Test
  void aFailureIsForgottenAtTheNextDecisionIfTheClockIsSetForward() {
    Node node = failed();

    cluster.start = cluster.start.plus(Duration.ofHours(1));
    cluster.join("n2");
    pass(2000);

    assertThat(node.active).containsOnlyKeys("a");
  }

  @Test
  void forgettingCostsOneWrite() {
    failed();
    pass(62_000);
    cluster.writes.clear();
    pass(120_000);
    assertThat(cluster.writesBesidesRenewals()).isEmpty();
  }
}
