package io.pacekeeper.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.status.Freshness;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Which writes of leases have to be read by who follows a cluster. */
class LeaseRenewalsTest {
  private static final LeaseDocument HELD =
      new LeaseDocument(State.HELD, "i1", Duration.ofSeconds(8), Duration.ofSeconds(1));

  private final LeaseRenewals renewals = new LeaseRenewals();
  private long nanos = 1_000_000_000L;

  private boolean writtenAfter(long millis) {
    nanos += Duration.ofMillis(millis).toNanos();
    return renewals.written("node1", nanos);
  }

  private void read(LeaseDocument lease) {
    renewals.read("node1", lease, nanos);
  }

  @Test
  void whatWasNeverReadIsRead() {
    assertThat(writtenAfter(0)).isTrue();
  }

  @Test
  void whatIsWrittenOnTheBeatIsNotRead() {
    read(HELD);
    assertThat(writtenAfter(1000)).isFalse();
    assertThat(writtenAfter(1100)).isFalse();
    assertThat(writtenAfter(900)).isFalse();
  }

  @Test
  void aReadingIsOldAfterAQuarterOfTheLease() {
    read(HELD);
    writtenAfter(1000);
    assertThat(renewals.isOld("node1", nanos)).isFalse();
    writtenAfter(1000);
    assertThat(renewals.isOld("node1", nanos)).isTrue();
    read(HELD);
    assertThat(renewals.isOld("node1", nanos)).isFalse();
  }

  @Test
  void whatIsWrittenOffTheBeatIsRead() {
    read(HELD);
    assertThat(writtenAfter(1000)).isFalse();
    assertThat(writtenAfter(300)).isTrue();
    assertThat(writtenAfter(1600)).isTrue();
  }

  @Test
  void whatIsNotHeldIsAlwaysRead() {
    read(HELD.with(State.REVOKED));
    assertThat(writtenAfter(1000)).isTrue();
  }

  @Test
  void whatFallsSilentIsReadOnce() {
    read(HELD);
    nanos += Duration.ofMillis(1900).toNanos();
    assertThat(renewals.fallenSilent(nanos)).isEmpty();
    nanos += Duration.ofMillis(200).toNanos();
    assertThat(renewals.fallenSilent(nanos)).containsExactly("node1");
    read(HELD);
    assertThat(renewals.fallenSilent(nanos)).isEmpty();
    assertThat(renewals.freshness()).containsEntry("node1", Freshness.FRESH);
    assertThat(writtenAfter(100)).as("after a silence").isTrue();
    nanos += Duration.ofMillis(2100).toNanos();
    assertThat(renewals.fallenSilent(nanos)).containsExactly("node1");
  }

  @Test
  void whatIsSilentForHalfItsLengthIsAWarningUntilItIsWritten() {
    read(HELD);
    nanos += Duration.ofMillis(4100).toNanos();
    assertThat(renewals.freshness())
        .as("until the store answers")
        .containsEntry("node1", Freshness.FRESH);
    read(HELD);
    assertThat(renewals.freshness()).containsEntry("node1", Freshness.LATE);
    writtenAfter(10);
    assertThat(renewals.freshness()).containsEntry("node1", Freshness.FRESH);
  }

  @Test
  void itIsKnownWhenSomethingIsDueByTimeAlone() {
    assertThat(renewals.nextNanos(nanos)).isEqualTo(Long.MAX_VALUE);
    read(HELD);
    assertThat(renewals.nextNanos(nanos)).isEqualTo(Duration.ofSeconds(2).toNanos());
    nanos += Duration.ofSeconds(2).toNanos();
    renewals.fallenSilent(nanos);
    assertThat(renewals.nextNanos(nanos)).isEqualTo(Duration.ofMillis(1675).toNanos());
    renewals.clear();
    assertThat(renewals.nextNanos(nanos)).isEqualTo(Long.MAX_VALUE);
  }
}
