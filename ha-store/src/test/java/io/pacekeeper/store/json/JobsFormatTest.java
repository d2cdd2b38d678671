package io.pacekeeper.store.json;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.ReportDocument;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class JobsFormatTest {
  private final ReportDocument report =
      new ReportDocument("i1", OrderNumber.NONE, false, new TreeMap<>())
          .withJobs(new ReportDocument.Jobs(List.of("job fax keeps failing"), true));

  private static ReportDocument read(JsonObject json) {
    return (ReportDocument) DocumentFormat.read(DocumentKey.Kind.REPORT, JsonReader.of(json));
  }

  @Test
  void aReportKeepsWhatItSaysOfJobs() {
    assertThat(read(DocumentFormat.write(report))).isEqualTo(report);
  }

  @Test
  void whatAnOlderVersionHasCarriedOverDoesNotCount() {
    assertThat(read(DocumentFormat.write(report).put("incarnation", "i2")).jobs())
        .isEqualTo(ReportDocument.Jobs.NONE);
  }

  @Test
  void theLeaseOfAForgottenNodeKeepsWhatItDeclared() {
    LeaseDocument lease =
        new LeaseDocument(LeaseDocument.State.RELEASED, "i1", ofSeconds(8), ofSeconds(1))
            .forgotten("next")
            .withDeclared(Long.MIN_VALUE + 1);

    assertThat(
            DocumentFormat.read(DocumentKey.Kind.LEASE, JsonReader.of(DocumentFormat.write(lease))))
        .isEqualTo(lease);
  }
}
