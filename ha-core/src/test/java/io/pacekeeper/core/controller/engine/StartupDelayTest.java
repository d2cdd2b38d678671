package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Input;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The first node waits for a second, so that it does not get all services. */
class StartupDelayTest {
  private static final ResourceDefinition[] SERVICES = {
    ResourceDefinition.ofDefaults("ledger"), ResourceDefinition.ofDefaults("mailer")
  };

  private final TinyCluster cluster = new TinyCluster();

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }

  private void start(String node) {
    cluster.add(node, SERVICES).connect();
    pass(300);
  }

  private void runAndStop(String... nodes) {
    Stream.of(nodes).forEach(this::start);
    pass(3000);
    for (String node : nodes) {
      cluster.node(node).tell(new Input.LeaveRequested("the test"));
      pass(500);
    }
  }

  @Test
  void aNewClusterWaitsBecauseItDoesNotKnowWhoComes() {
    start("n1");
    assertThat(cluster.activeTimes()).isEmpty();

    pass(1000);
    assertThat(cluster.activeTimes()).hasSize(2);
  }

  @Test
  void theOnlyNodeOfAClusterDoesNotWaitWhenItReturns() {
    runAndStop("n1");

    start("n1");

    assertThat(cluster.node("n1").active).hasSize(2);
  }

  @Test
  void theWaitEndsWhenAllNodesAreBack() {
    runAndStop("n1", "n2");

    start("n2");
    assertThat(cluster.activeTimes()).isEmpty();

    start("n1");
    assertThat(cluster.node("n1").active).hasSize(1);
    assertThat(cluster.node("n2").active).hasSize(1);
  }

  @Test
  void aLongerDelayAlsoWaitsForNodesThatTheClusterDoesNotKnow() {
    runAndStop("n1");
    cluster.startupDelay = Duration.ofSeconds(5);

    start("n1");
    pass(3000);
    start("n2");
    pass(3000);

    assertThat(cluster.node("n2").active).hasSize(1);
  }
}
