package io.pacekeeper.core.status;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseTimes;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A reader of ZooKeeper tells a difference of clocks from an outage. */
class StoreClockTest {
  private static final Instant RENEWED = Instant.parse("2026-01-01T03:02:00Z");
  private static final LeaseDocument LEASE =
      new LeaseDocument(LeaseDocument.State.HELD, "a-life", ofSeconds(20), ofSeconds(2));
  private static final List<Stored> DOCUMENTS =
      List.of(
          new Stored(DocumentKey.lease("node1"), 0, 1, 0, 1, LEASE, null),
          new Stored(DocumentKey.member("node1"), 0, 1, 1, 1, null, "not needed"));

  private final StoreClock clock = new StoreClock();

  /** Returns the verdict of a reader whose clock is ahead by this much; null if it has to wait. */
  private @Nullable Freshness read(int second, int renewedAt, Duration ahead) {
    Instant written = RENEWED.plusSeconds(renewedAt);
    Moment now = new Moment(ofSeconds(second).toNanos(), RENEWED.plusSeconds(second).plus(ahead));
    LeaseTimes times =
        clock.complete(new LeaseTimes(Map.of("node1", written), null), DOCUMENTS, now);
    return times == null ? null : Freshness.of(LEASE, Duration.between(written, times.now()));
  }

  @Test
  void aFreshLeaseNeedsNoWait() {
    assertThat(read(2, 0, Duration.ZERO)).isEqualTo(Freshness.FRESH);
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 1})
  void aRenewalShowsThatOnlyTheClocksDiffer(int hours) {
    assertThat(read(1, 0, ofHours(hours))).isNull();
    assertThat(read(3, 2, ofHours(hours))).isEqualTo(Freshness.FRESH);
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 1})
  void withoutARenewalTheLeaseIsTooOld(int hours) {
    assertThat(read(15, 0, ofHours(hours))).isNull();
    assertThat(read(17, 0, ofHours(hours))).isNull();
    assertThat(read(19, 0, ofHours(hours))).isEqualTo(Freshness.TOO_OLD);
  }

  @Test
  void aLeaseIsLateAfterHalfItsLengthAndTooOldWhenItsNodeBeginsToStop() {
    assertThat(Freshness.LATE.from(LEASE)).isEqualTo(ofSeconds(10));
    assertThat(Freshness.TOO_OLD.from(LEASE)).isEqualTo(ofSeconds(14));
  }
}
