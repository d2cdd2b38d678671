package io.pacekeeper.core.document;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClaimNoteTest {
  private static ChangeNote note(String what) {
    return new ChangeNote("ann", "pk", Instant.EPOCH, null, what);
  }

  @ParameterizedTest
  @CsvSource({
    "DISABLED, ledger, true, disable of ledger",
    "DISABLED, ledger, false, enable of ledger",
    "STANDBY, node2, true, standby of node2",
    "STANDBY, node2, false, unstandby of node2",
    "MAINTENANCE, the cluster, true, maintenance of the cluster",
    "MAINTENANCE, node2, false, unmaintenance of node2"
  })
  void theStoredWordsAreReadBack(
      ClaimNote.State state, String subject, boolean claims, String text) {
    ClaimNote claim = new ClaimNote(state, subject, claims);

    assertThat(claim.format()).isEqualTo(text);
    assertThat(ClaimNote.parse(note(text))).isEqualTo(claim);
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"restart of ledger", "move of ledger to node2", "disable node1"})
  void otherNotesAreNoClaims(String text) {
    assertThat(ClaimNote.parse(note(text))).isNull();
  }
}
