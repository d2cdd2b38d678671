package io.pacekeeper.testkit.stops;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A stop takes longer than the stop budget, but fits its timeout. */
class SlowStopsTest extends StopFixture {
  private Resource.Builder stoppingFor(Duration time) {
    return Resource.whileOpen(id, activation -> () -> activation.timer().pause(time));
  }

  @Test
  void eachNodeWarnsOnceAndTheClusterStaysHealthy() {
    String node = start(stoppingFor(Duration.ofSeconds(6)));
    for (int move = 0; move < 4; move++) {
      node = moveFrom(node);
    }

    assertThat(warnings)
        .hasSize(2)
        .allSatisfy(warning ->
            assertThat(warning)
                .contains("the stop took 6000 ms", "halted after 5000 ms")
                .endsWith("the lease 25s or longer"));
    assertThat(cluster.node(node).status().health()).isEqualTo(ClusterStatus.Health.HEALTHY);
  }

  @Test
  void withTheAdvisedLeaseTheStopSurvivesAnOutage() {
    Resource.Builder service = stoppingFor(Duration.ofSeconds(6));
    moveFrom(start(service));
    Matcher advice = Pattern.compile("the lease (\\w+) or longer").matcher(warnings.get(0));
    assertThat(advice.find()).isTrue();
    Duration lease = Durations.parse(advice.group(1));

    try (TestCluster longer = TestCluster.inMemory(2)) {
      longer.start(node -> node.lease(lease).resource(service.build()));
      String node = longer.awaitActive(id);
      longer.cutOff(node);
      longer.awaitMove(id, node);
    }

    assertThat(warnings).hasSize(1);
  }

  @Test
  void aLeaseThatTheClusterWouldRefuseIsNamedWithItsLimit() {
    moveFrom(start(stoppingFor(Duration.ofSeconds(16))));

    assertThat(warnings).singleElement().asString().endsWith("or longer, and max-lease too");
  }

  @Test
  void aDemotionHasTheSameBudget() {
    cluster.start(
        node -> node.resource(Resource.of(id, SlowToDemote::new).promotable(clone -> {}).build()));
    String primary = cluster.awaitPrimary(id);

    cluster.node(primary).release(id);
    cluster.awaitPrimaryMove(id, primary);

    assertThat(warnings).singleElement().asString().contains("the demotion took 7000 ms");
  }

  private static final class SlowToDemote implements ResourceAgent {
    private final CompletableFuture<ServiceTimer> timer = new CompletableFuture<>();

    @Override
    public void start(Activation activation) {
      timer.complete(activation.timer());
    }

    @Override
    public void promote(Activation activation) {}

    @Override
    public void demote() throws InterruptedException {
      timer.join().pause(Duration.ofSeconds(7));
    }

    @Override
    public void stop() {}
  }

  @Test
  void aStopWithinTheBudgetIsNoWarning() {
    moveFrom(start(stoppingFor(Duration.ofMillis(4_900))));

    assertThat(warnings).isEmpty();
  }

  @Test
  void aLongStopIsNoWarning() {
    moveFrom(start(stoppingFor(Duration.ofSeconds(6)).longStop()));

    assertThat(warnings).isEmpty();
  }
}
