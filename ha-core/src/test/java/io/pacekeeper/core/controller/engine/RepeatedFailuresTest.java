package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A resource fails again and again. */
class RepeatedFailuresTest {
  private final TinyCluster cluster = new TinyCluster();
  private final List<Long> starts = new ArrayList<>();

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }

  private static ResourceDefinition resource(String id) {
    return Resource.whileRunning(id, () -> {})
        .start(Duration.ofSeconds(1), OnFail.RESTART)
        .stop(Duration.ofSeconds(1), OnFail.FENCE)
        .build()
        .definition();
  }

  /** Returns a node whose resource {@code a} fails when it is started, or soon after that. */
  private Node failing(boolean inStart) {
    Node node = cluster.add("n1", resource("a"), resource("b"));
    node.service =
        call -> {
          if (!call.resource().equals("a") || call.operation() != Operation.START) {
            return null;
          }
          starts.add(cluster.nanos / 1_000_000);
          if (!inStart) {
            node.tell(new Input.ServiceFailed("a", call.token(), "it returned"));
          }
          return inStart ? "no" : null;
        };
    cluster.join("dc");
    set("start-failure-is-fatal", "false");
    node.connect();
    pass(0);
    return node;
  }

  private void set(String property, String value) {
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    cluster.write(
        DocumentKey.CONFIG,
        config.withOptions(ClusterProperty.of(property).set(config.options(), value)));
  }

  private List<Long> pauses() {
    List<Long> pauses = new ArrayList<>();
    for (int i = 1; i < starts.size(); i++) {
      pauses.add(starts.get(i) - starts.get(i - 1));
    }
    return pauses;
  }

  private ResourceState state(String resource) {
    return cluster
        .read(DocumentKey.report("n1"), ReportDocument.class)
        .resources()
        .getOrDefault(resource, ResourceState.STOPPED);
  }

  @Test
  void whatEndsAtOnceIsStartedAgainAfterGrowingPauses() {
    failing(false);
    pass(60_000);
    assertThat(pauses())
        .startsWith(0L, 250L, 500L, 1000L, 2000L, 4000L, 8000L, 10_000L, 10_000L)
        .hasSizeLessThan(13);
    assertThat(state("a").failcount()).isEqualTo(starts.size());
  }

  @Test
  void aStartThatFailsAtOnceIsTriedAgainAfterGrowingPauses() {
    failing(true);
    pass(20_000);
    assertThat(pauses()).startsWith(0L, 250L, 500L, 1000L, 2000L, 4000L, 8000L);
  }

  @Test
  void theStatusTellsHowOftenItFailedAndThatItWaits() {
    Node node = failing(false);
    pass(5000);
    assertThat(state("a").phase()).isEqualTo(Phase.STARTING);
    assertThat(state("a").delayed()).isTrue();
    assertThat(state("a").failure().reason())
        .isEqualTo("it returned (6 times in a row, so it is started again after 4000 ms)");
    assertThat(node.events)
        .filteredOn(ClusterEvent.OperationFailed.class::isInstance)
        .first()
        .isEqualTo(
            new ClusterEvent.OperationFailed("n1", "a", Operation.MONITOR, 1, "it returned"));
  }

  @Test
  void aPauseHoldsUpNothingElse() {
    Node node = failing(false);
    set("cluster-delay", "1s");
    set("node-action-limit", "1");
    pass(20_000);
    assertThat(state("a").delayed()).isTrue();
    assertThat(node.events)
        .as("the node does not count as wedged")
        .noneMatch(ClusterEvent.LeaseEnding.class::isInstance);
    cluster.writes.clear();
    node.tell(new Input.ServiceFailed("b", node.active.get("b"), "broken"));
    pass(0);
    assertThat(node.active).as("it is restarted at once").containsKey("b");
    assertThat(cluster.writesBesidesRenewals().stream().filter(w -> w.touches(Kind.REPORT)))
        .hasSizeLessThan(4);

    node.tell(new Input.LeaveRequested("test"));
    pass(100);
    assertThat(node.finished).isEqualTo("test");
  }

  @Test
  void whatHasRunForAWhileIsStartedAgainAtOnce() {
    Node node = failing(false);
    pass(4000);
    node.service = call -> null;
    pass(5000);
    assertThat(state("a").phase()).isEqualTo(Phase.STARTED);
    node.tell(new Input.ServiceFailed("a", node.active.get("a"), "broken"));
    pass(0);
    assertThat(state("a").phase()).isEqualTo(Phase.STARTED);
    assertThat(state("a").failure().reason()).isEqualTo("broken");
  }
}
