package io.pacekeeper.examples.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recipe for work that runs once at the start of a deployment. */
@HaCluster(nodes = 2)
@Tag("slow")
class DeploymentRecipeTest {
  private static final Duration A_WHILE = Duration.ofMinutes(2);

  static Resource reindexOnce(String release, Job.Body reindex) {
    return Job.fixedDelay("reindex-" + release, Duration.ofDays(3650), reindex)
        .repeatInterrupted(true)
        .retries(3)
        .build();
  }

  private final List<String> runs = new CopyOnWriteArrayList<>();

  private Consumer<NodeBuilder<?>> release(String release) {
    return node -> node.resource(reindexOnce(release, run -> runs.add(release)));
  }

  @Test
  void itRunsOnTheFirstNewNodeAndNotAgainAfterACrashOrARollback(TestCluster cluster) {
    cluster.start(release("1.0"));
    cluster.advance(A_WHILE);

    cluster.node("node1").close();
    cluster.restart("node1", release("1.1"));
    cluster.advance(Duration.ofSeconds(5));
    assertThat(runs).containsExactly("1.0", "1.1");

    cluster.rollOut(release("1.1"));
    String first = cluster.awaitActive("reindex-1.1");
    cluster.crash(first);
    cluster.awaitMove("reindex-1.1", first);
    cluster.restart(first);
    cluster.advance(A_WHILE);
    assertThat(cluster.node(first).status().problems()).isEmpty();

    cluster.rollOut(release("1.0"));
    cluster.awaitActive("reindex-1.0");
    cluster.advance(A_WHILE);
    assertThat(runs).containsExactly("1.0", "1.1");
  }

  @Test
  void aRolloutWithNewNamesDropsTheJobOfTheOldRelease(TestCluster cluster) {
    cluster.start(release("1.0"));

    cluster.rollOutWithNewNames(release("1.1"));
    cluster.advance(A_WHILE);

    assertThat(runs).containsExactly("1.0", "1.1");
    assertThat(cluster.node(cluster.nodes().get(0)).status().problems()).isEmpty();
  }

  @Test
  void anotherNodeRepeatsARunThatHasCrashed(TestCluster cluster) {
    Job.Body slowly =
        run -> {
          runs.add("begins");
          run.activation().timer().pause(Duration.ofMinutes(1));
          runs.add("ends");
        };
    cluster.start(node -> node.resource(reindexOnce("1.0", slowly)));
    cluster.await(() -> runs.contains("begins"));

    cluster.crash(cluster.awaitActive("reindex-1.0"));
    cluster.await(() -> runs.contains("ends"));
    cluster.advance(A_WHILE);

    assertThat(runs).containsExactly("begins", "begins", "ends");
  }
}
