package io.pacekeeper.cli.advice;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.testkit.store.SimulatedStore;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The store loses everything under two running nodes, after a monthly job has run. */
class WipedStoreAdviceTest extends AdviceFixture {
  private static final String LOST = "the store has lost its data, including the checkpoints";

  private final AtomicInteger bills = new AtomicInteger();
  private final SimulatedStore.Backup empty = virtual.store().backup();

  @BeforeEach
  void bill() {
    Job job = Job.fixedRate("billing", Duration.ofDays(30), run -> bills.incrementAndGet());
    cluster.start(node -> node.resource(job.build()).resource(service("ledger").build()));
    cluster.await(() -> bills.get() == 1);
    settle();
  }

  private void deleteAll() {
    virtual.store().readAll().stream().map(Stored::key).forEach(virtual.store()::delete);
    cluster.advance(ofMinutes(3));
  }

  @ParameterizedTest(name = "the server restarts without its folder: {0}")
  @ValueSource(booleans = {false, true})
  void theJobWithholdsItsRunAndTheAdviceEndsTheWarning(boolean restarts) {
    if (restarts) {
      virtual.store().restore(empty, true);
      cluster.advance(ofMinutes(3));
    } else {
      deleteAll();
    }

    assertThat(bills).hasValue(1);
    assertThat(status()).contains(LOST, "withholds due times");
    String home = cluster.awaitActive("ledger");
    assertThat(cluster.node(home).activation("ledger").orElseThrow().fencingToken())
        .isGreaterThan(1L << 53);
    cluster.advance(ofHours(2));
    follow("pk token raise", status());
    assertThat(status()).doesNotContain(LOST);
    follow("pk resource cleanup", status());
    assertThat(bills).hasValue(1);
  }

  @Test
  void theElectionNoticesAWipeThatHasLeftTheLeases() {
    Set<Kind> left = Set.of(Kind.CONFIG, Kind.LEASE, Kind.MEMBER);
    virtual.store().readAll().stream()
        .map(Stored::key)
        .filter(key -> !left.contains(key.kind()))
        .forEach(virtual.store()::delete);
    cluster.advance(ofMinutes(3));

    assertThat(status()).contains(LOST);
    follow("pk token raise", status());
    assertThat(bills).hasValue(1);
  }

  @Test
  void aWithheldRunWaitsForOneThatMayStillBeInItsGracePeriod() {
    deleteAll();

    done("job run billing --open");
    cluster.advance(ofMinutes(5));
    assertThat(bills).hasValue(1);

    follow("pk token raise", status());
    cluster.await(() -> bills.get() == 2);
    settle();
  }

  @Test
  void theWarningOutlastsItsNodesAndEndsAfterADay() {
    deleteAll();
    follow("pk resource cleanup", status());
    cluster.rollOut(node -> {});
    cluster.nodes().forEach(node -> cluster.node(node).close());

    cluster.advance(ofHours(23));
    assertThat(status()).contains(LOST);
    cluster.advance(ofHours(1));

    assertThat(status()).doesNotContain(LOST);
    cluster.nodes().forEach(cluster::restart);
    cluster.advance(ofMinutes(1));
  }

  @Test
  void aRestoreUnderRunningNodesIsNoWipe() {
    SimulatedStore.Backup backup = virtual.store().backup();
    cluster.advance(ofMinutes(1));

    virtual.store().restore(backup, true);
    cluster.advance(ofMinutes(3));

    assertThat(cluster.activeOn("ledger")).hasSize(1);
    assertThat(bills).hasValue(1);
  }
}
