package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.ClusterAdmin;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The dialog of a service begins with who has moved or disabled it, and says that once. */
@Tag("slow")
class ExplanationBrowserTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @AutoClose private final Browser browser = new Browser();
  @AutoClose private Shop shop;
  private ClusterAdmin eve;

  @BeforeEach
  void start(@TempDir Path folder) {
    shop = new Shop(folder);
    eve = shop.node("node1").admin().as("eve");
    browser.logIn(shop.serve(shop.page().allowChanges(true), 0), "ann");
  }

  @Test
  void aMoveAndThenADisableAreExplainedByWhoAskedForThem() {
    shop.node("node1").add(Resource.whileOpen("search", activation -> () -> {}).build());
    await().atMost(MINUTE).until(() -> shop.node("node1").isActive("search"));
    shop.node("node3").add(Resource.whileOpen("search", activation -> () -> {}).build());
    browser.click("#resource-search button");
    browser.sees("#details", "has a lower score than node1");

    browser.click("[title='Move search to node3?']");
    browser.sees("#action", "node1 -> node3", "because of this move");
    assertThat(browser.find("#action").getText()).doesNotContain("score");
    browser.click("#action .primary");
    browser.sees("#resource-search td:nth-of-type(3)", "Started");

    reopen("search");
    browser.sees("#details .lead", "ann moved search to node3 at ", "is on node3 and stays there");
    assertThat(browser.find("#details .lead").getText()).startsWith("ann moved");

    eve.disable("search").because("new index").applyAndWait(MINUTE);

    browser.sees("#details .lead", "eve disabled search at ", ": new index. search runs nowhere.");
    assertThat(browser.find("#details").getText())
        .containsOnlyOnce("disabled")
        .doesNotContain("target-role")
        .doesNotContainPattern("(?s)pk .*pk ");
  }

  /** Loads the page again, so that no dialog is open. */
  private void reopen(String resource) {
    browser.driver.navigate().refresh();
    browser.click("#resource-" + resource + " button");
  }
}
