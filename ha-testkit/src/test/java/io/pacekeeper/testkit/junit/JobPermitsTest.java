package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run begins only if its job is not paused and its node has room. */
class JobPermitsTest {
  private static final Instant FIRST = Instant.parse("2026-01-01T00:01:00Z");

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(1);
  private final List<JobRun> runs = new CopyOnWriteArrayList<>();

  private Job minutely(String id, long seconds) {
    return Job.cron(
            id,
            "0 * * * * *",
            ZoneOffset.UTC,
            run -> {
              runs.add(run);
              run.activation().timer().pause(ofSeconds(seconds));
            })
        .catchUp(0);
  }

  @Test
  @Tag("slow")
  void aHundredRunAtOnceAndTheOthersMissNothing() {
    cluster.start(node -> {
      for (int i = 0; i < 105; i++) {
        node.resource(minutely("job" + i, 80).build());
      }
    });

    cluster.advance(ofSeconds(100));
    assertThat(runs).hasSize(100);

    cluster.advance(ofSeconds(50));
    assertThat(runs).extracting(JobRun::dueTime).hasSize(105).containsOnly(FIRST);
  }

  @Test
  void aRunThatWaitsForRoomIsNotInterruptedByACrash() {
    cluster.start(node ->
        node.jobThreads(1).resource(minutely("a", 50).build()).resource(minutely("b", 50).build()));
    cluster.await(() -> runs.size() == 1);

    cluster.crash("node1");
    cluster.restart("node1");
    cluster.await(() -> runs.size() == 2);

    assertThat(runs).extracting(JobRun::dueTime).containsOnly(FIRST);
  }

  @Test
  void aTriggerWithoutRoomIsRefusedAndChangesNothing() {
    cluster.start(node ->
        node.jobThreads(1)
            .resource(minutely("a", 30).build())
            .resource(Job.cron("b", "@yearly", ZoneOffset.UTC, runs::add).build()));
    cluster.await(() -> runs.size() == 1);

    assertThatThrownBy(cluster.admin().trigger("b")::apply)
        .hasMessageContaining("no free job thread")
        .hasMessageNotContainingAny("paused", "store");

    cluster.advance(ofSeconds(30));
    assertThat(runs).hasSize(1);
  }

  @Test
  void aPauseInMaintenanceKeepsNoRunOnTime() {
    Job hourly = Job.cron("a", "0 1 * * * *", ZoneOffset.UTC, runs::add).catchUp(0);
    cluster.start(node -> node.resource(hourly.build()));
    cluster.advance(ofSeconds(10));
    cluster.admin().clusterMaintenance().apply();
    cluster.admin().disable("a").apply();
    cluster.advance(ofMinutes(5));

    cluster.admin().endClusterMaintenance().apply();
    cluster.advance(ofSeconds(10));
    cluster.admin().enable("a").apply();
    cluster.advance(ofSeconds(20));

    assertThat(runs).isEmpty();
  }

  @Test
  void aPausedJobBeginsNoRunWhileItsStopWaitsForItsGroup() {
    cluster.start(node ->
        node.resource(minutely("first", 0).resource(it -> it.group("batch", 1)).build())
            .resource(
                minutely("second", 240)
                    .stopTimeout(ofMinutes(5))
                    .resource(it -> it.group("batch", 2))
                    .build()));
    cluster.await(() -> runs.size() == 2);

    cluster.admin().disable("first").apply();
    cluster.advance(ofSeconds(190));
    assertThat(runs).hasSize(2);

    cluster.admin().enable("first").apply();
    cluster.await(() -> runs.size() > 2);
    assertThat(runs.get(2).dueTime()).isAfterOrEqualTo(FIRST.plusSeconds(180));
  }
}
