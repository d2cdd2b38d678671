package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page shows times in the zone of its viewer, but rewrites no text. */
@Tag("slow")
class LocalTimesBrowserTest {
  @AutoClose private final Browser browser = new Browser();
  @AutoClose private Shop shop;

  @Test
  void timesAreLocalAndTheTextsOfUsersStayAsTheyAre(@TempDir Path folder) {
    shop = new Shop(folder);
    browser.driver.executeCdpCommand(
        "Emulation.setTimezoneOverride", Map.of("timezoneId", "Asia/Kolkata"));
    browser.logIn(shop.serve(shop.page().allowChanges(true), 0), "ann");

    String error = "no rows from 2026-03-01T02:00:01Z to 2026-03-01 02:00:02 UTC";
    shop.faults.put("ledger@node1", error);
    browser.sees("#health", error);
    assertThat(browser.find("#health time").getDomProperty("title")).contains("07:30:01");

    String reason = "the import of 2026-03-01T02:00:00Z";
    browser.click("#resource-mailer button");
    browser.click("[title='Disable mailer?']");
    browser.click("#action option[value='60']");
    browser.find("[name=reason]").sendKeys(reason);
    browser.click("#action .primary");
    browser.sees("#results", "Done", "disabled until");
    assertThat(browser.find("#results").getText()).doesNotContain("UTC");
    browser.sees("#resource-mailer", reason);
  }
}
