package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs in a cluster in memory, whose time begins at midnight. */
class JobsTest {
  private static final Instant MIDNIGHT = Instant.parse("2026-01-01T00:00:00Z");
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);
  private final List<JobRun> runs = new CopyOnWriteArrayList<>();
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final AtomicInteger inside = new AtomicInteger();
  private final AtomicInteger most = new AtomicInteger();

  private Job minutely(Job.Body body) {
    return Job.cron(
        "job",
        "0 * * * * *",
        ZoneOffset.UTC,
        run -> {
          runs.add(run);
          most.accumulateAndGet(inside.incrementAndGet(), Math::max);
          try {
            body.run(run);
          } finally {
            inside.decrementAndGet();
          }
        });
  }

  private static Job.Body taking(long seconds) {
    return run -> run.activation().timer().pause(ofSeconds(seconds));
  }

  private static void ignoreAnInterrupt(JobRun run) throws Exception {
    try {
      taking(600).run(run);
    } catch (InterruptedException ignored) {
      taking(600).run(run);
    }
  }

  private String start(Job job) {
    cluster.start(node ->
        node.resource(job.build())
            .listener(event -> {
              if (event instanceof ClusterEvent.Warned) {
                warnings.add(event.describe());
              }
            }));
    return cluster.awaitActive("job");
  }

  private String running(Job job) {
    String node = start(job);
    cluster.await(() -> inside.get() == 1);
    return node;
  }

  /** Returns the minute and the attempt of each run. */
  private String begun() {
    return runs.stream()
        .map(run -> Duration.between(MIDNIGHT, run.dueTime()).toMinutes() + "#" + run.attempt())
        .collect(Collectors.joining(" "));
  }

  /** On the thread of the test, {@code leave} would wait until the node has left. */
  private void beginToLeave(String name) {
    HaNode node = cluster.node(name);
    var _ = runs.get(0).activation().timer().schedule(Duration.ZERO, node::leave);
  }

  private JobStatus stored() {
    return JobStatus.of(cluster.admin().checkpoints("job").get(0).values()).orElseThrow();
  }

  @Test
  void aFailoverNeitherRepeatsNorLosesADueTime() {
    String first = start(minutely(run -> {}));
    assertThat(cluster.advanceToNextRun("job").began()).isEqualTo(MIDNIGHT.plusSeconds(60));

    cluster.crash(first);
    cluster.advanceToNextRun("job");

    assertThat(begun()).isEqualTo("1#1 2#1");
    assertThat(runs.get(1).fencingToken()).isGreaterThan(runs.get(0).fencingToken());
    assertThat(warnings).noneMatch(warning -> warning.contains("stop timeout"));
  }

  @ParameterizedTest
  @CsvSource({"false, 1#1 2#1", "true, 1#1 1#2"})
  void aRunThatACrashInterruptsIsRepeatedOnlyOnRequest(boolean repeat, String expected) {
    cluster.crash(running(minutely(taking(5)).repeatInterrupted(repeat)));

    cluster.advanceToNextRun("job");

    assertThat(begun()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"0, 1#1", "1, 1#1 5#1", "3, 1#1 3#1 4#1 5#1"})
  void whatALongRunHasMissedFollowsThePolicy(int catchUp, String expected) {
    running(minutely(run -> taking(runs.size() == 1 ? 250 : 1).run(run)).catchUp(catchUp));

    cluster.advance(ofSeconds(280));

    assertThat(begun()).isEqualTo(expected);
    assertThat(most).hasValue(1);
  }

  @Test
  void aRunThatThrowsIsRetriedAndIsNoFailureOfTheNode() {
    String node =
        start(
            minutely(
                    run -> {
                      throw new IOException("no\ndisk \ud800");
                    })
                .retries(1));

    JobStatus.Run first = cluster.advanceToNextRun("job");
    assertThat(first.failure()).isEqualTo("java.io.IOException: no disk");
    assertThat(cluster.advanceToNextRun("job").began()).isEqualTo(first.ended().plusSeconds(10));
    assertThat(cluster.activeOn("job")).containsExactly(node);
    cluster.advanceToNextRun("job");

    assertThat(begun()).isEqualTo("1#1 1#2 2#1");
    assertThat(stored().failures()).isEqualTo(3);
    assertThat(cluster.node(node).status().failures()).isEmpty();
  }

  @Test
  void aFixedDelayCountsFromTheLastRunOnAnyNode() {
    String node = start(Job.fixedDelay("job", ofMinutes(7), taking(20)));
    JobStatus.Run first = cluster.advanceToNextRun("job");

    cluster.crash(node);

    assertThat(cluster.advanceToNextRun("job").began()).isEqualTo(first.ended().plus(ofMinutes(7)));
  }

  @Test
  void aDeploymentWaitsForARunBeyondTheDrainTimeout() {
    String node =
        running(
            minutely(run -> taking(runs.size() == 1 ? 200 : 30).run(run))
                .stopTimeout(ofMinutes(5)));
    JobRun run = runs.get(0);
    assertThat(run.isAskedToEnd()).isFalse();

    beginToLeave(node);
    cluster.advance(ofSeconds(199));
    assertThat(run.activation().isValid()).isTrue();
    cluster.advance(ofSeconds(3));

    assertThat(begun()).isEqualTo("1#1 4#1");
    assertThat(run.activation().isValid()).isFalse();
    assertThat(stored().lastSuccess()).isNotNull();
    assertThat(most).hasValue(1);
  }

  @Test
  void jobsSpreadAndTheirStopsKeepNothingElseWaiting() {
    cluster.start(node -> {
      node.operationThreads(1).resource(Resource.whileOpen("service", it -> () -> {}).build());
      for (int i = 0; i < 9; i++) {
        node.resource(
            Job.fixedRate(
                    "job" + i,
                    ofMinutes(60),
                    run -> {
                      runs.add(run);
                      taking(50).run(run);
                    })
                .build());
      }
    });
    cluster.await(() -> runs.size() == 9);
    String node = cluster.awaitActive("service");

    beginToLeave(node);
    cluster.advance(ofSeconds(2));

    assertThat(runs).filteredOn(JobRun::isAskedToEnd).hasSize(4);
    assertThat(cluster.activeOn("service")).hasSize(1).doesNotContain(node);
  }

  @Test
  void aPauseInterruptsARunAfterTheStopTimeout() {
    running(minutely(taking(600)).stopTimeout(ofSeconds(30)));

    cluster.admin().disable("job").applyAndWait(ofMinutes(1));

    assertThat(stored().last().result()).isEqualTo(Result.INTERRUPTED);
    assertThat(stored().last().ended())
        .isBetween(MIDNIGHT.plusSeconds(90), MIDNIGHT.plusSeconds(92));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theEndOfTheLeaseInterruptsARunEvenWhileAStopWaits(boolean waits) {
    String node = running(minutely(taking(600)));
    if (waits) {
      cluster.admin().standby(node).apply();
    }
    cluster.advance(ofSeconds(2));

    cluster.cutOff(node);
    cluster.advance(ofSeconds(11));
    assertThat(inside).hasValue(1);
    cluster.await(() -> runs.size() == 2);

    assertThat(most).hasValue(1);
  }

  private void end(String node, boolean byLease) {
    if (byLease) {
      cluster.cutOff(node);
    } else {
      beginToLeave(node);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRunThatIgnoresItsInterruptHaltsTheJvm(boolean byLease) {
    end(running(minutely(JobsTest::ignoreAnInterrupt).stopTimeout(ofSeconds(5))), byLease);

    assertThatThrownBy(() -> cluster.advance(ofSeconds(byLease ? 50 : 61)))
        .hasMessageContaining("would have halted its JVM");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRunThatMayOverlapIsLeftBehind(boolean byLease) {
    end(running(minutely(JobsTest::ignoreAnInterrupt).mayOverlap(true)), byLease);

    cluster.await(() -> most.get() == 2);

    assertThat(runs.get(0).activation().isValid()).isFalse();
  }

  @Test
  void aRunWaitsForTheStore() {
    String node = start(minutely(run -> {}));
    cluster.advanceToNextRun("job");
    cluster.advance(ofSeconds(58));

    cluster.cutOff(node);
    cluster.advance(ofSeconds(6));
    assertThat(begun()).isEqualTo("1#1");
    cluster.reconnect(node);
    cluster.advance(ofSeconds(5));

    assertThat(begun()).isEqualTo("1#1 2#1");
  }

  @Test
  void aTriggeredRunNeitherOverlapsNorChangesTheSchedule() {
    start(minutely(taking(20)));
    cluster.advance(ofSeconds(1));

    cluster.admin().trigger("job").apply();
    assertThatThrownBy(cluster.admin().trigger("job")::apply).hasMessageContaining("it is running");
    cluster.advance(ofMinutes(1));

    assertThat(begun()).isEqualTo("0#1 1#1");
  }

  @Test
  void aRunCanKeepCheckpointsOfItsOwn() {
    start(minutely(run -> run.activation().checkpoints().save("offset", "7")));

    assertThat(cluster.advanceToNextRun("job").result()).isEqualTo(Result.SUCCEEDED);

    assertThat(cluster.admin().checkpoints("job").get(0).values()).containsEntry("offset", "7");
  }

  @Test
  void aShorterStopTimeoutOfTheNextReleaseHaltsNoJvm() {
    running(minutely(taking(600)).stopTimeout(ofMinutes(5)));

    cluster.rollOutWithNewNames(
        node -> node.application("default", 2).resource(minutely(run -> {}).build()));

    assertThat(cluster.advanceToNextRun("job").result()).isEqualTo(Result.SUCCEEDED);
    assertThat(most).hasValue(1);
  }

  @ParameterizedTest
  @CsvSource({"key, 1, has room for 9 keys", "key, 380, 2048 bytes", "job., 1, is reserved"})
  @Tag("slow")
  void aRunCannotTakeTheRoomOfTheJobsStatus(String prefix, int size, String failure) {
    start(
        minutely(
            run -> run.activation().checkpoints().save(prefix + runs.size(), "x".repeat(size))));

    cluster.advance(ofMinutes(15).plusSeconds(10));

    assertThat(runs).hasSize(15);
    assertThat(stored().last().failure()).contains(failure);
  }

  @Test
  void runsThatCatchUpCanSaveTheirCheckpoints() {
    AtomicInteger saved = new AtomicInteger();
    Job.Body body =
        run -> {
          runs.add(run);
          taking(runs.size() == 1 ? 100 : 0).run(run);
          run.activation().checkpoints().save("day", run.dueTime().toString());
          saved.incrementAndGet();
        };
    start(Job.fixedRate("job", ofSeconds(1), body).catchUp(200));

    cluster.await(() -> runs.size() > 100);

    assertThat(saved).hasValueGreaterThanOrEqualTo(100);
  }

  private static final class BrokenException extends Exception {
    private static final long serialVersionUID = 1;

    @Override
    public String getMessage() {
      throw new IllegalStateException("the response is closed");
    }
  }

  @Test
  void aRunEndsAlthoughItsExceptionCannotBePrinted() {
    start(
        minutely(run -> {
          throw new BrokenException();
        }));

    assertThat(cluster.advanceToNextRun("job").failure()).endsWith("BrokenException");
  }

  @Test
  void aJobThatReplacesAServiceStopsWithinTheTimeoutOfThatService() {
    cluster.start(node -> node.resource(Resource.whileOpen("job", activation -> () -> {}).build()));
    cluster.awaitActive("job");
    String next = cluster.addNode(node -> node.resource(minutely(taking(600)).build()));
    cluster.admin().move("job", next).apply();
    cluster.await(() -> inside.get() == 1);

    cluster.admin().move("job", "node1").apply();

    assertThat(cluster.node("node1").status().failures()).isEmpty();
    assertThat(inside).hasValue(0);
    assertThat(cluster.admin().move("job", next).apply().changed()).isTrue();
  }

  @Test
  void aRebalanceGivesJobsToANodeThatCameLater() {
    List<String> ids = List.of("a", "b", "c", "d");
    cluster.start(
        node -> ids.forEach(id -> node.resource(Job.cron(id, "@daily", run -> {}).build())));
    cluster.node("node2").leave();
    cluster.advance(ofSeconds(5));
    cluster.restart("node2");
    cluster.advance(ofSeconds(5));
    assertThat(ids).noneMatch(cluster.node("node2")::isActive);

    cluster.admin().rebalance(10).apply();

    assertThat(ids).filteredOn(cluster.node("node2")::isActive).hasSize(2);
  }

  @Test
  void aJobThatIsOnlyDueDoesNotHoldUpAShutdownInAnOutage() {
    cluster.start(node ->
        node.peerPort(7000)
            .drainTimeout(ofSeconds(10))
            .resource(minutely(run -> {}).stopTimeout(ofMinutes(4)).build()));
    cluster.advance(ofSeconds(110));
    HaNode node = cluster.node(cluster.awaitActive("job"));
    cluster.nodes().forEach(cluster::cutOffFromStore);
    cluster.advance(ofSeconds(30));
    ServiceTimer clock = node.activation("job").orElseThrow().timer();
    Instant since = clock.now();

    node.close();

    assertThat(clock.now()).isBefore(since.plusSeconds(45));
  }
}
