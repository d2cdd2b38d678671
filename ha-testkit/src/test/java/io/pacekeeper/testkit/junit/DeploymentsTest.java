package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** After a deployment the cluster runs the release, and is healthy without an administrator. */
@HaCluster(nodes = 2)
class DeploymentsTest {
  private final AtomicInteger release = new AtomicInteger(1);

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }

  private void deploy(TestCluster cluster, int next) {
    release.set(next);
    for (String name : cluster.nodes()) {
      cluster.crash(name);
      cluster.restart(name);
      cluster.advance(Duration.ofSeconds(30));
    }
  }

  private static void assertHealthyWith(TestCluster cluster, String resource) {
    ClusterStatus status = cluster.node(cluster.awaitActive(resource)).status();
    assertThat(status.warnings()).isEmpty();
    assertThat(status.health()).isEqualTo(ClusterStatus.Health.HEALTHY);
    assertThat(status.resources()).hasSize(1);
  }

  @Test
  void aRollbackBringsBackTheServicesOfTheOldRelease(TestCluster cluster) {
    cluster.start(node ->
        node.application("shop", release.get())
            .resource(service(release.get() == 1 ? "legacy" : "search").build()));
    cluster.awaitActive("legacy");

    deploy(cluster, 2);
    assertHealthyWith(cluster, "search");
    deploy(cluster, 1);
    assertHealthyWith(cluster, "legacy");
  }

  @Test
  void theFirstVersionMayComeWithAName(TestCluster cluster) {
    cluster.start(node -> {
      if (release.get() == 2) {
        node.application("shop", 2);
      }
      node.resource(service("mail").priority(release.get()).build());
    });
    cluster.awaitActive("mail");

    deploy(cluster, 2);
    assertHealthyWith(cluster, "mail");
  }

  @Test
  void removedServicesLeaveTheStatus(TestCluster cluster) {
    cluster.start(node -> node.resource(service("mail").build()));
    HaNode node = cluster.node(cluster.awaitActive("mail"));
    node.add(service("job").build());
    cluster.awaitActive("job");

    node.remove("job");
    cluster.advance(Duration.ofSeconds(2));
    assertHealthyWith(cluster, "mail");
  }
}
