package io.pacekeeper.examples.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The examples of the page about jobs. */
@HaCluster(nodes = 3)
class NightlyJobTest {
  static class Reports {
    @HaJob(value = "report", cron = "0 0 3 * * *", zone = "Europe/Berlin")
    public void write() {
      System.out.println("the nightly report");
    }
  }

  static void addJobs(NodeBuilder<?> node, Object reports, Runnable cleanUp) {
    Job.annotated(reports).forEach(node::resource);
    node.resource(Job.fixedDelay("cleanup", Duration.ofMinutes(5), run -> cleanUp.run()).build());
  }

  @Test
  @HaCluster(startTime = "2026-02-01T01:55:00Z")
  void theReportIsWrittenAfterACrash(TestCluster cluster) {
    cluster.start(node -> Job.annotated(new Reports()).forEach(node::resource));
    cluster.crash(cluster.awaitActive("report"));

    JobStatus.Run run = cluster.advanceToNextRun("report");

    assertThat(run.dueTime()).isEqualTo("2026-02-01T02:00:00Z");
    assertThat(run.result()).isEqualTo(JobStatus.Result.SUCCEEDED);
  }

  @Test
  void anObjectWithJobsIsNoResource() {
    assertThatThrownBy(() -> ZooKeeperNode.builder("localhost:2181").resource(new Reports()))
        .hasMessageContaining("add them with Job.annotated");
  }

  @Test
  @Tag("slow")
  void aFixedDelayRunsOnceForAllNodes(TestCluster cluster) {
    AtomicInteger runs = new AtomicInteger();
    cluster.start(node -> addJobs(node, new Reports(), runs::incrementAndGet));

    cluster.advance(Duration.ofMinutes(11));

    assertThat(runs).hasValue(3);
  }

  @Test
  @Tag("thorough")
  void onZooKeeperJobsRunInRealTime() {
    try (TestCluster cluster = TestCluster.onZooKeeper(2)) {
      cluster.start(node -> node.resource(Job.cron("tick", "* * * * * *", run -> {}).build()));
      JobStatus.Run first = cluster.advanceToNextRun("tick");

      cluster.crash(cluster.awaitActive("tick"));

      assertThat(cluster.advanceToNextRun("tick").dueTime()).isAfter(first.dueTime());
    }
  }
}
