package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent.JobFailed;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Listeners hear once of each run that has not succeeded and is not tried again. */
class JobEventsTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);
  private final List<JobFailed> heard = new CopyOnWriteArrayList<>();
  private final List<Instant> attempts = new CopyOnWriteArrayList<>();

  /** Returns a job whose runs take 30 s, and then throw if they are to fail. */
  private Job report(boolean fails) {
    Job.Body body =
        run -> {
          attempts.add(run.dueTime());
          run.activation().timer().pause(ofSeconds(30));
          if (fails) {
            throw new IOException("no answer");
          }
        };
    return Job.fixedRate("report", Duration.ofDays(1), body).stopTimeout(Duration.ZERO);
  }

  /** Returns the node of the first attempt. */
  private String start(Job job) {
    cluster.start(node -> node.resource(job.build()));
    for (String node : cluster.nodes()) {
      cluster
          .node(node)
          .addListener(event -> {
            if (event instanceof JobFailed failed) {
              heard.add(failed);
            }
          });
    }
    cluster.await(() -> !attempts.isEmpty());
    return cluster.awaitActive("report");
  }

  @Test
  void onlyTheLastAttemptIsReportedAndNotAgainAfterAMove() {
    String home = start(report(true).retries(1));
    cluster.advance(ofMinutes(2));

    cluster.admin().standby(home).apply();
    cluster.advance(ofSeconds(30));

    assertThat(attempts).hasSize(2);
    assertThat(heard)
        .containsExactly(
            new JobFailed(
                home, "report", attempts.getFirst(), "java.io.IOException: no answer", false));
  }

  @Test
  void aTimeoutIsMarked() {
    start(report(false).timeout(ofSeconds(10)));

    cluster.advance(ofSeconds(20));

    assertThat(heard).singleElement().matches(JobFailed::timedOut);
  }

  @ParameterizedTest(name = "repeatInterrupted = {0}")
  @ValueSource(booleans = {false, true})
  void aStopIsReportedIfItLeavesTheDueTimeOpen(boolean repeats) {
    String home = start(report(false).repeatInterrupted(repeats));

    cluster.admin().standby(home).apply();
    cluster.advance(ofMinutes(1));

    assertThat(heard).hasSize(repeats ? 0 : 1).allMatch(one -> one.node().equals(home));
  }

  @ParameterizedTest(name = "repeatInterrupted = {0}")
  @ValueSource(booleans = {false, true})
  void theNextNodeReportsACrashThatLeavesTheDueTimeOpen(boolean repeats) {
    String home = start(report(false).repeatInterrupted(repeats));

    cluster.crash(home);
    String next = cluster.awaitMove("report", home);
    cluster.advance(ofMinutes(1));

    assertThat(heard)
        .hasSize(repeats ? 0 : 1)
        .allMatch(one -> one.node().equals(next) && one.dueTime().equals(attempts.getFirst()));
  }
}
