package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/** The page's history and timeline keep what an operator did, who may not write the history. */
@Tag("slow")
class HistoryBrowserTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @AutoClose private final Browser browser = new Browser();
  @AutoClose private Shop shop;
  @AutoClose private ZooKeeperClusterClient operator;
  private ClusterAdmin ann;

  @BeforeEach
  void start(@TempDir Path folder) {
    shop = new Shop(folder);
    operator =
        ZooKeeperClusterClient.builder(shop.zooKeeper.connectString())
            .cluster("shop")
            .credentials("ann", Shop.password("ann").toCharArray())
            .connect();
    ann = operator.admin().as("ann");
    browser.logIn(shop.serve(shop.page(), 0), "bob");
  }

  @Test
  void pausesStayPausesAndKeepTheirAuthorAfterManyRuns() {
    HaNode node = shop.node("node1");
    node.add(Job.cron("report", "0 0 3 29 2 *", _ -> {}).build());
    node.add(Resource.whileOpen("search", _ -> () -> {}).after("ledger").build());
    await().atMost(MINUTE).until(() -> node.isActive("report") && node.isActive("search"));

    ann.disable("report").because("wrong prices").applyAndWait(MINUTE);
    ann.disable("ledger").applyAndWait(MINUTE);
    awaitPause("search");
    ann.enable("report").applyAndWait(MINUTE);
    ann.enable("ledger").applyAndWait(MINUTE);
    for (int i = 0; i < 50; i++) {
      ann.runJob("report").applyAndWait(MINUTE);
    }
    ann.standby("node3").because("the last action").apply();

    sees("standby of node3 (reason: the last action)", "pause of report (reason: wrong prices)");
    awaitPause("report");
    awaitPause("search");
  }

  private void sees(String... lines) {
    Browser.eventually(
        () -> assertThat(browser.find("#events").getDomProperty("textContent")).contains(lines));
  }

  private void awaitPause(String resource) {
    String track = "//*[@id='timeline']/div[div[1]='" + resource + "']";
    Browser.eventually(() ->
        assertThat(browser.driver.findElements(By.xpath(track + "//span[@class='pause']")))
            .isNotEmpty());
  }
}
