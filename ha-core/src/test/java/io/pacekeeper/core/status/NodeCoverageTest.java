package io.pacekeeper.core.status;

import static io.pacekeeper.core.status.SampleDocuments.CONSUMED;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ClusterStatus.Coverage;
import io.pacekeeper.api.ClusterStatus.NodeDetails;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument.Probe;
import io.pacekeeper.core.document.ReportDocument.Probes;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The status says for each node whether a pause is covered, and how soon a crash fails over. */
class NodeCoverageTest {
  private static final String PLAIN = StoredText.PLAIN_CONTAINER;

  private final SampleDocuments documents = SampleDocuments.of("ledger").withNode("node1");

  @Test
  void aCompanionReportsACrashAtOnce() {
    member("", "");

    assertThat(coverage()).isEqualTo(new Coverage(true, null, 0L));
    assertThat(text()).contains(", guarded, pause covered, crash fails over at once, incarnation");
  }

  @Test
  void withTheTimerAloneACrashWaitsForTheLeaseAndItsMargin() {
    member(PLAIN, "");

    assertThat(coverage()).isEqualTo(new Coverage(true, null, 22_000L));
    assertThat(text())
        .contains(
            ", not guarded (its container has no pk-guard), pause covered, crash fails over within 22s,");
  }

  @Test
  void aNodeThatLacksItsTimerSaysWhy() {
    member(PLAIN, "native access is denied");

    assertThat(coverage()).isEqualTo(new Coverage(false, "native access is denied", 22_000L));
    assertThat(text())
        .contains(
            ", NOT guarded (its container has no pk-guard), pause NOT covered (native access is denied),");
  }

  @Test
  void aCompanionThatFailsStandsOutEvenIfThePauseIsCovered() {
    member("its login is refused", "");

    assertThat(text()).contains(", NOT guarded (its login is refused), pause covered,");
  }

  @Test
  void nothingIsClaimedForAStandaloneNodeOrOneOfTheLastRelease() {
    member(StoredText.COMPANIONS_OFF, null);

    assertThat(coverage()).isNull();
    assertThat(text()).contains(", NOT guarded (companions are turned off), incarnation");
  }

  @Test
  void nothingIsClaimedWhileTheCompanionStarts() {
    member(NodeDetails.COMPANION_STARTING, "");

    assertThat(coverage()).isNull();
  }

  @Test
  void theEndOfTheLeaseIsNotEnoughIfTheClusterWantsAConfirmation() {
    member(PLAIN, "");
    ConfigDocument config = documents.view().document(DocumentKey.CONFIG, ConfigDocument.class);
    documents.with(
        DocumentKey.CONFIG,
        config.withOptions(ClusterProperty.of("fencing").set(config.options(), "companion")));

    assertThat(coverage()).isEqualTo(new Coverage(true, null, null));
    assertThat(text()).contains("NOT guarded", "crash fails over when confirmed");
  }

  @Test
  void theEndOfTheLeaseIsNotEnoughForExternalAgents() {
    member(PLAIN, "");
    documents.with(
        DocumentKey.report("node1"),
        SampleDocuments.report("node1", CONSUMED, Map.of())
            .with(new Probes("host", false, ImmutableSortedMap.of("vip", Probe.INSTALLED))));

    assertThat(coverage()).isEqualTo(new Coverage(true, null, null));
  }

  private @Nullable Coverage coverage() {
    return documents.node("node1").details().coverage();
  }

  private String text() {
    return documents.view().status().toText();
  }

  private void member(String unguarded, @Nullable String uncovered) {
    MemberDocument plain = SampleDocuments.member("node1");
    documents.with(
        DocumentKey.member("node1"),
        new MemberDocument(
            plain.incarnation(),
            plain.host(),
            plain.pid(),
            plain.version(),
            plain.joined(),
            plain.agents(),
            plain.attributes(),
            plain.obstacle(),
            plain.devices(),
            plain.process(),
            plain.featureSet(),
            unguarded,
            uncovered,
            plain.notice(),
            plain.capacity(),
            plain.leftAlone(),
            plain.published(),
            plain.kinds(),
            plain.peer(),
            plain.sessionTimeout(),
            plain.upSince(),
            plain.unreliableDevices()));
  }
}
