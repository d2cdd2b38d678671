package io.pacekeeper.cli.advice;

import static io.pacekeeper.cli.advice.Advice.advised;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.testkit.junit.TestCluster;
import io.pacekeeper.testkit.junit.VirtualCluster;
import io.pacekeeper.testkit.store.SimulatedStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The store loses everything under four nodes with the defaults. Unlike the others, the fourth does
 * not read all documents.
 */
@Tag("slow")
class WipedStoreWaitTest {
  private static final Duration WAIT = ofSeconds(66);
  private static final Duration START = ofSeconds(10);

  private final VirtualCluster virtual = new VirtualCluster(4);
  private final TestCluster cluster = virtual.cluster();

  @AfterEach
  void nothingHasRunTwice() {
    try (cluster) {
      cluster.assertAtMostOneActive("ledger");
    }
  }

  private String start(boolean peers) {
    cluster.start(node -> {
      node.resource(Resource.whileOpen("ledger", _ -> () -> {}).build());
      if (peers) {
        node.peerPort(7400);
      }
    });
    String home = cluster.awaitActive("ledger");
    cluster.advance(ofMinutes(5)); // The numbers of the new store must not catch up.
    return home;
  }

  private void wipe() {
    virtual.store().restore(new SimulatedStore.Backup(List.of(), 0), true);
  }

  private String status() {
    return virtual.pk("status").out();
  }

  private void assertRunsForGoodAfter(Duration time) {
    cluster.advance(time);
    assertThat(cluster.activeOn("ledger")).hasSize(1);
    for (int look = 0; look < 10; look++) {
      cluster.advance(ofSeconds(10));
      assertThat(cluster.activeOn("ledger")).hasSize(1);
    }
  }

  @ParameterizedTest(name = "peers: {0}")
  @CsvSource({"false, 66", "true, 990"})
  void theNodesWaitOnce(boolean peers, int seconds) {
    start(peers);

    wipe();

    cluster.advance(ofSeconds(seconds - 1));
    assertThat(cluster.activeOn("ledger")).isEmpty();
    assertRunsForGoodAfter(START);
  }

  @Test
  void theStatusSaysForWhatAndHowLongAndItsAdviceEndsTheWait() {
    start(false);
    Instant end = cluster.node("node1").status().lastUpdated().plus(WAIT);

    wipe();
    cluster.advance(START);

    String status = status();
    assertThat(status).contains("the store has lost its data", "have waited for its lost leases");
    assertThat(Instant.parse(status.replaceFirst("(?s).*?until about (\\S+),.*", "$1")))
        .isBetween(end.minusSeconds(1), end.plus(START));
    assertThat(virtual.pk(advised("pk token raise", status)).err()).isEmpty();
    assertRunsForGoodAfter(START);
  }

  @Test
  void aNewJvmWaitsToo() {
    String home = start(true);
    cluster.cutOffFromStore(home);

    wipe();
    cluster.advance(START);
    cluster.addNode(node -> node.resource(Resource.whileOpen("ledger", _ -> () -> {}).build()));
    cluster.advance(ofSeconds(30));

    assertThat(cluster.activeOn("ledger")).isSubsetOf(home);
  }

  @Test
  void aNodeThatReturnsAfterTheWaitDoesNotStopTheOthersAgain() {
    start(false);
    cluster.cutOff("node4");
    // Other clients have used the first numbers, so only the leases look older than before.
    virtual.store().restore(new SimulatedStore.Backup(List.of(), 50), true);
    cluster.advance(START);
    assertThat(virtual.pk("token", "raise", "--confirm-stopped").err()).isEmpty();
    cluster.advance(ofSeconds(20));

    cluster.reconnect("node4");
    cluster.advance(WAIT.plus(START));
    cluster.node("node3").close(); // Now node4 reads all leases.

    assertRunsForGoodAfter(START);
    assertThat(status()).contains("node4  online");
  }
}
