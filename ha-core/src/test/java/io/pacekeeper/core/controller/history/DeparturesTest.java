package io.pacekeeper.core.controller.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.activations.ActivationLog.LeaseStop;
import io.pacekeeper.core.activations.DepartedNode;
import io.pacekeeper.core.controller.state.DocumentCache;
import io.pacekeeper.core.document.ActionLog;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.HistoryDocument.Entry;
import io.pacekeeper.core.document.HistoryDocument.Kind;
import io.pacekeeper.core.status.DocumentSet;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeparturesTest {
  private static final Instant AT = Instant.parse("2026-01-01T00:00:00Z");

  @Test
  void aHistoryWithoutEntriesStaysAsItIs() {
    HistoryDocument empty = HistoryDocument.EMPTY;

    assertThat(Departures.addTo(empty, empty, List.of(), new DocumentSet(List.of())))
        .isEqualTo(empty);
  }

  @Test
  void theLogOfAForgottenNodeSurvivesADcWhoseClockIsBehind() {
    ActivationLog log =
        new ActivationLog(
            AT, Instant.EPOCH, Instant.EPOCH, List.of(), List.of(new LeaseStop(AT, "stops")), null);
    HistoryDocument before =
        new HistoryDocument(
            List.of(
                new Entry(1, AT, Kind.ELECTION, "b", "b", null, 0, "b is DC"),
                new Entry(2, AT.plusSeconds(10), Kind.NODE, "b", "a", null, 0, "a is forgotten")),
            List.of(new DepartedNode("a", AT.plusSeconds(11), log)),
            ActionLog.EMPTY);
    Entry behind = new Entry(3, AT.plusSeconds(9), Kind.ELECTION, "c", "c", null, 0, "c is DC");

    HistoryDocument next =
        Departures.addTo(before.with(List.of(behind), 100), before, List.of(), new DocumentCache());

    assertThat(next.departed()).extracting(DepartedNode::log).contains(log);
  }
}
