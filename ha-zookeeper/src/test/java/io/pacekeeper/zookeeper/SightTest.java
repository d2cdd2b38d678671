package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SightTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @Test
  void aFollowerReplacesTheWarningOfTheDcAboutALeaseHoweverThatIsWorded() {
    ClusterView view = ClusterView.of(List.of(), NOW);
    List<HistoryDocument.Entry> entries = new ArrayList<>();
    for (String node : List.of("node1", "node2")) {
      view =
          view.with(
                  DocumentKey.lease(node),
                  new LeaseDocument(
                      LeaseDocument.State.HELD,
                      node,
                      Duration.ofSeconds(20),
                      Duration.ofSeconds(2)))
              .with(
                  DocumentKey.member(node),
                  new MemberDocument(
                      node,
                      "host",
                      1,
                      "0.1.0",
                      NOW,
                      ImmutableSortedSet.of(),
                      ImmutableSortedMap.of()));
      entries.add(
          new HistoryDocument.Entry(
              1, NOW, HistoryDocument.Kind.LEASE, "node3", node, null, 0, "silence of " + node));
    }
    view = view.with(DocumentKey.HISTORY, HistoryDocument.EMPTY.with(entries, 9));

    assertThat(
            new LiveCluster.Sight(view, ImmutableSortedMap.of("node1", "node1 is late"))
                .status()
                .warningDetails())
        .filteredOn(warning -> warning.kind() == Warning.Kind.LEASE)
        .extracting(Warning::text)
        .containsExactly("silence of node2, as node3 saw at 2026-01-01T00:00:00Z", "node1 is late");
  }
}
