package io.pacekeeper.zookeeper.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.document.Transaction.Create;
import io.pacekeeper.core.document.Transaction.Set;
import io.pacekeeper.zookeeper.access.AccessTracker;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import java.util.List;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;

/** What is made of a server's answer to a transaction. */
class MultiRequestTest {
  private static final TermDocument TERM = new TermDocument(1, "node1", "i1");

  /** The companion sends these operations without a layer. */
  @Test
  void noStepBecomesAnOperationOnAnyVersion() {
    for (Transaction.Step step :
        List.of(
            new Set(DocumentKey.TERM, -1, TERM),
            new Transaction.Check(DocumentKey.TERM, -1),
            new Transaction.Delete(DocumentKey.TERM, -1))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() ->
              new MultiRequest(
                  new ZnodePaths("/", "shop"),
                  new LastReadings(),
                  AccessTracker.Known.OPEN,
                  Transaction.of(step)))
          .withMessage("dc/term has a negative version");
    }
  }

  /** ZooKeeper 3.6 answers so. A version that is guessed makes a node take its lease for lost. */
  @Test
  void nothingIsGuessedOfWhatWasCreatedIfTheServerDoesNotTell() {
    MultiRequest request =
        new MultiRequest(
            new ZnodePaths("/", "shop"),
            new LastReadings(),
            AccessTracker.Known.OPEN,
            Transaction.of(
                new Set(DocumentKey.TERM, 0, TERM),
                new Create(DocumentKey.node("node1"), NodeDocument.EMPTY)));
    assertThat(
            request.stored(
                List.of(
                    new OpResult.SetDataResult(new Stat()), new OpResult.CreateResult("/shop/x"))))
        .isNull();
  }
}
