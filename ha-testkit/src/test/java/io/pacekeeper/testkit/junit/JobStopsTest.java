package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run that ignores its interrupt, as one in a slow statement does. */
class JobStopsTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);
  private final List<JobRun> runs = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> answer = new CompletableFuture<>();

  private void query(JobRun run) throws InterruptedException {
    runs.add(run);
    try {
      run.activation().timer().await(answer, ofMinutes(60));
    } catch (InterruptedException ignored) {
      run.activation().timer().await(answer, ofMinutes(60));
    }
  }

  private static Job daily(Job.Body body) {
    return Job.fixedRate("job", Duration.ofDays(1), body)
        .stopTimeout(ofSeconds(5))
        .repeatInterrupted(true);
  }

  private void runOn(String home, Job job) {
    cluster.start(node ->
        node.resource(Resource.whileOpen("web", it -> () -> {}).prefers(home, 100).build())
            .resource(
                Resource.whileOpen("pool", it -> () -> {})
                    .group("batch", 1)
                    .prefers(home, 100)
                    .build())
            .resource(job.resource(it -> it.group("batch", 2)).build()));
    cluster.await(() -> runs.size() == 1);
    assertThat(cluster.activeOn("job")).containsExactly(home);
  }

  private JobStatus stored() {
    return JobStatus.of(cluster.admin().checkpoints("job").get(0).values()).orElseThrow();
  }

  private List<String> warnings() {
    return cluster.node("node1").status().warnings();
  }

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node2"})
  void aMoveWaitsForTheRunBeforeItIsRepeated(String home) {
    runOn(home, daily(this::query));

    cluster.admin().standby(home).apply();
    cluster.advance(ofMinutes(10));
    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("waits for its run", "pk fence node " + home);
    assertThat(cluster.activeOn("web")).hasSize(1).doesNotContain(home);
    assertThat(runs).hasSize(1);

    answer.complete(true);
    cluster.awaitMove("job", home);
    cluster.advance(ofSeconds(5));
    assertThat(runs).as("the interrupted run and its repetition").hasSize(2);
    assertThat(stored().last().result()).isEqualTo(Result.SUCCEEDED);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void otherServicesRecoverAndMoveWhileAPauseWaits() {
    runOn("node2", daily(this::query));
    cluster.admin().disable("job").apply();
    cluster.advance(ofMinutes(1));

    cluster.admin().standby("node2").apply();
    cluster.awaitMove("web", "node2");
    cluster.crash("node1");
    cluster.admin().endStandby("node2").apply();

    assertThat(cluster.awaitMove("web", "node1")).isEqualTo("node2");
    answer.complete(true);
  }

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node2"})
  void theEndOfTheLeaseEndsTheWait(String home) {
    runOn(home, daily(this::query));
    cluster.admin().standby(home).apply();
    cluster.advance(ofMinutes(1));

    cluster.cutOff(home);

    assertThatThrownBy(() -> cluster.advance(ofSeconds(20)))
        .hasMessageContaining(home + " would have halted");
    answer.complete(true);
  }

  private void cancellableQuery(JobRun run) throws Exception {
    JobRun.Cancellation slow =
        () -> {
          answer.complete(true);
          run.activation().timer().pause(ofMinutes(60));
        };
    try (var registration = run.onCancel(slow)) {
      query(run);
    }
    if (run.attempt() == 1) {
      throw new SQLException("cancelled");
    }
  }

  @Test
  void aCancellationSavesTheJvmAtTheEndOfTheLeaseAlthoughItBlocks() {
    runOn("node2", daily(this::cancellableQuery));

    cluster.cutOff("node2");

    cluster.await(() -> runs.size() == 2);
    assertThat(answer).isDone();
  }

  @Test
  void onlyWorkThatIsStillRegisteredIsCancelled() {
    List<String> cancelled = new CopyOnWriteArrayList<>();
    runOn(
        "node2",
        daily(
                run -> {
                  run.onCancel(() -> cancelled.add("closed")).close();
                  run.onCancel(() -> cancelled.add("open"));
                  run.onCancel(() -> {
                    throw new SQLException("gone");
                  });
                  query(run);
                  run.onCancel(() -> cancelled.add("late"));
                })
            .timeout(ofSeconds(3)));

    cluster.advance(ofSeconds(4));
    answer.complete(true);
    cluster.advance(ofSeconds(1));
    cluster.admin().trigger("job").apply();
    cluster.advance(ofSeconds(4));

    assertThat(cancelled).containsExactly("open", "late");
  }

  @Test
  void aTimeoutCancelsARunAndIsAFailure() {
    runOn("node2", daily(this::cancellableQuery).timeout(ofSeconds(30)).retries(1));

    JobStatus.Run first = cluster.advanceToNextRun("job");

    assertThat(Duration.between(first.began(), first.ended()))
        .isBetween(ofSeconds(30), ofSeconds(31));
    assertThat(stored().setbacks().cause()).isEqualTo(JobStatus.Cause.TIMED_OUT);
    assertThat(cluster.advanceToNextRun("job").result()).isEqualTo(Result.SUCCEEDED);
  }

  @Test
  void aRunThatIgnoresItsTimeoutIsNamedAndFails() {
    runOn("node2", daily(this::query).timeout(ofSeconds(30)));

    cluster.advance(ofMinutes(1));
    assertThat(warnings()).singleElement().asString().contains("goes on after its timeout");

    answer.complete(true);
    cluster.advance(ofSeconds(1));
    assertThat(stored().last().result()).isEqualTo(Result.FAILED);
    assertThat(warnings()).noneMatch(it -> it.contains("goes on after its timeout"));
  }

  @Test
  void aCancellationThatBlocksDoesNotKeepTheOthersFromBeingCalled() {
    runOn(
        "node2",
        daily(
                run -> {
                  run.onCancel(() -> answer.complete(true));
                  run.onCancel(() -> run.activation().timer().pause(ofMinutes(60)));
                  query(run);
                })
            .timeout(ofSeconds(3)));

    cluster.advance(ofSeconds(5));

    assertThat(answer).isDone();
  }

  @Test
  void aTriggerWithoutAnAnswerSaysThatTheRunMayHaveBegun() {
    runOn("node2", daily(runs::add));
    cluster.advance(ofSeconds(1));

    cluster.cutOff("node2");

    assertThatThrownBy(cluster.admin().trigger("job")::apply)
        .hasMessageContaining("may have begun");
  }

  @Test
  void aTriggerDuringAStopSaysSo() {
    runOn("node2", daily(this::query));
    cluster.admin().disable("job").apply();
    cluster.advance(ofSeconds(1));

    assertThatThrownBy(cluster.admin().trigger("job")::apply)
        .hasMessageContaining("is being stopped");
    answer.complete(true);
  }
}
