package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.status.ClusterHistory;
import io.pacekeeper.core.status.ClusterHistory.Event;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.ServiceTimeline;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PastTest {
  private static Event event(int second) {
    String kind = second == 0 ? "change" : "failure";
    return new Event(Instant.ofEpochSecond(second), kind, "ann", null, null, 0, kind);
  }

  @Test
  void anOldChangeStaysAndWhatIsLeftOutIsCounted() {
    List<Event> history =
        IntStream.rangeClosed(0, Past.ROOM + 7).mapToObj(PastTest::event).toList();
    ClusterView view = ClusterView.of(List.of(), Instant.ofEpochSecond(1000));

    Past past =
        Past.of(new ClusterHistory(history, List.of(), Set.of()), new ServiceTimeline(view));

    assertThat(past.events()).startsWith(event(0), event(8));
    assertThat(past.omitted()).isEqualTo(7);
  }

  @Test
  void requestsForRunsDoNotCrowdOutOtherChanges() {
    List<Event> changes =
        IntStream.rangeClosed(0, Past.ROOM + 7)
            .mapToObj(second ->
                new Event(Instant.ofEpochSecond(second), "change", "ann", null, null, 0, ""))
            .toList();
    Set<Event> runs = Set.copyOf(changes.subList(1, changes.size()));
    ClusterView view = ClusterView.of(List.of(), Instant.ofEpochSecond(1000));

    Past past = Past.of(new ClusterHistory(changes, List.of(), runs), new ServiceTimeline(view));

    assertThat(past.events()).startsWith(changes.get(0), changes.get(8));
  }
}
