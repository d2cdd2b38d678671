package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.jobs.Job;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** The page with 200 shards and 30 jobs, in Chromium at a width of 390 px. */
@Tag("slow")
class ManyShardsOnAPhoneTest {
  private static final Duration WAIT = Duration.ofMinutes(2);

  @AutoClose private final Browser browser = new Browser();
  @AutoClose private Shop shop;

  @BeforeEach
  void start(@TempDir Path folder) {
    shop = new Shop(folder);
    for (HaNode node : shop.nodes.values()) {
      node.add(Resource.whileOpen("accounts", activation -> () -> {}).shards(200).build());
      for (int i = 10; i < 40; i++) {
        node.add(Job.fixedRate("job" + i, Duration.ofDays(1), run -> {}).build());
      }
    }
    awaitShardsOnNode1();
    browser.resize(390, 844);
    browser.logIn(shop.serve(shop.page().allowChanges(true), 0), "ann");
  }

  private void awaitShardsOnNode1() {
    await()
        .atMost(WAIT)
        .until(() -> {
          ClusterStatus status = shop.admin.status();
          return status.health() == ClusterStatus.Health.HEALTHY
              && status.resources().stream()
                      .filter(one -> one.id().startsWith("accounts:"))
                      .flatMap(one -> one.active().stream())
                      .filter(one -> one.node().equals("node1"))
                      .count()
                  >= 66;
        });
  }

  @Test
  void theHistoryKeepsPeopleAndSingleServices() {
    shop.node("node2").admin().disable("billing").applyAndWait(WAIT);
    shop.node("node2").admin().enable("billing").applyAndWait(WAIT);
    browser.click("#grid thead th:nth-child(2) button");
    browser.click("#details [title='Put node1 in standby?']");
    browser.click("#action .primary");
    await().atMost(WAIT).until(() -> browser.find("#results").getText().contains("Done"));
    browser.click("#grid thead th:nth-child(2) button");
    browser.click("#details [title='End the standby of node1?']");
    browser.sees("#action", "Requested by ann", "more may follow");
    browser.driver.navigate().refresh();
    ClusterAdmin admin = shop.node("node2").admin();
    admin.as("ann").endStandby("node1").applyAndWait(WAIT);
    for (int round = 0; round < 2; round++) {
      awaitShardsOnNode1();
      admin.standby("node3").applyAndWait(WAIT);
      admin.endStandby("node3").applyAndWait(WAIT);
    }
    awaitShardsOnNode1();

    browser.click("#to-history");

    browser.sees(
        "#events",
        "ann",
        "standby of node1, via the web page",
        "ledger moves from node1 to node2",
        "see pk history --resource accounts");
    assertThat(browser.driver.findElements(By.cssSelector("#events li")))
        .extracting(WebElement::getText)
        .filteredOn(line -> line.matches("(?s).*accounts:\\d+ moves from.*"))
        .hasSizeLessThan(15);
    assertThat(browser.number("document.documentElement.scrollWidth")).isLessThanOrEqualTo(390);
    browser.has("#timeline .pause");
    assertNoLabelIsCut();
  }

  private void assertNoLabelIsCut() {
    String cut =
        """
        [...document.querySelectorAll('.run > span, .job > span')].filter(label => {
          const [own, bar] = [label, label.parentNode].map(one => one.getBoundingClientRect());
          return own.top < bar.bottom - 1 && own.left + label.scrollWidth > bar.right + 1;
        }).length
        """;
    browser.has(".run > span");
    assertThat(browser.number(cut)).isZero();
  }

  @Test
  void aFilterSaysWhatItLeavesOut() {
    browser.sees("#resource-accounts", "200 shards");
    browser.has("#job-job39");

    browser.find("#filter").sendKeys("node1");

    browser.sees("#resource-accounts", " of 200 shards");

    browser.find("#filter").sendKeys("x");

    browser.sees("#paging", "Nothing here matches “node1x”.");
    browser.sees("#jobs-note", "Nothing here matches “node1x”.");
  }
}
