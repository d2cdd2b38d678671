package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** To the store, a start whose report is late looks like a start that is under way. */
class RestartDuringStartTest {
  @Test
  void aRestartWaitsForTheReportOfAStart() {
    List<Long> starts = new CopyOnWriteArrayList<>();
    try (TestCluster cluster = TestCluster.inMemory(1)) {
      cluster.start(node ->
          node.resource(
              Resource.whileOpen(
                      "ledger",
                      activation -> {
                        starts.add(activation.fencingToken());
                        activation.timer().pause(Duration.ofSeconds(10));
                        return () -> {};
                      })
                  .build()));
      cluster.await(() -> starts.size() == 1);
      cluster.advance(Duration.ofSeconds(3));

      cluster.admin().restart("ledger").applyAndWait(Duration.ofMinutes(1));

      assertThat(starts).hasSize(2);
    }
  }
}
