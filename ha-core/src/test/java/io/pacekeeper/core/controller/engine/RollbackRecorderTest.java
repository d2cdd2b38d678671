package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.state.DocumentCache;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.StoreRollback;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** A node that knows term 3 notices lost writes, before any election could notice a wipe. */
class RollbackRecorderTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final DocumentCache left = new DocumentCache();

  private StoreRollback rollback() {
    Transaction.Step step =
        new RollbackRecorder("n1", left, null)
            .steps(3, Duration.ofMinutes(1), false, Duration.ZERO, NOW)
            .get(0);
    var written =
        step instanceof Transaction.Set set
            ? set.document()
            : ((Transaction.Create) step).document();
    return ((TermDocument) written).restored();
  }

  @Test
  void aStoreWithoutAnyTraceOfADcWasWiped() {
    assertThat(rollback().wipedAt()).isEqualTo(NOW);
  }

  @Test
  void aStoreWithAnEarlierTermHasOnlyGoneBack() {
    left.put(new Stored(DocumentKey.TERM, 1, 10, 0, 1, new TermDocument(2, "n1", "i"), null));

    assertThat(rollback().wipedAt()).isNull();
  }
}
