package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * What the page names, and what it keeps in view, in Chromium. The tests share a cluster, so each
 * leaves it healthy.
 */
@Tag("slow")
class DetailsAndLayoutTest {
  private static final Duration WAIT = Duration.ofSeconds(60);
  private static final String CONFIRM = "#action .primary";

  @TempDir private static Path folder;
  @AutoClose private static Browser browser;
  @AutoClose private static Shop shop;
  private static PageServer server;
  private static ClusterAdmin eve;

  @BeforeAll
  static void start() {
    browser = new Browser();
    shop = new Shop(folder);
    server = shop.serve(shop.page().allowChanges(true), 0);
    eve = shop.node("node1").admin().as("eve");
    browser.logIn(server, "ann");
  }

  @BeforeEach
  void reload() {
    browser.resize(1440, 900);
    browser.driver.executeScript("sessionStorage.clear()");
    browser.open(server);
    browser.sees("#grid", "node3");
  }

  private static void openNode(int number) {
    browser.click("#grid thead th:nth-child(" + (number + 1) + ") button");
  }

  @Test
  void theHeadlineNamesTheNodeOfEachStandbyThatItOffersToEnd() {
    shop.nodes.keySet().forEach(node -> eve.standby(node).apply());
    try {
      browser.sees("#remedy", "End the standby of node1", "End the standby of node2");
    } finally {
      shop.nodes.keySet().forEach(node -> eve.endStandby(node).applyAndWait(WAIT));
    }
  }

  @Test
  void theRefusalOfAMoveNamesTheFieldThatWouldAllowIt() {
    browser.click("#resource-ledger button");
    browser.click("[title='Move ledger to node3?']");

    browser.sees("#action [role=status] .bad", "would not stay on node3", "“Keep it there”");
    assertThat(browser.find("#action").getText()).doesNotContain("sticky");
  }

  @Test
  void aNodeListsItsServicesAndLinksToThem() {
    openNode(3);

    browser.sees("#details", "mailer", "cache", "Started");
    assertThat(browser.find("#details").getText()).doesNotContain("ledger");
    browser.click("#details button[value=mailer]");
    browser.sees("#details-title", "mailer");
  }

  @Test
  void anOfflineNodeSaysSinceWhenAndWhy() {
    shop.node("node3").close();
    try {
      openNode(3);

      browser.sees("#details", "node3 is offline, since", "has left");
    } finally {
      shop.join("node3");
      browser.sees("#resource-mailer td:nth-of-type(3)", "Started");
    }
  }

  @Test
  void theMaintenanceOfANodeCanBeEnded() {
    eve.nodeMaintenance("node2").because("new disks").apply();
    try {
      openNode(2);
      browser.click("[title='End the maintenance of node2?']");
      browser.sees("#action", "Requested by eve", "new disks");
      browser.click(CONFIRM);

      browser.sees("#results", "Done", "node2 is no longer in maintenance");
    } finally {
      eve.endNodeMaintenance("node2").apply();
    }
  }

  @Test
  void theFocusDoesNotPassFromAMoveToABan() {
    browser.click("#resource-ledger button");
    browser.focus("[title='Move ledger to node2?']");

    eve.move("ledger", "node2").sticky().applyAndWait(WAIT);
    try {
      browser.lacks("[title='Move ledger to node2?']");
      browser.hasFocusOn("#details .cases li:has([title='Ban ledger from node2?'])");
    } finally {
      eve.clear("ledger").applyAndWait(WAIT);
    }
  }

  @Test
  void theNamesOfTheNodesStayInViewAndDoNotCoverTheFocus() {
    browser.resize(1440, 250);

    browser.driver.executeScript("document.getElementById('resource-ledger').scrollIntoView()");
    assertThat(edge("#grid thead th:last-child", "top")).isBetween(0L, 10L);

    browser.focus("#resource-mailer button");
    browser.driver.executeScript("document.activeElement.scrollIntoView()");
    browser.type(Keys.SHIFT, Keys.TAB);
    browser.hasFocusOn("#resource-ledger button");
    assertThat(edge(":focus", "top")).isGreaterThanOrEqualTo(edge("#grid thead th + th", "bottom"));
  }

  @Test
  void onAPhoneADialogKeepsSayingThatItIsOutdated() {
    browser.resize(390, 400);
    PageServer own = shop.serve(shop.page(), 0);
    browser.logIn(own, "bob");
    browser.click("#resource-ledger button");
    browser.sees("#details", "node3");

    own.close();
    browser.sees("#details .outdated", "Outdated");
    browser.driver.executeScript("document.getElementById('details').scrollTo(0, 10000)");

    assertThat(edge("#details .title", "bottom")).isNegative();
    assertThat(edge("#details .outdated", "top")).isGreaterThanOrEqualTo(edge("#details", "top"));
  }

  @Test
  void theErrorOfARunIsShownOnceAndAsItWasThrown() {
    String error = "Key(customer_id,period)=(4711,2027-01-08T00:00:00Z)";
    Job.Body fails =
        run -> {
          throw new IOException(error);
        };
    HaNode node = shop.node("node1");
    node.add(Job.cron("report", "@manual", fails).build());
    try {
      browser.click("[title='Run report now?']");
      browser.click(CONFIRM);
      browser.sees("#results", "Failed Run report now");

      assertThat(browser.find("#results").getText()).containsOnlyOnce("customer_id");
      for (String place : List.of("#results", "#job-report")) {
        browser.sees(place, error);
      }
      browser.click("#job-report .link");
      browser.sees("#details .causes", error);
    } finally {
      node.remove("report");
    }
  }

  @Test
  void aScheduleCallsUtcByItsName() {
    Resource job = Job.cron("archive", "0 0 3 * * *", ZoneOffset.UTC, run -> {}).build();
    shop.node("node1").add(job);
    try {
      browser.sees("#job-archive", "0 0 3 * * * in UTC");
    } finally {
      shop.node("node1").remove("archive");
    }
  }

  private static long edge(String selector, String side) {
    return browser.number(
        "Math.round(document.querySelector('%s').getBoundingClientRect().%s)"
            .formatted(selector, side));
  }
}
