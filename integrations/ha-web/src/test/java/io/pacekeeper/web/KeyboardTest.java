package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The page for somebody who uses no mouse. */
@Tag("thorough")
class KeyboardTest {
  @AutoClose private final Browser browser = new Browser();
  @AutoClose private Shop shop;

  @BeforeEach
  void start(@TempDir Path folder) {
    shop = new Shop(folder);
    browser.logIn(shop.serve(shop.page().allowChanges(true), 0), "ann");
  }

  private void confirm() {
    browser.focus("#action[open] .primary[aria-disabled=false]");
    browser.press(Keys.ENTER);
  }

  @Test
  void theFocusGoesFromPauseToResumeAndBack() {
    shop.node("node1").add(Job.cron("report", "@manual", run -> {}).build());
    browser.focus("[title='Pause report?']");

    browser.press(Keys.ENTER);
    confirm();
    browser.hasFocusOn("[title='Resume report?']");
    browser.sees("#results", "Done Pause report");

    browser.press(Keys.ENTER);
    confirm();
    browser.hasFocusOn("[title='Pause report?']");
  }

  @Test
  void theFocusStaysWithItsJobWhenAnotherOneFailsAndComesFirst() {
    Job.Body fails =
        run -> {
          throw new IOException("no disk");
        };
    shop.node("node1").add(Job.cron("archive", "@manual", run -> {}).build());
    shop.node("node1").add(Job.cron("report", "@manual", fails).build());
    browser.sees("#job-report", "Waiting");
    browser.focus("[title='Pause archive?']");

    shop.node("node1").admin().runJob("report").apply();

    browser.sees("#jobs-table tbody:first-child", "report", "no disk");
    browser.hasFocusOn("[title='Pause archive?']");
  }

  @Test
  void theFocusStaysOnTheButtonThatShowsAndFoldsShards() {
    shop.node("node1").add(Resource.whileOpen("tenant", shard -> () -> {}).shards(8).build());
    String fold = "#resource-tenant .fold";
    browser.focus(fold);

    for (String label : new String[] {"Fold", "Show each"}) {
      browser.press(Keys.ENTER);
      browser.sees(fold, label);
      browser.hasFocusOn(fold);
    }
  }

  @Test
  void theFocusReturnsFromADialogToARowThatWasDrawnAgainMeanwhile() {
    browser.focus("#resource-mailer button");
    browser.press(Keys.ENTER);
    browser.focus("[title='Disable mailer?']");

    shop.node("node1").add(Resource.whileOpen("archive", activation -> () -> {}).build());
    shop.node("node1").admin().disable("mailer").apply();
    browser.has("#resource-archive");
    browser.hasFocusOn("[title='Enable mailer?']");
    browser.press(Keys.ESCAPE);

    browser.hasFocusOn("#resource-mailer button");
  }

  @Test
  void theHistoryIsTwoKeysAway() {
    browser.press(Keys.TAB, Keys.ENTER);

    browser.hasFocusOn("#history[open] summary");
    browser.sees("#events", "ledger");
  }

  @Test
  void theBannerOfAnOutageDoesNotCoverTheFocus() {
    browser.resize(800, 300);
    browser.focus("#resource-ledger button");
    browser.driver.executeScript("document.activeElement.scrollIntoView()");
    String gap =
        "document.activeElement.getBoundingClientRect().top"
            + " - document.getElementById('connection').getBoundingClientRect().bottom";

    shop.zooKeeper.stop();

    browser.sees("#connection", "Cut off");
    Browser.eventually(() -> assertThat(browser.number(gap)).isNotNegative());
  }
}
