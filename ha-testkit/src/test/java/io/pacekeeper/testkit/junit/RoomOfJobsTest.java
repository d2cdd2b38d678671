package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.runtime.NodeBuilder;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the run of a job costs a service that has to recover. */
@Tag("slow")
@HaCluster(nodes = 1)
class RoomOfJobsTest {
  @ParameterizedTest
  @ValueSource(strings = {"audit", "report"})
  void whatStopsQuicklyMakesRoomWhateverTheNames(String job, TestCluster cluster) {
    failOver(cluster, job, 0);

    assertThat(cluster.activeOn("ledger")).containsExactly("node1");
    assertThat(cluster.activeOn("mail")).isEmpty();
  }

  @Test
  void aWaitForTheJobIsExplained(TestCluster cluster) {
    failOver(cluster, "report", 5);

    assertThat(cluster.node("node1").explain("ledger").summary())
        .contains("once report has stopped");
    assertThat(cluster.node("node1").status().toText()).contains("report has to stop, as no node");
  }

  @Test
  void aMoveThatWaitsForADependentJobNamesIt(TestCluster cluster) {
    Consumer<NodeBuilder<?>> release =
        node ->
            node.resource(Resource.whileOpen("db", own -> () -> {}).build())
                .resource(Resource.whileOpen("api", own -> () -> {}).after("db").build())
                .resource(job("report").resource(it -> it.after("db")).build());
    cluster.start(release);
    cluster.advance(ofSeconds(5));
    cluster.addNode(release);

    cluster.admin().standby(cluster.awaitActive("db")).apply();
    cluster.advance(ofSeconds(30));

    assertThat(cluster.node("node1").explain("db").summary()).contains("once report has stopped");
    assertThat(cluster.node("node1").explain("api").summary()).contains("once report has stopped");
  }

  private static Job job(String id) {
    return Job.fixedDelay(id, ofDays(1), run -> run.activation().timer().pause(ofMinutes(1)));
  }

  /** The ledger loses its node, and needs room on a full one. */
  private static void failOver(TestCluster cluster, String job, int priorityOfMail) {
    Resource ledger = service("ledger", 10);
    cluster.start(node ->
        limited(node, 2)
            .resource(service("mail", priorityOfMail))
            .resource(job(job).resource(it -> it.utilization("memory", 1)).build()));
    cluster.awaitActive(job);
    cluster.addNode(node -> limited(node, 1).resource(ledger));
    cluster.awaitActive("ledger");
    cluster.node("node1").add(ledger);
    cluster.crash("node2");
    cluster.advance(ofSeconds(25));
  }

  private static NodeBuilder<?> limited(NodeBuilder<?> node, int capacity) {
    return node.clusterProperty("placement-strategy", "utilization").capacity("memory", capacity);
  }

  private static Resource service(String id, int priority) {
    return Resource.whileOpen(id, own -> () -> {})
        .priority(priority)
        .utilization("memory", 1)
        .build();
  }
}
