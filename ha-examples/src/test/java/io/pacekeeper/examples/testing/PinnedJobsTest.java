package io.pacekeeper.examples.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Score;
import io.pacekeeper.api.annotation.Location;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The manual's recipes for a job on certain nodes, and for web instances without jobs. */
@SuppressWarnings("ClassCanBeStatic") // The page shows a class of its own.
@HaCluster(nodes = 3)
class PinnedJobsTest {
  @Location(rule = "#uname ne node1 and #uname ne node2", score = -Score.INFINITY)
  class Exports {
    @HaJob(value = "export", cron = "@hourly")
    public void write() {}
  }

  @Location(rule = "role eq web", score = -Score.INFINITY)
  interface NotOnWeb {}

  static class Mails implements NotOnWeb {
    @HaJob(value = "mail", cron = "@hourly")
    public void send() {}
  }

  private static void runsOnlyOnNode1AndNode2(TestCluster cluster, String job) {
    String first = cluster.awaitActive(job);
    cluster.crash(first);
    String second = cluster.awaitMove(job, first);
    assertThat(List.of(first, second)).containsExactlyInAnyOrder("node1", "node2");

    cluster.crash(second);
    cluster.advance(Duration.ofMinutes(2));
    assertThat(cluster.activeOn(job)).isEmpty();
  }

  @Test
  void aJobRunsOnlyOnTheNamedNodes(TestCluster cluster) {
    cluster.start(node -> Job.annotated(new Exports()).forEach(node::resource));

    runsOnlyOnNode1AndNode2(cluster, "export");
  }

  @Test
  void aWebInstanceRunsNoJob(TestCluster cluster) {
    Iterator<Map<String, String>> attributes =
        List.<Map<String, String>>of(Map.of(), Map.of("role", "worker"), Map.of("role", "web"))
            .iterator();
    cluster.start(node -> {
      attributes.next().forEach(node::attribute);
      Job.annotated(new Mails()).forEach(node::resource);
    });

    runsOnlyOnNode1AndNode2(cluster, "mail");
  }
}
