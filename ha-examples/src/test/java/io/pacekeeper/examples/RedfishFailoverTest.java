package io.pacekeeper.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The device in a cluster, whose sessions last 10 s and whose leases last 20 s. */
@HaCluster(nodes = 2)
@Tag("slow")
class RedfishFailoverTest {
  private static final Duration LESS_THAN_A_LEASE = Duration.ofSeconds(15);

  private final List<FakeBoard> boards = List.of(new FakeBoard(), new FakeBoard());

  @AfterEach
  void closeTheBoards() {
    boards.forEach(FakeBoard::close);
  }

  @Test
  void aLostHostIsRebootedAndItsLeaseIsNotWaitedFor(TestCluster cluster) {
    String lost = startTheLedger(cluster, FakeBoard.LOGIN);

    cluster.crash(lost);
    cluster.advance(LESS_THAN_A_LEASE);

    FakeBoard itsBoard = boards.get(cluster.nodes().indexOf(lost));
    assertThat(boards).filteredOn(board -> board.timesSwitchedOff() > 0).containsExactly(itsBoard);
    assertThat(itsBoard.isOff()).isFalse();
    assertThat(cluster.activeOn("ledger")).hasSize(1);
    cluster.assertAtMostOneActive();
  }

  @Test
  void theLeaseDecidesIfTheBoardRefuses(TestCluster cluster) {
    String lost = startTheLedger(cluster, "admin:wrong");

    cluster.crash(lost);
    cluster.advance(LESS_THAN_A_LEASE);

    assertThat(cluster.activeOn("ledger")).isEmpty();
    cluster.awaitMove("ledger", lost);
    assertThat(boards).allMatch(board -> board.timesSwitchedOff() == 0);
  }

  private String startTheLedger(TestCluster cluster, String login) {
    List<String> systems = boards.stream().map(FakeBoard::system).toList();
    cluster.start(node -> RedfishDevice.register(node.resource(new Ledger()), login, systems));
    return cluster.awaitActive("ledger");
  }
}
