package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.jobs.Job;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The steps of the manual. */
@Tag("slow")
class BlueGreenJobsTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);
  private final Set<String> ran = ConcurrentHashMap.newKeySet();

  private Job job(String colour, String id) {
    return Job.fixedRate(id, ofMinutes(1), run -> ran.add(colour + " " + id));
  }

  private void assertHealthyWith(String... runs) {
    cluster.advance(ofMinutes(10));
    assertThat(ran).containsExactlyInAnyOrder(runs);
    assertThat(cluster.node("node3").status().problems()).isEmpty();
  }

  @Test
  void theJobsSwitchWithTheTrafficAndTheClusterStaysHealthy() {
    cluster.start(
        node -> node.resource(job("blue", "bill").build()).resource(job("blue", "fax").build()));
    List<String> blue = cluster.nodes();
    cluster.advance(ofMinutes(2));

    List<String> green =
        blue.stream()
            .map(old -> cluster.addNode(node -> node.resource(job("green", "bill").build())))
            .toList();
    green.forEach(node -> cluster.admin().standby(node).apply());
    assertHealthyWith("blue bill", "blue fax");

    green.forEach(node -> cluster.admin().endStandby(node).apply());
    cluster.admin().disable("fax").apply();
    blue.forEach(node -> cluster.admin().standby(node).apply());

    ran.clear();
    assertHealthyWith("green bill");

    blue.forEach(node -> cluster.node(node).close());
    blue.forEach(node -> cluster.admin().endStandby(node).apply());
    assertHealthyWith("green bill");
    assertThat(cluster.node("node3").status().resources())
        .extracting(ResourceStatus::id)
        .containsExactly("bill");
  }
}
