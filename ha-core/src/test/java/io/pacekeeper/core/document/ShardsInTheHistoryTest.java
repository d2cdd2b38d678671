package io.pacekeeper.core.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.activations.ActivationLog.LoggedActivation;
import io.pacekeeper.core.document.HistoryDocument.Entry;
import io.pacekeeper.core.document.HistoryDocument.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Many shards crowd nothing else out of what the cluster remembers. */
class ShardsInTheHistoryTest {
  private HistoryDocument history = HistoryDocument.EMPTY;

  private void moves(String resource) {
    Entry entry = new Entry(history.next(), Instant.EPOCH, Kind.MOVE, "n1", "n2", resource, 1, "");
    history = history.with(List.of(entry), 10);
  }

  private static LoggedActivation activation(String resource, int from, int until) {
    Instant end = Instant.ofEpochSecond(until);
    return new LoggedActivation(resource, Instant.ofEpochSecond(from), end, end);
  }

  @Test
  void theMoveOfAServiceOutlastsARebalance() {
    moves("ledger");
    for (int shard = 0; shard < 200; shard++) {
      moves("accounts:" + shard);
    }

    assertThat(history.entries())
        .extracting(Entry::resource)
        .hasSize(10)
        .startsWith("ledger")
        .endsWith("accounts:199");
  }

  @Test
  void oldEventsDoNotCrowdOutNewMovesOfShards() {
    for (int i = 0; i < 20; i++) {
      moves(i < 10 ? "ledger" : "accounts:" + i);
    }

    assertThat(history.entries()).filteredOn(one -> "ledger".equals(one.resource())).hasSize(5);
  }

  @Test
  void anOutageOfAllShardsLeavesTheEarlierBars() {
    List<LoggedActivation> activations = new ArrayList<>(List.of(activation("ledger", 0, 60)));
    for (int shard = 0; shard < 200; shard++) {
      activations.add(activation("accounts:" + shard, shard, 300));
      activations.add(activation("accounts:" + shard, 400 + shard, 900));
    }

    ActivationLog log =
        new ActivationLog(Instant.EPOCH, Instant.EPOCH, Instant.EPOCH, activations, List.of(), null)
            .bounded();

    assertThat(log.activations())
        .hasSizeLessThanOrEqualTo(ActivationLog.MAX_ACTIVATIONS + 3)
        .contains(
            activation("ledger", 0, 60),
            activation("accounts:0", 0, 300),
            activation("accounts:0", 400, 900));
    assertThat(log.completeFrom()).isEqualTo(Instant.ofEpochSecond(900));
    assertThat(log.servicesCompleteFrom()).isEqualTo(Instant.EPOCH);
  }

  @Test
  void aFewShardsHideNoRecentOutage() {
    List<LoggedActivation> activations = new ArrayList<>();
    for (int i = 0; i < ActivationLog.MAX_ACTIVATIONS; i++) {
      activations.add(activation("ledger", i, i + 1));
    }
    activations.addAll(List.of(activation("accounts:0", 0, 900), activation("accounts:1", 0, 900)));

    ActivationLog log =
        new ActivationLog(Instant.EPOCH, Instant.EPOCH, Instant.EPOCH, activations, List.of(), null)
            .bounded();

    assertThat(log.completeFrom()).isEqualTo(Instant.ofEpochSecond(2));
    assertThat(log.servicesCompleteFrom()).isEqualTo(Instant.ofEpochSecond(1));
  }
}
