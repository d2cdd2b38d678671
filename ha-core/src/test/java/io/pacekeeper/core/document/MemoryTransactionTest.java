package io.pacekeeper.core.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.Transaction.Check;
import io.pacekeeper.core.document.Transaction.Create;
import io.pacekeeper.core.document.Transaction.Delete;
import io.pacekeeper.core.document.Transaction.Set;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemoryTransactionTest {
  private static final long SESSION = 7;
  private static final DocumentKey LEASE = DocumentKey.lease("n1");
  private static final Document HELD =
      new LeaseDocument(
          LeaseDocument.State.HELD, "life1", Duration.ofSeconds(8), Duration.ofSeconds(1));
  private static final Document TERM = new TermDocument(1, "n1", "life1");

  private final Map<DocumentKey, Stored> documents = new HashMap<>();
  private long number;

  private MemoryTransaction commit(Transaction transaction) {
    MemoryTransaction result = MemoryTransaction.prepare(transaction, documents, ++number, SESSION);
    result.applyTo(documents);
    return result;
  }

  private MemoryTransaction commit(Transaction.Step... steps) {
    return commit(Transaction.of(steps));
  }

  @Test
  void replacingADocumentRaisesItsVersionAndKeepsItsCreation() {
    commit(new Create(LEASE, HELD));

    assertThat(commit(new Set(LEASE, 0, HELD)).written())
        .containsExactly(new Stored(LEASE, 1, 2, 0, 1, HELD, null))
        .containsExactlyElementsOf(documents.values());
  }

  @Test
  void oneStepThatDoesNotMatchKeepsAllStepsFromBeingWritten() {
    Stored lease = commit(new Create(LEASE, HELD)).written().get(0);
    DocumentKey absent = DocumentKey.lease("n2");

    for (Transaction.Step wrong :
        List.of(
            new Create(LEASE, HELD),
            new Check(LEASE, 1),
            new Set(LEASE, 1, HELD),
            new Delete(LEASE, 1),
            new Check(absent, 0),
            new Set(absent, 0, HELD),
            new Delete(absent, 0))) {
      MemoryTransaction result = commit(new Create(DocumentKey.TERM, TERM), wrong);

      assertThat(result.conflict()).as("%s", wrong).isEqualTo(wrong.key());
      assertThat(result.written()).isEmpty();
      assertThat(documents.values()).containsExactly(lease);
    }
  }

  @Test
  void aStepSeesTheResultOfTheStepsBeforeIt() {
    commit(new Create(LEASE, HELD));

    commit(new Delete(LEASE, 0), new Create(LEASE, HELD));

    assertThat(documents.values()).containsExactly(new Stored(LEASE, 0, 2, 0, 2, HELD, null));
  }

  @Test
  void aWriteConflictsOnceItsLeaseHasBeenDeletedEvenIfTheLeaseIsCreatedAgain() {
    Stored lease = commit(new Create(LEASE, HELD)).written().get(0);
    Transaction write = Transaction.of(new Create(DocumentKey.TERM, TERM));

    commit(new Delete(LEASE, 0));
    assertThat(commit(write.restingOn(lease)).conflict()).isEqualTo(LEASE);

    Stored successor = commit(new Create(LEASE, HELD)).written().get(0);
    assertThat(commit(write.restingOn(lease)).conflict()).isEqualTo(LEASE);
    assertThat(commit(write.restingOn(successor)).conflict()).isNull();
  }
}
