package io.pacekeeper.core.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.status.ClusterHistory.Event;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FoldedInstancesTest {
  private final List<Event> events = new ArrayList<>();

  private void happens(String kind, String... resources) {
    for (String name : resources) {
      events.add(
          new Event(
              Instant.ofEpochSecond(events.size()), kind, "n1", "n2", name, 1, kind + " " + name));
    }
  }

  @Test
  void aRowOfMovesIsOneLineThatSaysHowToSeeTheOthers() {
    happens("transition", "tenant:1");
    happens("move", "tenant:1", "tenant:2", "ledger", "tenant:3", "tenant");

    assertThat(FoldedInstances.of(events))
        .extracting(Event::text)
        .containsExactly(
            "move ledger",
            "move tenant:1; and 4 more events of the instances of tenant until here: see pk history --resource tenant");
    assertThat(events).filteredOn(event -> event.isAboutResource("tenant")).hasSize(5);
  }

  @Test
  void failuresAndShortRowsStayAsTheyAre() {
    happens("move", "tenant:1", "tenant:2", "tenant:3", "queue:1");
    happens("failure", "tenant:1", "tenant:2", "tenant:3", "tenant:4");
    happens("move", "tenant:1", "tenant:2");

    assertThat(FoldedInstances.of(events)).isEqualTo(events);
  }
}
