package io.pacekeeper.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.testkit.junit.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobMetersTest {
  private final MeterRegistry registry = new SimpleMeterRegistry();

  private double value(String name) {
    return registry.get("pacekeeper.job." + name).tag("resource", "report").gauge().value();
  }

  @Test
  @Tag("slow")
  void aRunThatHangsMakesItsJobOverdue() {
    Job report =
        Job.fixedRate(
                "report",
                Duration.ofMinutes(1),
                run -> {
                  run.activation().timer().pause(Duration.ofSeconds(100));
                  throw new IOException("no answer");
                })
            .catchUp(0);
    try (TestCluster cluster = TestCluster.inMemory(1)) {
      cluster.start(node -> node.resource(report.build()));
      new PacekeeperMetrics(cluster.node("node1")).bindTo(registry);
      cluster.awaitActive("report");

      cluster.advance(Duration.ofSeconds(90));
      assertThat(value("overdue")).isBetween(29.0, 31.0);
      assertThat(value("running")).isOne();

      cluster.advance(Duration.ofSeconds(15));
      assertThat(value("overdue")).isZero();
      assertThat(value("failures")).isOne();
      assertThat(value("skipped")).isOne();
      assertThat(value("duration")).isBetween(99.0, 101.0);
      assertThat(value("success.time")).isNaN();

      cluster.admin().disable("report").applyAndWait(Duration.ofMinutes(1));
      assertThat(value("overdue")).isNaN();
    }
  }

  @Test
  void aDueTimeIsOpenUntilTheNextRunClosesIt() {
    AtomicInteger runs = new AtomicInteger();
    Job report =
        Job.fixedRate(
            "report",
            Duration.ofMinutes(1),
            run -> {
              if (runs.incrementAndGet() == 1) {
                throw new IOException("no answer");
              }
            });
    try (TestCluster cluster = TestCluster.inMemory(1)) {
      cluster.start(node -> node.resource(report.build()));
      new PacekeeperMetrics(cluster.node("node1")).bindTo(registry);
      cluster.awaitActive("report");

      cluster.advance(Duration.ofSeconds(5));
      assertThat(value("open")).isOne();

      cluster.advanceToNextRun("report");
      assertThat(value("open")).isZero();
    }
  }

  @ParameterizedTest(name = "gives up: {0}")
  @ValueSource(booleans = {false, true})
  void aCleanupThatNamesTheJobEndsTheAlertUntilTheNextFailure(boolean givesUp) {
    Job report =
        Job.cron(
            "report",
            "@manual",
            run -> {
              run.activation().timer().pause(Duration.ofSeconds(givesUp ? 600 : 1));
              throw new IOException("no answer");
            });
    try (TestCluster cluster = TestCluster.inMemory(1)) {
      cluster.start(node -> node.resource(report.build()));
      new PacekeeperMetrics(cluster.node("node1")).bindTo(registry);
      cluster.awaitActive("report");
      Runnable fail =
          () -> {
            cluster.admin().trigger("report").apply();
            cluster.advance(Duration.ofSeconds(5));
            cluster.admin().restart("report").applyAndWait(Duration.ofMinutes(2));
          };

      fail.run();
      cluster.admin().cleanupAll().applyAndWait(Duration.ofMinutes(1));
      cluster.advance(Duration.ofSeconds(5));
      assertThat(value("failures")).isOne();

      cluster.admin().cleanup("report").applyAndWait(Duration.ofMinutes(1));
      cluster.advance(Duration.ofSeconds(5));
      assertThat(value("failures")).isZero();

      fail.run();
      assertThat(value("failures")).isEqualTo(2);
    }
  }

  @Test
  void runsAreCountedByResult() {
    Job report =
        Job.fixedRate(
                "report",
                Duration.ofMinutes(1),
                run -> {
                  run.activation().timer().pause(Duration.ofSeconds(5));
                  if (run.attempt() < 3) {
                    throw new IOException("no answer");
                  }
                })
            .retries(2)
            .stopTimeout(Duration.ZERO);
    try (TestCluster cluster = TestCluster.inMemory(1)) {
      cluster.start(node -> {});
      new PacekeeperMetrics(cluster.node("node1")).bindTo(registry);
      cluster.node("node1").add(report.build());
      cluster.awaitActive("report");

      cluster.advance(Duration.ofSeconds(62));
      cluster.admin().disable("report").applyAndWait(Duration.ofMinutes(1));

      assertThat(registry.get("pacekeeper.job.runs").counters())
          .extracting(one -> one.getId().getTag("result") + " " + one.count())
          .containsExactlyInAnyOrder("failed 2.0", "succeeded 1.0", "interrupted 1.0");
    }
  }

  @Test
  void theGaugesShowARunThatAStopWaitsFor() {
    Job report =
        Job.fixedRate(
            "report",
            Duration.ofHours(1),
            run -> run.activation().timer().pause(Duration.ofSeconds(50)));
    try (TestCluster cluster = TestCluster.inMemory(1)) {
      cluster.start(node -> {});
      new PacekeeperMetrics(cluster.node("node1")).bindTo(registry);
      cluster.node("node1").add(report.build());
      cluster.awaitActive("report");

      cluster.admin().disable("report").apply();
      cluster.advance(Duration.ofSeconds(30));
      assertThat(value("running")).isOne();
      assertThat(value("duration")).isBetween(29.0, 32.0);

      cluster.advance(Duration.ofSeconds(30));
      assertThat(value("running")).isNaN();
    }
  }
}
