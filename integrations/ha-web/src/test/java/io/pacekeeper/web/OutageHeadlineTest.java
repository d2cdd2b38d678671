package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * After an outage, a node renews its lease before it is a member again. That takes only a moment,
 * so the test stores such a lease itself.
 */
@Tag("slow")
class OutageHeadlineTest {
  @AutoClose private final Browser browser = new Browser();
  @AutoClose private Shop shop;

  @Test
  void theRenewalThatEndsAnOutageIsNotGivenAsItsStart(@TempDir Path folder) {
    shop = new Shop(folder);
    LeaseDocument renewed =
        new LeaseDocument(LeaseDocument.State.HELD, "i1", Duration.ofMinutes(5), Duration.ZERO);

    shop.admin.write(Transaction.of(new Transaction.Create(DocumentKey.lease("node4"), renewed)));

    browser.logIn(shop.serve(shop.page(), 0), "bob", "node4 has not reached the store");
    assertThat(browser.find("#health").getText()).doesNotContain("since");
  }
}
