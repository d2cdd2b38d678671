package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs with {@code mayOverlap} that ignore the interrupt of their timeout. */
class HungRunsTest {
  private final List<JobRun> runs = new CopyOnWriteArrayList<>();
  private final List<CompletableFuture<Boolean>> answers = new CopyOnWriteArrayList<>();
  private final List<ClusterEvent> events = new CopyOnWriteArrayList<>();
  private volatile Job.Body afterwards = run -> {};
  private TestCluster cluster;

  @AfterEach
  void noResourceHasFailed() {
    answers.forEach(answer -> answer.complete(true));
    cluster.close();
    assertThat(events).noneMatch(ClusterEvent.OperationFailed.class::isInstance);
  }

  private Job job(Duration rate, int hangs) {
    Job.Body body =
        run -> {
          runs.add(run);
          if (runs.size() <= hangs) {
            CompletableFuture<Boolean> answer = new CompletableFuture<>();
            answers.add(answer);
            try {
              run.activation().timer().await(answer, ofDays(1));
            } catch (InterruptedException ignored) {
              run.activation().timer().await(answer, ofDays(1));
            }
            afterwards.run(run);
          }
        };
    return Job.fixedRate("job", rate, body).timeout(ofSeconds(5)).mayOverlap(true);
  }

  private String start(int nodes, Job job, Resource... others) {
    cluster = TestCluster.inMemory(nodes);
    Resource shared = job.build();
    cluster.start(node -> {
      node.resource(shared).listener(events::add);
      List.of(others).forEach(node::resource);
    });
    cluster.await(() -> runs.size() == 1);
    return cluster.awaitActive("job");
  }

  private Map<String, String> saved() {
    return cluster.admin().checkpoints("job").get(0).values();
  }

  private JobStatus.Run last() {
    return JobStatus.of(saved()).orElseThrow().last();
  }

  private List<String> warnings() {
    return cluster.node("node1").status().warnings();
  }

  private void assertGoesOn() {
    assertThat(last().result()).isEqualTo(JobStatus.Result.SUCCEEDED);
    assertThat(runs).extracting(JobRun::dueTime).doesNotHaveDuplicates();
    assertThat(runs.subList(0, answers.size() + 1))
        .extracting(JobRun::fencingToken)
        .isSorted()
        .doesNotHaveDuplicates();
    assertThat(cluster.node("node1").status().health().name()).isEqualTo("HEALTHY");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theJobGoesOnWithAHigherTokenAndOnAnotherNodeIfThereIsOne(int nodes) {
    String first = start(nodes, job(ofSeconds(2), 1));

    cluster.advance(ofSeconds(19));

    assertGoesOn();
    assertThat(cluster.awaitActive("job").equals(first)).isEqualTo(nodes == 1);
  }

  @Test
  void withoutTheOptionTheJobWaits() {
    start(2, job(ofSeconds(2), 1).mayOverlap(false));

    cluster.advance(ofMinutes(1));

    assertThat(runs).hasSize(1);
  }

  @Test
  void theDueTimeRunsAgainOnlyOnRequest() {
    start(2, job(ofDays(1), 1).retries(3).repeatInterrupted(true));

    cluster.advance(ofMinutes(1));

    assertThat(runs).hasSize(1);
    assertThat(last().failure()).isEqualTo("it timed out: it was left behind, and may still run");
    assertThat(warnings())
        .singleElement()
        .asString()
        .containsSubsequence("has open due times", "left behind", "pk job run");
    cluster.admin().runJob("job").open().apply();
    cluster.advance(ofSeconds(1));
    assertThat(runs).extracting(JobRun::attempt).containsExactly(1, 2);
  }

  @Test
  void aRunThatEndsSoonAfterItsInterruptKeepsItsRetryAndItsToken() {
    afterwards = run -> run.activation().requireValid();
    start(2, job(ofDays(1), 1).retries(1));

    cluster.advance(ofSeconds(12));
    answers.get(0).complete(true);
    cluster.advance(ofSeconds(15));

    assertThat(runs).extracting(JobRun::attempt).containsExactly(1, 2);
    assertThat(runs.get(1).fencingToken()).isEqualTo(runs.get(0).fencingToken());
  }

  @Test
  void aRunThatWasLeftBehindChangesNothingWhenItEnds() {
    CompletableFuture<Throwable> refusal = new CompletableFuture<>();
    afterwards =
        run -> {
          run.activation().failed("late");
          refusal.complete(
              catchThrowable(() -> run.activation().checkpoints().save("late", "yes")));
        };
    start(1, job(ofDays(1), 1));
    cluster.advance(ofSeconds(20));
    Map<String, String> before = saved();

    answers.get(0).complete(true);
    cluster.advance(ofSeconds(5));

    assertThat(refusal.getNow(null)).isInstanceOf(CheckpointRefusedException.class);
    assertThat(saved()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void atTheBoundTheJobWaitsUntilEitherAdviceIsFollowed(boolean restart) {
    start(1, job(ofSeconds(10), 4));

    cluster.advance(ofMinutes(3));
    assertThat(runs).hasSize(4);
    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("has left too many runs behind", "restart the application on node1");

    if (restart) {
      cluster.node("node1").leave();
      cluster.node("node1").join();
    } else {
      answers.get(0).complete(true);
    }
    cluster.advance(ofSeconds(15));
    assertGoesOn();
  }

  @Test
  void eachNodeHasItsOwnBound() {
    start(2, job(ofSeconds(10), 100));

    cluster.advance(ofMinutes(3));

    assertThat(runs).hasSize(7);
  }

  @Test
  void aTiedJobRestartsInPlaceAndSparesItsService() {
    Resource pool = Resource.whileOpen("pool", own -> () -> {}).group("batch", 1).build();
    start(2, job(ofSeconds(10), 3).resource(it -> it.group("batch", 2)), pool);

    cluster.advance(ofSeconds(55));

    assertGoesOn();
    assertThat(events)
        .noneMatch(event ->
            event instanceof ClusterEvent.ResourceStopped stopped
                && stopped.resource().equals("pool"));
  }

  @Test
  void aMoveThatWaitsForTheRunDoesNotHoldUpTheRestart() {
    Resource pool =
        Resource.whileOpen("pool", own -> () -> {})
            .group("batch", 1)
            .prefersWhere("zone eq west", 100)
            .build();
    String first = start(2, job(ofSeconds(10), 1).resource(it -> it.group("batch", 2)), pool);

    cluster.node(first.equals("node1") ? "node2" : "node1").attribute("zone", "west");
    cluster.advance(ofSeconds(25));

    assertGoesOn();
    assertThat(cluster.awaitActive("job")).isNotEqualTo(first);
  }

  @Test
  void aJobInMaintenanceSaysWhyItWaitsAndRestartsAfterwards() {
    start(2, job(ofSeconds(10), 1));
    cluster.admin().resourceMaintenance("job").apply();

    cluster.advance(ofMinutes(1));
    assertThat(runs).hasSize(1);
    assertThat(warnings()).singleElement().asString().contains("unmanaged or in maintenance");

    cluster.admin().endResourceMaintenance("job").apply();
    cluster.advance(ofSeconds(15));
    assertGoesOn();
  }
}
