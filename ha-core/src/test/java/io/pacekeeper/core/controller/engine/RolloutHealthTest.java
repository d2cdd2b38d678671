package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.status.ClusterView;
import org.junit.jupiter.api.Test;

/** A rollout is healthy. A difference that no rollout will end is not. */
class RolloutHealthTest {
  private static final ResourceDefinition OLD = service("ledger");
  private static final ResourceDefinition NEW = service("ledger", it -> it.priority(5));

  private final Deployments deployments = new Deployments();

  private static ResourceDefinition shards(int max) {
    return service("shards", it -> it.cloned(c -> c.globallyUnique(true).max(max).nodeMax(max)));
  }

  private void expect(Health health, Warning.Kind... kinds) {
    TinyCluster cluster = deployments.cluster;
    ClusterStatus status = ClusterView.of(cluster.store.values(), cluster.now().wall()).status();
    assertThat(status.health()).as("%s", status.problems()).isEqualTo(health);
    assertThat(status.warningDetails()).extracting(Warning::kind).containsExactly(kinds);
  }

  @Test
  void nodesThatDeclareDifferentlyAreAWarningOfAHealthyCluster() {
    deployments.start(release(OLD), "n1", "n2");

    deployments.roll(release(NEW), "n2");
    expect(Health.HEALTHY, Warning.Kind.ROLLOUT);

    deployments.roll(release(NEW), "n1");
    expect(Health.HEALTHY);
  }

  @Test
  void aNodeWithALowerVersionIsAWarningOfAHealthyCluster() {
    deployments.start(release(OLD), "n1", "n2");

    deployments.roll(new Release("shop", 2, NEW), "n2");

    expect(Health.HEALTHY, Warning.Kind.ROLLOUT);
  }

  @Test
  void aChangeThatNeedsAHigherVersionDegradesTheCluster() {
    deployments.start(release(shards(2)), "n1", "n2");

    deployments.roll(release(shards(3)), "n2");

    expect(Health.DEGRADED, Warning.Kind.CONFIGURATION);
  }

  @Test
  void aChangeThatAllNodesHaveAndThatIsNotInForceDegradesTheCluster() {
    deployments.start(release(OLD), "n1", "n2");
    deployments.roll(release(NEW), "n2");

    // The DC does not see this, as if it failed to act on it.
    TinyCluster cluster = deployments.cluster;
    ClusterView view = ClusterView.of(cluster.store.values(), cluster.now().wall());
    ClusterStatus status =
        view.with(
                DocumentKey.declared("n1"),
                cluster.store.get(DocumentKey.declared("n2")).document())
            .status();

    assertThat(status.problems()).containsExactly("1 warning");
  }
}
