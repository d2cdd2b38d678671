package io.pacekeeper.store.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseAge;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Machine;
import io.pacekeeper.core.document.Witnesses;
import io.pacekeeper.core.protocol.FeatureSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PeerFormatTest {
  private static final Duration LIMIT = Duration.ofMinutes(15);

  private static void assertSurvives(Document document) {
    assertThat(
            DocumentFormat.read(
                DocumentFormat.kindOf(document), JsonReader.of(DocumentFormat.write(document))))
        .isEqualTo(document);
  }

  @Test
  void aMemberNamesItsKernel() {
    PeerEndpoint port = new PeerEndpoint("pod:7400", "key", LIMIT, "boot");
    assertSurvives(
        new MemberDocument(
            "i",
            "pod",
            2,
            "1",
            Instant.EPOCH,
            new TreeSet<>(),
            new TreeMap<>(),
            /* obstacle= */ null,
            new TreeMap<>(),
            "",
            FeatureSet.NEWEST,
            /* unguarded= */ null,
            /* uncovered= */ null,
            /* notice= */ null,
            new TreeMap<>(),
            MemberDocument.LeftAlone.NOTHING,
            new TreeMap<>(),
            /* kinds= */ null,
            port,
            /* sessionTimeout= */ null,
            /* upSince= */ 0,
            ImmutableSortedMap.of()));
  }

  @Test
  void theMachineAndProcessInALeaseCountOnlyForTheIncarnationThatWroteIt() {
    LeaseDocument lease =
        new LeaseDocument(LeaseDocument.State.HELD, "i", Duration.ofSeconds(3), Duration.ZERO)
            .with(
                new Witnesses(
                    LIMIT, Map.of("n2", "i2"), Set.of(), new Machine("board", "boot", ""), "jvm"));
    assertSurvives(lease);

    JsonReader taken = JsonReader.of(DocumentFormat.write(lease).put("incarnation", "older"));

    assertThat(NodeFormats.lease(taken).witnesses())
        .isEqualTo(new Witnesses(LIMIT, Map.of("n2", "i2"), Set.of(), Machine.UNKNOWN, ""));
  }

  @Test
  void theAgeOfALeaseIsKept() {
    assertSurvives(
        FencingDocument.EMPTY.withLeaseAge(new LeaseAge("i", 1L << 40, LIMIT.plusNanos(1))));
  }

  @Test
  void ordersAndReportsNameTheLimit() {
    OrderNumber number = new OrderNumber(1, 1);
    assertSurvives(new ReportDocument("i", number, false, new TreeMap<>()).withMaxLease(LIMIT));
    assertSurvives(
        new OrdersDocument("i", number, List.of(), new TreeSet<>(), true).withMaxLease(LIMIT));
  }
}
