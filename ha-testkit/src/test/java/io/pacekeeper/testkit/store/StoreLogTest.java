package io.pacekeeper.testkit.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StoreLogTest {
  private static final DocumentKey LEASE = DocumentKey.lease("n1");
  private static final LeaseDocument HELD =
      new LeaseDocument(
          LeaseDocument.State.HELD, "life", Duration.ofSeconds(8), Duration.ofSeconds(1));
  private static final long SESSION = 1;

  @Test
  void aWriteIsRefusedIfItsLeaseWasDeletedAndCreatedAgain() {
    StoreLog log = new StoreLog();
    log.put(LEASE, HELD, null);
    Stored former = log.get(LEASE);
    log.remove(LEASE);
    long last = log.put(LEASE, HELD, null).zxid();
    Transaction write =
        Transaction.of(new Transaction.Create(DocumentKey.TERM, new TermDocument(1, "n1", "life")));

    StoreLog.Outcome refused = log.apply(write.restingOn(former), SESSION);

    assertThat(refused.conflict()).isEqualTo(LEASE);
    assertThat(refused.entry()).isNull();
    assertThat(log.documents()).containsOnlyKeys(LEASE);
    assertThat(log.zxid()).isEqualTo(last);
    assertThat(log.apply(write.restingOn(log.get(LEASE)), SESSION).conflict()).isNull();
  }
}
