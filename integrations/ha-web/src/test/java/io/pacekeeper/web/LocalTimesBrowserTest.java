package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page shows the times in the server's sentences in the zone of its viewer. */
@Tag("slow")
class LocalTimesBrowserTest {
  private static final String RAW = "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:";

  @AutoClose private final Browser browser = new Browser();
  @AutoClose private Shop shop;

  @Test
  void onlyATimeInACommandStaysAsTheServerWroteIt(@TempDir Path folder) {
    shop = new Shop(folder);
    browser.driver.executeCdpCommand(
        "Emulation.setTimezoneOverride", Map.of("timezoneId", "Asia/Kolkata"));
    browser.logIn(shop.serve(shop.page().allowChanges(true), 0), "ann");

    shop.faults.put(
        "ledger@node1",
        "at 2026-03-01T02:00:01.123456789Z, 2026-03-01 02:00:02 UTC and"
            + " 2026-03-01T04:00+01:00[Europe/Berlin]; try --due 2026-03-01T02:00:00Z");
    browser.sees("#summary", "07:30:01, ", "07:30:02 and", "08:30:00; try", "2026-03-01T02:00:00Z");

    shop.node("node1").admin().as("eve").disable("mailer").lasting(Duration.ofHours(1)).apply();
    browser.click("#resource-mailer button");
    browser.sees("#details", "eve disabled mailer at ", "until");
    assertThat(browser.find("#details").getText()).doesNotContainPattern(RAW);
  }
}
