package io.pacekeeper.store.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Request;
import io.pacekeeper.core.document.FencingDocument.Scope;
import io.pacekeeper.core.document.PendingDeviceCall;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoredDocumentsTest {
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "PROCESS, false, false",
    "PROCESS, true, false",
    "HOST, false, false",
    "HOST, true, true"
  })
  void onlyAMoveKeepsARequestToFenceAndOnlyThatForAHost(Scope scope, boolean moved, boolean kept) {
    DocumentKey key = DocumentKey.fencing("n2");
    FencingDocument asked =
        FencingDocument.EMPTY.requesting(
            new Request("i2", scope, FencingAction.REBOOT, "it is lost", "n1", NOW, 0));
    PendingDeviceCall pending = new PendingDeviceCall("i2", "n1", "p1", 1, Duration.ofMinutes(1));
    Map<DocumentKey, Document> saved =
        Map.of(DocumentKey.CONFIG, ConfigDocument.EMPTY, key, asked.withSwitching(pending));
    Backup backup = new Backup("shop", NOW, false, Map.of(), null, saved, Map.of());

    assertThat(RestoredDocuments.of(backup, List.of(), moved, new ChangeNote("ann", "pk", NOW)))
        .containsEntry(key, kept ? asked : FencingDocument.EMPTY);
  }
}
