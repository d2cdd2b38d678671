package io.pacekeeper.core.document;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored sentence of a move is read as it was written, by this release and by others. */
class MoveEntryTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "node1 was lost",
        "",
        "100% full: a\nsecond line",
        "a moves from b to c in transition 1.2: d put node1 in standby"
      })
  void anEntryIsReadAsItWasWritten(String reason) {
    MoveEntry entry = new MoveEntry("tenant:3", "node1", "host-2.example", "12.345", reason);

    assertThat(MoveEntry.parse(entry.format())).isEqualTo(entry);
  }

  @Test
  void theSentenceIsThatOfEarlierReleases() {
    String stored = "mail moves from node1 to node2 in transition 1.5: node2 has a higher score";
    MoveEntry entry = new MoveEntry("mail", "node1", "node2", "1.5", "node2 has a higher score");

    assertThat(MoveEntry.parse(stored)).isEqualTo(entry);
    assertThat(entry.format()).isEqualTo(stored);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "5 more resources move in transition 1.5",
        "transition 1.4, 1 action: start a on n1 (inactive)"
      })
  void anotherEntryIsNoMove(String text) {
    assertThat(MoveEntry.parse(text)).isNull();
  }
}
