package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Transaction;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class PageWaitsForNodesTest {
  private static final Duration LEASE = Duration.ofSeconds(3);

  @Test
  @Tag("slow")
  void aDisableIsDoneOnlyWhenASilentNodeHasLostItsLease(@TempDir Path folder) throws IOException {
    try (Shop shop = new Shop(folder)) {
      Visitor ann = new Visitor(shop.serve(shop.page().allowChanges(true), 0)).as("ann");
      long begin = System.nanoTime();
      shop.admin.write(
          Transaction.of(
              new Transaction.Create(
                  DocumentKey.lease("silent"),
                  new LeaseDocument(LeaseDocument.State.HELD, "i1", LEASE, Duration.ZERO))));

      // The preview is outdated if the cluster changes just then.
      Visitor.Answer result =
          await()
              .atMost(Duration.ofSeconds(40))
              .until(() -> ann.change("disable", "mailer", ""), answer -> answer.status() != 412);

      assertThat(result.field("state")).as(result.body()).isEqualTo("done");
      assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(LEASE);
    }
  }
}
