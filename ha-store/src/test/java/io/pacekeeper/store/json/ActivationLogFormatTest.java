package io.pacekeeper.store.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.core.activations.ActivationLog;
import io.pacekeeper.core.activations.ActivationLog.LoggedActivation;
import io.pacekeeper.core.activations.DepartedNode;
import io.pacekeeper.core.document.ActionLog;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.ReportDocument;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ActivationLogFormatTest {
  private static final Instant AT = Instant.parse("2026-01-01T00:00:00.123456789Z");
  private static final ActivationLog LOG =
      new ActivationLog(
          AT,
          AT.plusSeconds(1),
          AT,
          List.of(
              new LoggedActivation("ledger", AT, AT.plusSeconds(2), AT.plusSeconds(2)),
              LoggedActivation.possible("shard:1", Instant.EPOCH, AT)),
          List.of(new ActivationLog.LeaseStop(AT, "node1 stops ledger: its lease was taken away")),
          new ActivationLog.Stamp(AT, 17, Duration.ofMillis(2_500)));
  private static final ReportDocument REPORT =
      new ReportDocument("i1", OrderNumber.NONE, false, ImmutableSortedMap.of());
  private static final HistoryDocument HISTORY =
      new HistoryDocument(
          List.of(), List.of(new DepartedNode("node1", AT, LOG.with(null))), ActionLog.EMPTY);

  @Test
  void aLogIsReadAsItWasWritten() {
    assertThat(read(Kind.REPORT, DocumentFormat.write(REPORT.withLog(LOG))))
        .isEqualTo(REPORT.withLog(LOG));
    assertThat(read(Kind.HISTORY, DocumentFormat.write(HISTORY))).isEqualTo(HISTORY);
  }

  /** Older versions ignore a field that they do not know, but fail on a word or format. */
  @Test
  void aLogAddsOneFieldAndChangesNothingElse() {
    JsonObject report = DocumentFormat.write(REPORT.withLog(LOG));
    JsonObject history = DocumentFormat.write(HISTORY);
    report.remove("log");
    history.remove("departed");

    assertThat(report).isEqualTo(DocumentFormat.write(REPORT));
    assertThat(history).isEqualTo(DocumentFormat.write(HistoryDocument.EMPTY));
  }

  @Test
  void theLogThatAnOlderVersionHasKeptFromAFormerIncarnationDoesNotCount() {
    JsonObject kept = DocumentFormat.write(REPORT.withLog(LOG)).put("incarnation", "i2");

    assertThat(((ReportDocument) read(Kind.REPORT, kept)).log()).isNull();
  }

  private static Document read(Kind kind, JsonObject json) {
    JsonReader fields = JsonReader.of(DocumentFormat.parse(DocumentFormat.bytes(json)));
    Document document = DocumentFormat.read(kind, fields);
    assertThat(fields.extras()).isEqualTo(UnknownFields.NONE);
    return document;
  }
}
