package io.pacekeeper.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AgentMessagesTest {
  @Test
  void theStatusWarnsWithTheSentenceOfAnInstanceThatRuns() {
    NodeDocument settings =
        NodeDocument.EMPTY.withScores(
            ImmutableSortedMap.of(
                "#warning-ledger", "ledger is being repaired: wait",
                "#notice-ledger", "ledger was repaired",
                "#warning-mail", "mail is being repaired: wait"));
    SampleDocuments documents =
        SampleDocuments.of("ledger")
            .withNode("node1", Map.of("ledger", SampleDocuments.state(Phase.STARTED)))
            .with(DocumentKey.node("node1"), settings);

    assertThat(documents.view().status().warnings())
        .containsExactly("ledger is being repaired: wait");
  }
}
