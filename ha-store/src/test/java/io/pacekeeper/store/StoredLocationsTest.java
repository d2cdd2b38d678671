package io.pacekeeper.store;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.ServiceLocation;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.Freshness;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredLocationsTest {
  /** A member outlasts its lease until its death is confirmed, which may wait for a device. */
  @ParameterizedTest
  @CsvSource({
    "HELD, 1, false",
    "HELD, 11, true",
    "HELD, 15, true",
    "ENDING, 1, true",
    "REVOKED, 1, true",
    "DEAD, 1, true"
  })
  void anAnswerIsStaleUnlessItsNodeHoldsAndRenewsTheLease(
      LeaseDocument.State state, int age, boolean stale) {
    MemberDocument member =
        new MemberDocument(
                "i1",
                "host",
                2,
                "0.7.0",
                Instant.EPOCH,
                ImmutableSortedSet.of("ledger"),
                ImmutableSortedMap.of())
            .withPublished(
                ImmutableSortedMap.of(
                    "ledger",
                    new MemberDocument.Published(
                        Role.STARTED, 1, ImmutableSortedMap.of("address", "host:8080"))));
    LeaseDocument lease = new LeaseDocument(state, "i1", ofSeconds(20), ofSeconds(2));
    List<Stored> documents =
        List.of(
            new Stored(DocumentKey.member("node1"), 0, 1, 1, 1, member, null),
            new Stored(DocumentKey.lease("node1"), 0, 1, 0, 1, lease, null));

    ServiceLocation found =
        StoredLocations.of(
                documents, Map.of("node1", Freshness.of(lease, ofSeconds(age))), Instant.EPOCH)
            .find("ledger");

    assertThat(found.instances()).hasSize(1);
    assertThat(found.stale()).isEqualTo(stale);
  }
}
