package io.pacekeeper.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.core.admin.Requester;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeRequest;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A resource that waits for a restart with new parameters has not failed. */
class OutdatedResourceTest {
  private final SampleDocuments documents = SampleDocuments.of("ledger");

  @Test
  void itIsShownAsStartedWhileItsDemotionIsOrdered() {
    PromotionState promoted = new PromotionState(PromotionState.Stage.PROMOTED, 7, null);
    OrderNumber next = new OrderNumber(1, 6);
    OrderedAction demote =
        Fixtures.orderedAction(
            next.token(), Operation.DEMOTE, "ledger", List.of(), "new parameters");
    documents
        .withNode(
            "node1",
            Map.of("ledger", SampleDocuments.state(Phase.FAILED).with(promoted).asOutdated()))
        .with(DocumentKey.orders("node1"), SampleDocuments.orders("node1", next, demote));

    assertThat(documents.resource("ledger").active())
        .extracting(ClusterStatus.Activity::phase)
        .containsExactly(ClusterStatus.Phase.STARTED);
  }

  @Test
  void thePreviewOfACleanupShowsARestartAndNoRecovery() {
    documents.withNode(
        "node1",
        Map.of("ledger", SampleDocuments.failed(Phase.FAILED, OnFail.RESTART).asOutdated()));
    Requester ann = new Requester("ann", "pk", null, "1", ZoneOffset.UTC, null);

    assertThat(
            new AskNodes(NodeRequest.Kind.CLEANUP, "ledger", null, "")
                .preview(documents.view(), ann))
        .singleElement()
        .asString()
        .contains("Restart");
  }
}
