package io.pacekeeper.store.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.document.CrashedStart;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingHints;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.PendingDeviceCall;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Fields that older releases lack. Clusters in memory use no JSON, and would not miss them. */
class OptionalFieldsTest {
  private static Document writtenAndRead(Document document) {
    return DocumentFormat.read(
        DocumentFormat.kindOf(document), JsonReader.of(DocumentFormat.write(document)));
  }

  @Test
  void aReportKeepsThatAServiceIsUnproven() {
    Map<String, ResourceState> states =
        Map.of("ledger", ResourceState.STOPPED.asUnproven(), "mail", ResourceState.STOPPED);
    ReportDocument report =
        new ReportDocument("i", new OrderNumber(1, 1), false, new TreeMap<>(states));

    assertThat(writtenAndRead(report)).isEqualTo(report);
  }

  @Test
  void aReportKeepsHowLongAServiceHadRunWhenItFailed() {
    ResourceState failed = ResourceState.STOPPED.with(ResourceState.Phase.FAILED);
    Map<String, ResourceState> states =
        Map.of(
            "ledger",
            failed.asFailedAfter(Duration.ZERO),
            "mail",
            failed.asFailedAfter(Duration.ofMinutes(2)),
            "web",
            failed);
    ReportDocument report =
        new ReportDocument("i", new OrderNumber(1, 1), false, new TreeMap<>(states));

    assertThat(writtenAndRead(report)).isEqualTo(report);
  }

  @Test
  void theHaltsOfAFailedServiceAreStoredWhereNoOlderDcTakesThemForCrashedStarts() {
    var halts =
        new CrashedStart(
            "mail",
            7,
            2,
            1,
            List.of("n1"),
            true,
            true,
            CrashedStart.Cause.FAILED_SERVICE,
            Instant.EPOCH);
    DirectivesDocument directives = DirectivesDocument.EMPTY.withCrashes(List.of(halts));

    assertThat(writtenAndRead(directives)).isEqualTo(directives);
    assertThat(DocumentFormat.write(directives).has("crashes")).isFalse();
  }

  @Test
  void aReportKeepsThatANodesTurnsAreSpentAndThatACopyRecovers() {
    Failure.Retry retry =
        new Failure.Retry(Instant.EPOCH, true, /* spent= */ true, /* afterDeath= */ false);
    Failure failure =
        new Failure(Operation.MONITOR, OnFail.RESTART, false, "no", Instant.EPOCH, retry);
    PromotionState past =
        new PromotionState(
            PromotionState.Stage.UNPROMOTED,
            7,
            null,
            /* replicaScore= */ 0,
            /* recovering= */ true,
            /* tried= */ true);
    Map<String, ResourceState> states =
        Map.of(
            "ledger",
            new ResourceState(ResourceState.Phase.STOPPED, 1, 0, failure),
            "db",
            ResourceState.STOPPED.with(past));
    ReportDocument report =
        new ReportDocument("i", new OrderNumber(1, 1), false, new TreeMap<>(states));

    assertThat(writtenAndRead(report)).isEqualTo(report);
  }

  @Test
  void aMemberKeepsSinceWhenTheClusterIsUp() {
    MemberDocument first =
        new MemberDocument("i", "pod", 1, "1", Instant.EPOCH, new TreeSet<>(), new TreeMap<>());
    Document later =
        DocumentFormat.read(
            Kind.MEMBER, JsonReader.of(DocumentFormat.write(first).put("upSince", 41)));

    assertThat(((MemberDocument) writtenAndRead(first)).upSince()).isZero();
    assertThat(((MemberDocument) writtenAndRead(later)).upSince()).isEqualTo(41);
  }

  @Test
  void aMemberKeepsItsUnreliableDevicesApartFromThoseThatFail() {
    var json =
        DocumentFormat.write(
            new MemberDocument(
                "i", "pod", 1, "1", Instant.EPOCH, new TreeSet<>(), new TreeMap<>()));
    assertThat(json.has("unreliableDevices")).isFalse();
    json.putObject("devices").put("pill", "");
    json.putObject("unreliableDevices").put("pill", "it only writes a file");

    MemberDocument read =
        (MemberDocument) writtenAndRead(DocumentFormat.read(Kind.MEMBER, JsonReader.of(json)));

    assertThat(read.devices()).containsEntry("pill", "");
    assertThat(read.unreliableDevices()).containsEntry("pill", "it only writes a file");
  }

  @Test
  void aLeaseKeepsItsHintsForFencingOnlyForTheIncarnationThatWroteThem() {
    LeaseDocument lease =
        new LeaseDocument(
                LeaseDocument.State.HELD, "i", Duration.ofSeconds(20), Duration.ofSeconds(2))
            .with(new FencingHints(Duration.ofSeconds(15), FencingHints.THIS_WRITE));
    Document ofAnOlderRelease =
        DocumentFormat.read(
            Kind.LEASE, JsonReader.of(DocumentFormat.write(lease).put("incarnation", "next")));

    assertThat(writtenAndRead(lease)).isEqualTo(lease);
    assertThat(((LeaseDocument) ofAnOlderRelease).hints()).isEqualTo(FencingHints.NONE);
  }

  @Test
  void theAttemptsOfAFencingKeepASlowRebootAndAVanishedCaller() {
    var slow =
        new FencingDocument.Attempt(
            "i",
            "vms",
            1,
            FencingAction.REBOOT,
            FencingResult.Outcome.UNKNOWN,
            "",
            "n1",
            Instant.EPOCH,
            /* splitsReboot= */ true);
    FencingDocument fencing =
        FencingDocument.EMPTY
            .with(List.of(slow))
            .abandoning(
                new PendingDeviceCall("i", "n1", "p", 1, Duration.ofSeconds(78)), Instant.EPOCH);

    assertThat(writtenAndRead(fencing)).isEqualTo(fencing);
  }
}
