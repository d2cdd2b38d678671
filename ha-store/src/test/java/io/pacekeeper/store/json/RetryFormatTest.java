package io.pacekeeper.store.json;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the documents say about attempts after failed starts. */
class RetryFormatTest {
  private static void assertReadAsWritten(Document document) {
    assertThat(
            DocumentFormat.read(
                DocumentFormat.kindOf(document), JsonReader.of(DocumentFormat.write(document))))
        .isEqualTo(document);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theNextAttemptIsReadAsItWasWritten(boolean due) {
    Instant at = Instant.parse("2026-01-01T00:00:00.123456789Z");
    Failure failure =
        new Failure(
            Operation.START,
            OnFail.RESTART,
            false,
            "no",
            at,
            new Failure.Retry(at.plusSeconds(2), due, /* spent= */ false, /* afterDeath= */ false));
    ResourceState state =
        new ResourceState(ResourceState.Phase.STOPPED, 5, Score.INFINITY, failure);
    assertReadAsWritten(
        new ReportDocument(
            "i", new OrderNumber(1, 2), false, new TreeMap<>(Map.of("outbox", state))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"auto", "true", "false"})
  void eachValueOfStartFailureIsFatalIsKept(String value) {
    ClusterProperty property = ClusterProperty.of("start-failure-is-fatal");
    ClusterOptions options = property.set(ClusterOptions.DEFAULTS, value);
    assertThat(property.value(options)).isEqualTo(value);
    assertReadAsWritten(ConfigDocument.EMPTY.withOptions(options));
  }
}
