package io.pacekeeper.spring;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.jobs.CurrentRun;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.testkit.junit.TestCluster;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Jobs that do not work on periods leave no warning behind, however their runs are cut short. */
@Tag("slow")
class OrdinaryJobsTest {
  @RegisterExtension final Contexts contexts = new Contexts();
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);

  @EnableScheduling
  static class Pollers {
    @HaJob(value = "plain", fixedRate = "5s")
    public void plain() throws InterruptedException {
      CurrentRun.get().activation().timer().pause(ofSeconds(4));
    }

    @HaJob(value = "polite", fixedRate = "5s")
    public void polite(JobRun run) {
      for (int i = 0; i < 4 && !run.isAskedToEnd(); i++) {
        Steps.blocking(run, 1);
      }
    }

    @HaJob(value = "dated", fixedRate = "5s")
    public void dated(JobRun run) {
      assertThat(run.dueTime()).isNotNull();
      polite(run);
    }

    /** As the guide from ShedLock leaves it. */
    @Scheduled(cron = "0 */5 * * * *", zone = "UTC")
    @HaJob("migrated")
    public void migrated() {
      try {
        CurrentRun.get().activation().timer().pause(ofSeconds(100));
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Test
  void afterTwentyDeploymentsAndAnOutageOnlyAJobThatReadsItsDueTimeWarns() {
    contexts.start(Pollers.class);
    Consumer<NodeBuilder<?>> release = node -> contexts.resources().forEach(node::resource);
    cluster.start(release);

    for (int i = 0; i < 20; i++) {
      cluster.advance(ofSeconds(37));
      cluster.rollOut(release);
    }
    cluster.nodes().forEach(cluster::cutOffFromStore);
    cluster.advance(ofSeconds(40));
    cluster.nodes().forEach(cluster::reconnect);
    cluster.advance(ofMinutes(8));

    assertThat(cluster.node("node1").status().warnings())
        .singleElement()
        .asString()
        .startsWith("job dated has open due times");
    assertThat(List.of("polite", "migrated"))
        .as("runs were cut short")
        .allMatch(job ->
            !JobLedger.of(cluster.admin().checkpoints(job).get(0))
                .orElseThrow()
                .dropped()
                .isEmpty());
  }
}
