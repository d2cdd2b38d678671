package io.pacekeeper.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.status.ServiceTimeline.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceTimelineTest {
  private static final Instant BEGIN = Instant.parse("2025-12-31T23:00:00Z");

  private final List<ClusterHistory.Event> events = new ArrayList<>();

  @Test
  void aResourceIsAwayFromTheLossOfItsNodeUntilItsNextStart() {
    happened(0, "transition", "1 action: start ledger on node1 (it is new)");
    happened(70, "node", "node1 is unclean");
    happened(90, "move", "ledger moves from node1 to node2 in order 1.2: node1 was lost");
    happened(200, "transition", "1 action: stop ledger on node2 (it is disabled)");

    assertThat(timeline().of("ledger"))
        .containsExactly(
            new Span("node1", at(0), at(70)),
            new Span(null, at(70), at(90)),
            new Span("node2", at(90), at(200)),
            new Span(null, at(200), null));
    assertThat(timeline().restarts()).isEqualTo(Map.of(at(60), 1));
  }

  @Test
  void nothingIsClaimedAfterATransitionThatDoesNotNameEverything() {
    happened(0, "transition", "1 action: start ledger on node1 (it is new)");
    happened(10, "transition", "9 actions: stop a, b and 7 more on node1 (standby)");

    assertThat(timeline().of("ledger")).containsExactly(new Span("node1", at(0), at(10)));
  }

  private void happened(int second, String kind, String text) {
    events.add(new ClusterHistory.Event(at(second), kind, "node3", "node1", null, 0, text));
  }

  private ServiceTimeline timeline() {
    return new ServiceTimeline(
        new ClusterHistory(events, List.of()), SampleDocuments.of("ledger").view().status());
  }

  private static Instant at(int second) {
    return BEGIN.plusSeconds(second);
  }
}
