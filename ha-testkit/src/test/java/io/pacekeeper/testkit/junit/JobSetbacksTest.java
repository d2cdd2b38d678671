package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each reason for the end of a run has its own rule. */
@Tag("slow")
class JobSetbacksTest {
  private static final Duration MONTH = Duration.ofDays(30);

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(3);
  private final List<JobRun> runs = new CopyOnWriteArrayList<>();
  private final AtomicInteger completed = new AtomicInteger();
  private volatile boolean repaired;

  private Job every(Duration rate, Job.Body body) {
    return Job.fixedRate(
        "job",
        rate,
        run -> {
          runs.add(run);
          body.run(run);
          completed.incrementAndGet();
        });
  }

  private Job failing(Duration rate) {
    return every(
        rate,
        run -> {
          if (!repaired) {
            throw new IOException("no disk");
          }
        });
  }

  private void start(Job job) {
    cluster.start(node -> node.resource(job.build()));
    cluster.await(() -> !runs.isEmpty());
  }

  private List<String> warnings() {
    cluster.advance(ofSeconds(1));
    return cluster.node(cluster.awaitActive("job")).status().warnings();
  }

  private long turns() {
    return runs.stream().map(JobRun::fencingToken).distinct().count();
  }

  @Test
  void orderlyMovesUseUpNeitherRepetitionsNorRetries() {
    start(
        every(
                MONTH,
                run -> {
                  while (run.attempt() <= 8) {
                    if (run.isAskedToEnd()) {
                      throw new InterruptedException();
                    }
                    run.activation().timer().pause(ofSeconds(1));
                  }
                  if (run.attempt() == 9) {
                    throw new IOException("busy");
                  }
                })
            .repeatInterrupted(true)
            .retries(1));

    for (int i = 0; i < 8; i++) {
      assertThat(warnings()).isEmpty();
      String node = cluster.awaitActive("job");
      cluster.node(node).leave();
      cluster.restart(node);
    }
    cluster.advance(ofSeconds(30));

    assertThat(completed).hasValue(1);
    assertThat(runs).hasSize(10);
  }

  @Test
  void retriesDoNotRepeatARunThatGaveUp() {
    start(
        every(
                MONTH,
                run -> {
                  while (!run.isAskedToEnd()) {
                    run.activation().timer().pause(ofSeconds(1));
                  }
                  throw new IOException("asked to end");
                })
            .retries(3));

    cluster.node(cluster.awaitActive("job")).leave();
    cluster.advance(ofSeconds(30));

    assertThat(runs).hasSize(1);
  }

  @Test
  void crashesDelayLaterDueTimesUntilACleanup() {
    start(every(ofSeconds(10), run -> run.activation().timer().pause(ofMinutes(5))));
    for (int i = 1; i <= 4; i++) {
      int number = i;
      cluster.await(() -> runs.size() == number);
      String node = cluster.awaitActive("job");
      cluster.crash(node);
      cluster.awaitMove("job", node);
      cluster.restart(node);
    }

    cluster.advance(ofSeconds(100));
    assertThat(runs).hasSize(4);
    assertThat(warnings()).singleElement().asString().contains("job job is delayed");

    cluster.admin().cleanup("job").apply();
    assertThat(warnings()).isEmpty();
    assertThat(runs).hasSize(5);
  }

  @ParameterizedTest
  @CsvSource({"0, 3", "1, 1", "5, 5"})
  void aJobLeavesABrokenNode(int threshold, int failures) {
    start(
        every(
                ofSeconds(10),
                run -> {
                  if (run.fencingToken() == runs.get(0).fencingToken()) {
                    throw new IOException("no disk");
                  }
                })
            .resource(it -> it.migrationThreshold(threshold)));

    cluster.await(() -> completed.get() == 1);

    assertThat(runs).hasSize(failures + 1);
    assertThat(warnings()).isEmpty();
  }

  @Test
  void aRunThatHangsDegradesTheHealthUntilAPauseHasEndedIt() {
    start(every(ofMinutes(10), run -> run.activation().timer().pause(ofMinutes(600))));
    String home = cluster.awaitActive("job");
    cluster.advance(ofMinutes(14));
    assertThat(warnings()).isEmpty();

    cluster.advance(ofMinutes(2));
    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("job job is overdue", "its run since 2026-01-01T00:00", home, "pk job pause job");
    assertThat(cluster.node(home).status().health()).isEqualTo(ClusterStatus.Health.DEGRADED);

    cluster.admin().disable("job").apply();
    cluster.advance(ofSeconds(5));
    assertThat(cluster.node(home).status().health()).isEqualTo(ClusterStatus.Health.DEGRADED);
    cluster.admin().disable("job").applyAndWait(ofMinutes(20));
    assertThat(cluster.node(home).status().warnings()).isEmpty();
  }

  @Test
  void aJobThatFailsEverywhereMovesSeldomAndGoesOnByItself() {
    start(failing(ofSeconds(10)));

    cluster.advance(ofMinutes(15));
    assertThat(turns()).isEqualTo(5);
    assertThat(warnings())
        .singleElement()
        .asString()
        .startsWith("job job keeps failing, and has open due times");

    repaired = true;
    cluster.advance(ofSeconds(10));
    assertThat(warnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"group", "colocation", "order"})
  void aFailingJobRestartsATiedServiceOnceAndLate(String tie) {
    AtomicInteger starts = new AtomicInteger();
    Resource.Builder ledger =
        Resource.whileOpen(
            "ledger",
            it -> {
              starts.incrementAndGet();
              return () -> {};
            });
    Job job = failing(ofSeconds(30));
    switch (tie) {
      case "group" -> {
        ledger.group("shop", 1);
        job.resource(it -> it.group("shop", 2));
      }
      case "colocation" -> ledger.colocate("job", Score.INFINITY);
      default -> ledger.after("job");
    }
    cluster.start(node -> node.resource(ledger.build()).resource(job.build()));

    cluster.advance(ofMinutes(9));
    assertThat(starts).hasValue(1);
    assertThat(warnings()).singleElement().asString().contains("keeps failing");

    cluster.advance(ofMinutes(15));
    assertThat(turns()).isEqualTo(2);
    assertThat(starts).hasValue(2);
  }

  @Test
  void anotherNodeGetsATurnAlthoughARareJobPrefersTheBrokenOne() {
    Job working = every(ofMinutes(15), run -> {});
    Job broken =
        every(
            ofMinutes(15),
            run -> {
              throw new IOException("no disk");
            });
    Stream.of(working, broken)
        .forEach(job -> job.retries(2).resource(it -> it.prefers("node1", 100)));
    start(working);
    cluster.node("node1").leave();
    cluster.restart("node1", node -> node.resource(broken.build()));

    cluster.advance(ofMinutes(16));
    assertThat(completed).hasValue(1);

    cluster.advance(ofMinutes(15));
    assertThat(completed).hasValue(2);
  }

  @Test
  void theWarningOfADueTimeAndItsCleanupSurviveMoves() {
    start(failing(MONTH).retries(1));
    cluster.advance(ofSeconds(15));

    cluster.admin().standby(cluster.awaitActive("job")).apply();
    assertThat(warnings()).singleElement().asString().contains("has open due times");

    cluster.admin().cleanup("job").apply();
    cluster.admin().standby(cluster.awaitActive("job")).apply();
    assertThat(warnings()).isEmpty();
    assertThat(runs).hasSize(2);
  }
}
