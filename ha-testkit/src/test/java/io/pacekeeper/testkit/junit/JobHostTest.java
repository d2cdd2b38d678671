package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.api.internal.JobHost.TurnedOff;
import io.pacekeeper.api.internal.JobRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a node does for the code of a job. */
class JobHostTest {
  private static final Duration MOMENT = Duration.ofSeconds(2);

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);
  private final ClusterAdmin admin = cluster.admin();
  private volatile Activation job;

  @BeforeEach
  void start() {
    cluster.start(node -> node.resource(resource()));
    cluster.awaitActive("job");
  }

  private Resource resource() {
    Resource.Opener opener =
        activation -> {
          job = activation;
          return () -> {};
        };
    return Resource.whileOpen("job", opener).job().checkpoints().build();
  }

  private JobHost host() {
    return JobHost.of(job);
  }

  private void save(Map<String, String> values, String... ledger) {
    var saved =
        host()
            .save(job.checkpoints(), new JobRecord(values, List.of(ledger)))
            .toCompletableFuture();
    cluster.await(saved::isDone);
    saved.join();
  }

  private List<String> warnings() {
    return cluster.node(cluster.nodes().get(0)).status().warnings();
  }

  private void crash() {
    String node = cluster.awaitActive("job");
    cluster.crash(node);
    cluster.awaitMove("job", node);
  }

  @Test
  void aJobKnowsItsNode() {
    assertThat(host().node()).isEqualTo(cluster.awaitActive("job"));
  }

  @Test
  void theLedgerOutlastsOtherSavesAndTakeOvers() {
    save(Map.of("job.next", "1"), "old");
    save(Map.of("job.next", "2"), "run\t€", "open");
    job.checkpoints().save("offset", "7");
    assertThat(host().ledger()).containsExactly("run\t€", "open");

    crash();

    assertThat(host().ledger()).containsExactly("run\t€", "open");
    assertThat(job.checkpoints().all()).isEqualTo(Map.of("job.next", "2", "offset", "7"));
    assertThat(admin.checkpoints("job").get(0).ledger()).containsExactly("run\t€", "open");
  }

  @Test
  void theLedgerHasALimitOfItsOwnAndIsSavedWithTheValuesOrNotAtAll() {
    Map<String, String> full = new HashMap<>();
    for (int key = 10; key < 30; key++) {
      full.put("k" + key, "x".repeat(200));
    }
    String longest = "é".repeat(JobRecord.MAX_LEDGER_BYTES / 2);
    save(full, longest);

    assertThatThrownBy(() -> save(Map.of("k10", "other"), longest, "x"))
        .hasCauseInstanceOf(CheckpointRefusedException.class)
        .hasMessageEndingWith("the ledger would have 48001 bytes, and the limit is 48000");
    assertThatThrownBy(() -> save(Map.of("more", "1"), "other"))
        .hasCauseInstanceOf(CheckpointRefusedException.class);

    assertThat(host().ledger()).containsExactly(longest);
    assertThat(admin.checkpoints("job").get(0).values()).isEqualTo(full);
  }

  @Test
  void theTimeInWhichAJobWasTurnedOffOutlastsACrashAndGoesWithTheFirstSave() {
    save(Map.of("job.schedule", "every 1h"));
    assertThat(host().turnedOff()).isEmpty();
    cluster.rollOut(node -> node.resource(Resource.turnedOffJob("job")));
    cluster.advance(Duration.ofMinutes(1));
    assertThat(cluster.node(cluster.nodes().get(0)).status().resources()).isEmpty();

    cluster.rollOut(node -> node.resource(Resource.turnedOffJob("job")).resource(resource()));
    cluster.awaitActive("job");
    TurnedOff off = host().turnedOff().get(0);
    assertThat(Duration.between(off.from(), off.until()))
        .isBetween(Duration.ofSeconds(58), Duration.ofSeconds(70));
    crash();
    assertThat(host().turnedOff()).containsExactly(off);

    save(Map.of());
    assertThat(host().turnedOff()).isEmpty();
    admin.restart("job").apply();
    assertThat(host().turnedOff()).isEmpty();
  }

  @Test
  void aCleanupReachesAJobExactlyWhileItHasSetbacks() {
    AtomicInteger cleanups = new AtomicInteger();
    host().onCleanup(named -> cleanups.incrementAndGet());

    host().hasOpenTimes(1);
    assertThat(admin.cleanup("job").apply().toString())
        .contains("forgot the failures of the runs of job", "dropped 1 open due time of job");
    host().hasOpenTimes(0);
    assertThat(admin.cleanup("job").apply().toString()).doesNotContain("the runs of job");

    assertThat(cleanups).hasValue(1);
  }

  @Test
  void aPausedJobHasNoWarningEvenIfMaintenanceKeepsItActive() {
    host().warn("it keeps failing");
    admin.clusterMaintenance().apply();
    cluster.advance(MOMENT);
    assertThat(warnings()).contains("it keeps failing");

    admin.disable("job").apply();
    cluster.advance(MOMENT);
    assertThat(job.isValid()).isTrue();
    assertThat(warnings()).doesNotContain("it keeps failing");

    admin.enable("job").apply();
    cluster.advance(MOMENT);
    assertThat(warnings()).contains("it keeps failing");
  }
}
