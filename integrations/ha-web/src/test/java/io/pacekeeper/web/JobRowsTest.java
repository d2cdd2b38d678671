package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the page says of a job that is paused, stopped or cleaned up, in Chromium. */
@Tag("slow")
class JobRowsTest {
  private static final String ROW = "#job-report";
  private static final String CONFIRM = "#action .primary";

  @AutoClose private final Browser browser = new Browser();
  @AutoClose private Shop shop;

  @BeforeEach
  void logIn(@TempDir Path folder) {
    shop = new Shop(folder);
    browser.logIn(shop.serve(shop.page().allowChanges(true), 0), "ann");
  }

  private void add(Job.Body body) {
    shop.node("node1").add(Job.fixedRate("report", Duration.ofDays(1), body).build());
  }

  @Test
  void aPausedJobHasNoNextRunAndItsPauseIsNoOutage() {
    add(run -> {});
    browser.sees(ROW, "Succeeded", "Next run");

    shop.node("node2").admin().disable("report").apply();

    browser.sees(ROW, "Paused", "No next run");
    browser.has("#timeline .pause");

    shop.node("node2").admin().enable("report").apply();

    browser.sees(ROW, "Waiting", "Next run");
    browser.has("#timeline .pause");
    browser.lacks("#timeline .gap[title$='now']");
  }

  @Test
  void aJobThatNoNodeMayRunHasNoNextRun() {
    add(run -> {});
    browser.sees(ROW, "Succeeded", "Next run");

    shop.node("node2").admin().standby("node1").apply();

    browser.sees(ROW, "Stopped", "No next run");
  }

  @Test
  void aJobThatIsPausedDuringARunOffersResume() {
    CountDownLatch mayEnd = new CountDownLatch(1);
    add(run -> Uninterruptibles.awaitUninterruptibly(mayEnd));
    try {
      browser.sees(ROW, "Running");

      browser.click("[title='Pause report?']");
      browser.click(CONFIRM);

      browser.sees(ROW, "Running", "Paused", "Resume", "No next run");
      browser.lacks("[title='Pause report?']");
    } finally {
      mayEnd.countDown();
    }
  }

  @Test
  void aPauseThatAProxyAnswersWithAnErrorIsNotCalledRefused() {
    add(run -> {});
    browser.driver.executeScript(
        """
        const real = fetch;
        window.fetch = async (url, options) =>
          url === 'begin' ? new Response('upstream timeout', { status: 504 }) : real(url, options);
        """);

    browser.click("[title='Pause report?']");
    browser.click(CONFIRM);

    browser.sees("body", "The change may still take effect");
  }

  @Test
  void aCleanupEndsTheCountOfFailures() {
    add(run -> {
      throw new IOException("no disk");
    });
    browser.sees(ROW, "Failures in a row: 1");

    browser.click("#remedy [title$='drop its open due times?']");
    browser.click(CONFIRM);

    browser.sees("#health", "Healthy");
    Browser.eventually(
        () -> assertThat(browser.find(ROW).getText()).doesNotContain("Failures in a row"));
  }
}
