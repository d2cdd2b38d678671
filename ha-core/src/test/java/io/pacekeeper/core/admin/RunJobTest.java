package io.pacekeeper.core.admin;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.status.ClusterView;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunJobTest {
  @Test
  void openDueTimesAreRefusedWhileAnOlderNodeCouldRepeatOne() {
    ClusterView view =
        ClusterView.of(List.of(), Instant.EPOCH)
            .with(DocumentKey.CONFIG, ConfigDocument.EMPTY.withFeatureSet(11));
    Requester alice = new Requester("alice", "test", null, "1", ZoneOffset.UTC, null);
    RunJob billing = new RunJob("billing", null);

    for (Verb verb : List.of(billing.ofOpen(null), billing.ofOpen(Instant.EPOCH))) {
      assertThatThrownBy(() -> verb.plan(view, alice))
          .isInstanceOf(ChangeRefusedException.class)
          .hasMessageEndingWith("this needs 12: upgrade all nodes first");
    }
  }
}
