package io.pacekeeper.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The companion of n1 reports the death of i1. An operation is the path of its document. */
class DeathReportTest {
  private static final DocumentKey LEASE = DocumentKey.lease("n1");
  private static final DocumentKey PLAN = DocumentKey.plan("n1");
  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
  private static final long GIVE_UP = 1_000_000_000;

  private final List<String> encoded = new ArrayList<>();
  private final DeathCertificate certificate = new DeathCertificate("n1", "i1");
  private final DeathReport<String> report =
      new DeathReport<>(certificate, this::encode, 0, GIVE_UP);
  private final DeathReport.Step<String> readAtOnce = new DeathReport.Read<>(0, certificate.keys());
  private boolean encoderFails;

  private List<String> encode(Transaction transaction) {
    if (encoderFails) {
      throw new IllegalStateException("it cannot be encoded");
    }
    List<String> paths = transaction.steps().stream().map(step -> step.key().path()).toList();
    encoded.addAll(paths);
    return paths;
  }

  private static Stored stored(DocumentKey key, Document document) {
    return new Stored(key, 3, 7, 0, 1, document, null);
  }

  private static Stored lease(State state) {
    return stored(
        LEASE, new LeaseDocument(state, "i1", Duration.ofSeconds(20), Duration.ofSeconds(2)));
  }

  private PreparedDeath<String> prepared(String incarnation, State state) {
    OrderNumber number = new OrderNumber(1, 2);
    PlanDocument plan =
        new PlanDocument(
            incarnation,
            new TermDocument(1, "n2", "i2"),
            number,
            ImmutableSortedMap.of(
                DocumentKey.TERM, 0, DocumentKey.elected("n2"), 0, DocumentKey.orders("n2"), 0),
            ImmutableSortedMap.of(
                "n2", new OrdersDocument("i2", number, List.of(), ImmutableSortedSet.of(), false)),
            NOW.plusSeconds(1),
            false);
    return PreparedDeath.of("n1", this::encode)
        .with(PLAN, stored(PLAN, plan))
        .with(LEASE, lease(state));
  }

  @Test
  void thePlanIsEncodedInAdvanceAndSentBeforeTheEvidence() {
    PreparedDeath<String> prepared = prepared("i1", State.HELD);
    encoded.clear();

    assertThat(report.begin(prepared, NOW))
        .isEqualTo(
            new DeathReport.Send<>(
                List.of(
                    "dc/term", "elected/n2", "orders/n2", "plans/n1", "leases/n1", "fencing/n1")));
    assertThat(encoded).containsExactly("leases/n1", "fencing/n1");
    assertThat(report.committed(0).toString()).contains("its succession plan is in use");
  }

  @Test
  void aPlanIsSentOnlyInTimeAndWithTheEndOfTheLeaseThatItNames() {
    assertThat(report.begin(prepared("i0", State.HELD), NOW)).isEqualTo(readAtOnce);
    assertThat(report.begin(prepared("i1", State.REVOKED), NOW)).isEqualTo(readAtOnce);
    assertThat(report.begin(prepared("i1", State.HELD).with(LEASE, null), NOW))
        .isEqualTo(readAtOnce);
    assertThat(report.begin(prepared("i1", State.HELD), NOW.plusSeconds(1))).isEqualTo(readAtOnce);
  }

  @Test
  void aPlanThatIsRefusedLeavesTheEvidenceToBeWrittenAlone() {
    report.begin(prepared("i1", State.HELD), NOW);

    assertThat(report.failed("permission denied", true, GIVE_UP)).isEqualTo(readAtOnce);
    assertThat(report.read(Map.of(LEASE, lease(State.HELD)), NOW))
        .isEqualTo(new DeathReport.Send<>(List.of("leases/n1", "fencing/n1")));
    assertThat(report.committed(0).toString()).contains("lease has ended").doesNotContain("plan");
  }

  @Test
  void evidenceThatIsWrittenLateHasTheTimeOfTheFirstAttempt() {
    DeathReport<Transaction.Step> late =
        new DeathReport<>(certificate, Transaction::steps, 0, GIVE_UP);
    DocumentKey lease = certificate.keys().get(0);
    Map<DocumentKey, Stored> damaged =
        Map.of(lease, new Stored(lease, 0, 1, 0, 1, null, "garbage"));
    late.read(damaged, NOW);
    late.failed("no answer", false, 0);

    var send = (DeathReport.Send<Transaction.Step>) late.read(damaged, NOW.plusSeconds(2));

    var evidence = (FencingDocument) ((Transaction.Create) send.operations().get(1)).document();
    assertThat(evidence.confirmations().get(0).at()).isEqualTo(NOW);
  }

  @Test
  void aTransactionWithAPlanThatCannotBeEncodedIsLeftOut() {
    PreparedDeath<String> prepared = prepared("i1", State.HELD);
    encoderFails = true;

    assertThat(report.begin(prepared, NOW)).isEqualTo(readAtOnce);
  }

  @Test
  void theEvidenceIsTriedAgainUntilItIsRefusedOrTheTimeIsOver() {
    report.begin();

    assertThat(report.failed("no answer", false, GIVE_UP - 1)).isInstanceOf(DeathReport.Read.class);
    assertThat(List.of(report.failed("why", false, GIVE_UP), report.failed("why", true, 0)))
        .containsOnly(
            new DeathReport.Done<>("the death of incarnation i1 could not be written: why"));
  }
}
