package io.pacekeeper.core.status;

import static io.pacekeeper.core.status.SampleDocuments.CONSUMED;
import static io.pacekeeper.core.status.SampleDocuments.NOW;
import static io.pacekeeper.core.status.SampleDocuments.failed;
import static io.pacekeeper.core.status.SampleDocuments.lease;
import static io.pacekeeper.core.status.SampleDocuments.orders;
import static io.pacekeeper.core.status.SampleDocuments.state;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.document.TermDocument;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterViewTest {
  private static final Map<String, io.pacekeeper.core.document.ResourceState> LEDGER_STARTED =
      Map.of("ledger", state(Phase.STARTED));

  @Test
  void aClusterReadsAsPeopleExpect() {
    ClusterStatus status =
        SampleDocuments.of("cart", "ledger")
            .withNode("node1", LEDGER_STARTED)
            .withNode("node2")
            .with(
                DocumentKey.node("node2"),
                new NodeDocument(true, false, ImmutableSortedMap.of("zone", "west"), null))
            .with(DocumentKey.lease("node3"), lease("node3", LeaseDocument.State.REVOKED))
            .with(
                DocumentKey.report("node3"),
                new ReportDocument("i-node3", OrderNumber.NONE, false, ImmutableSortedMap.of()))
            .with(DocumentKey.lease("node4"), lease("node4", LeaseDocument.State.RELEASED))
            .with(
                DocumentKey.fencing("node3"),
                new FencingDocument(
                    List.of(
                        new Confirmation("i-node3", Means.LEASE, "node1", NOW.minusSeconds(9)))))
            .view()
            .status();

    assertThat(status.toText())
        .isEqualTo(
            """
            Cluster Summary:
              * Stack: ZooKeeper
              * Current DC: node1 (version 0.1.0, term 1) - partition with quorum
              * Last updated: 2026-01-01 00:00:00 UTC
              * Last change:  2025-12-31 23:59:00 UTC by root via pk
              * 3 nodes configured
              * 2 resources configured
              * Health: failed (cart is not active; node3 is OFFLINE)
                * cart is not active: one of: start node3; run pk node unstandby node2 --everybody

            Node List:
              * node1  online           host-node1 pid 4242, incarnation i-node1
              * node2  online, standby  host-node2 pid 4242, incarnation i-node2
              * node3  OFFLINE

            Full List of Resources:
              * cart    Stopped
              * ledger  Started node1, token 4294967301

            Fencing History:
              * node3 lost its lease at 2025-12-31 23:59:51 UTC: revoked by node1, incarnation i-node3
            """);
  }

  @Test
  void aViewIsDecidedOnceHoweverOftenACommandAsks() {
    ClusterView view = SampleDocuments.of("ledger").withNode("node1").view();

    assertThat(view.forecast()).isSameAs(view.forecast());
    assertThat(view.atRest()).isSameAs(view.atRest());
    assertThat(view.atRest().nodes())
        .hasEntrySatisfying(
            "node1", node -> assertThat(node.resource("ledger").phase()).isEqualTo(Phase.STARTED));
  }

  @Test
  void theLastChangeMayBeOfANode() {
    ChangeNote before = new ChangeNote("ann", "pk node unstandby", NOW.minusSeconds(99));
    ChangeNote after = new ChangeNote("bob", "pk node standby", NOW.minusSeconds(5));
    SampleDocuments documents =
        SampleDocuments.of("ledger")
            .with(
                DocumentKey.node("node1"),
                new NodeDocument(false, false, ImmutableSortedMap.of(), before))
            .withUnreadable(DocumentKey.node("node2"));

    assertThat(documents.view().status().lastChange().by()).isEqualTo("root");
    documents.with(
        DocumentKey.node("node3"), new NodeDocument(true, false, ImmutableSortedMap.of(), after));
    assertThat(documents.view().status().lastChange())
        .isEqualTo(
            new ClusterStatus.Change("bob", "pk node standby", NOW.minusSeconds(5), null, null));
  }

  @Test
  void aStartThatWasOrderedAndNotReportedIsShownAsStartingAndCountsAsUnknown() {
    SampleDocuments documents =
        SampleDocuments.of("ledger")
            .withNode("node1")
            .withNode("node2")
            .with(
                DocumentKey.orders("node2"),
                orders(
                    "node2",
                    CONSUMED.next(),
                    Fixtures.orderedAction(
                        CONSUMED.next().token(), Operation.START, "ledger", List.of(), "")));

    assertThat(documents.resource("ledger").state()).isEqualTo("Starting node2");
    assertThat(documents.view().cib().nodes().get("node2").resource("ledger").phase())
        .isEqualTo(Phase.UNKNOWN);
  }

  @Test
  void failuresAndBlockedResourcesAreNamed() {
    SampleDocuments documents =
        SampleDocuments.of("cart", "ledger")
            .withNode(
                "node1",
                Map.of(
                    "cart", failed(Phase.FAILED, OnFail.RESTART),
                    "ledger", failed(Phase.BLOCKED, OnFail.FENCE)));

    assertThat(documents.view().status().toText())
        .contains(
            """
            Full List of Resources:
              * cart    FAILED node1, token 4294967301
              * ledger  FAILED node1 (blocked), token 4294967301

            Failed Resource Actions:
              * cart monitor on node1: no answer, failcount 3, at 2025-12-31 23:59:55 UTC
              * ledger monitor on node1: no answer, failcount 3, at 2025-12-31 23:59:55 UTC

            Warnings:
              * ledger is blocked on node1, and is left alone until it is cleaned up
            """);
  }

  @Test
  void aNodeThatAFailurePutInStandbySaysSo() {
    SampleDocuments documents =
        SampleDocuments.of("ledger")
            .withNode("node1", Map.of("ledger", failed(Phase.STOPPED, OnFail.STANDBY)));

    assertThat(documents.node("node1").state()).isEqualTo("online, standby (on-fail of ledger)");
  }

  @Test
  void aDcWhoseIncarnationIsGoneIsNamedAsSuch() {
    ClusterStatus status =
        SampleDocuments.of("ledger")
            .withNode("node2")
            .with(DocumentKey.TERM, new TermDocument(7, "node1", "i-node1"))
            .view()
            .status();

    assertThat(status.toText())
        .contains("Current DC: node1 (term 7), which is not a member any more");
  }

  @Test
  void aResourceThatNoApplicationDeclaresIsOrphaned() {
    SampleDocuments documents = SampleDocuments.of("cart").withNode("node1", LEDGER_STARTED);

    assertThat(documents.resource("ledger").state()).isEqualTo("Started node1 (orphaned)");
  }

  @Test
  void aConfigurationThatCannotBeReadOrphansNothingAndExplainsNothing() {
    SampleDocuments documents =
        SampleDocuments.of("ledger")
            .withNode("node1", LEDGER_STARTED)
            .withUnreadable(DocumentKey.CONFIG);

    assertThat(documents.resource("ledger").state()).isEqualTo("Started node1");
    assertThatThrownBy(() -> documents.view().explain("ledger"))
        .hasMessage("nothing can be explained, because config cannot be read: no JSON");
  }

  @Test
  void aResourceIsExplainedFromTheDocumentsAlone() {
    ClusterView view =
        SampleDocuments.of("cart", "ledger")
            .withNode("node1", LEDGER_STARTED)
            .withNode("node2")
            .view();

    assertThat(view.explain("ledger").summary()).isEqualTo("ledger is on node1 and stays there.");
    assertThatThrownBy(() -> view.explain("legder"))
        .hasMessage("unknown resource legder; known resources: cart, ledger");
  }
}
