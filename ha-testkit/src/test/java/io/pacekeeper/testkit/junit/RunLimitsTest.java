package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.internal.RunLimits;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobMethod;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.JobTiming;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A framework puts off runs, and none is lost by that. */
class RunLimitsTest {
  private static final Instant FIRST = Instant.parse("2026-01-01T00:01:00Z");

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(1);
  private final List<JobRun> runs = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> ready = new CompletableFuture<>();

  private void start(String... jobs) {
    cluster.start(node -> {});
    HaNode node = cluster.node("node1");
    node.addObserver(
        new RunLimits() {
          @Override
          public CompletionStage<Boolean> ready() {
            return ready;
          }

          @Override
          public @Nullable Pool poolOf(String job) {
            return job.startsWith("sql") ? new Pool("database", 1) : null;
          }
        });
    for (String id : jobs) {
      node.add(
          Job.cron(
                  id,
                  "0 1 * * * *",
                  ZoneOffset.UTC,
                  run -> {
                    runs.add(run);
                    run.activation().timer().pause(ofSeconds(80));
                  })
              .catchUp(0)
              .build());
      cluster.awaitActive(id);
    }
  }

  @Test
  void aRunWaitsForTheApplicationAndIsNotTooLateThen() {
    start("report");
    cluster.advance(ofSeconds(200));
    assertThat(runs).isEmpty();

    ready.complete(true);
    cluster.advance(ofSeconds(1));

    assertThat(runs).extracting(JobRun::dueTime).containsExactly(FIRST);
  }

  @Test
  void aRunThatWaitsIsNotTooLateAfterARestartOfItsJob() {
    start("report");
    cluster.advance(ofSeconds(200));
    cluster.admin().disable("report").apply();
    cluster.advance(ofSeconds(5));
    ready.complete(true);
    cluster.admin().enable("report").apply();
    cluster.advance(ofSeconds(5));

    assertThat(runs).extracting(JobRun::dueTime).containsExactly(FIRST);
  }

  @Test
  void aRequestedRunDoesNotWaitForTheApplication() {
    start("report");

    cluster.admin().trigger("report").apply();

    assertThat(runs).hasSize(1);
  }

  @Test
  void runsTakeTurnsInTheirPoolAndOtherJobsPassThem() {
    ready.complete(true);
    start("sql1", "sql2", "sql3", "mail");

    cluster.advance(ofSeconds(70));
    assertThat(runs).extracting(run -> run.activation().resource()).hasSize(2).contains("mail");
    cluster.advance(ofSeconds(170));
    assertThat(runs).extracting(JobRun::dueTime).hasSize(4).containsOnly(FIRST);
  }

  @Test
  void aJobThatStopsInItsRunLeavesThePool() {
    ready.complete(true);
    start("sql1", "sql2");
    cluster.await(() -> runs.size() == 1);

    cluster.admin().disable(runs.get(0).activation().resource()).apply();
    cluster.advance(ofSeconds(70));

    assertThat(runs).hasSize(2);
  }

  interface Delayed {
    @HaJob("report")
    void write(JobRun run);
  }

  private Resource delayed(String rate, String delay) {
    return JobMethod.in(Delayed.class)
        .get(0)
        .resource(
            text -> text,
            set -> new JobTiming("", "", rate, delay, ofSeconds(200)),
            arguments -> runs.add((JobRun) Objects.requireNonNull(arguments[0])),
            job -> job)
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"20s, ''", "'', 20s", "30s, ''"})
  void anInitialDelayOfManyPeriodsPassesOnceWhateverIsDeployedMeanwhile(String rate, String delay) {
    AtomicReference<Resource> release = new AtomicReference<>(delayed("20s", ""));
    cluster.start(node -> node.resource(Objects.requireNonNull(release.get())));
    cluster.advance(ofSeconds(50));
    release.set(delayed(rate, delay));
    cluster.crash("node1");
    cluster.restart("node1");

    cluster.advance(ofSeconds(200));

    assertThat(runs).hasSizeGreaterThan(1);
    assertThat(runs.get(0).dueTime()).isBetween("2026-01-01T00:03:20Z", "2026-01-01T00:03:25Z");
  }
}
