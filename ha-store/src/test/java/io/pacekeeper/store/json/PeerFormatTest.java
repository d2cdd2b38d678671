package io.pacekeeper.store.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.PeerEndpoint;
import java.time.Duration;
import java.time.Instant;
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
    assertSurvives(
        new MemberDocument("i", "pod", 1, "1", Instant.EPOCH, new TreeSet<>(), new TreeMap<>())
            .withPeer(new PeerEndpoint("pod:7400", "key", LIMIT, "boot")));
  }
}
