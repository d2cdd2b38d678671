package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page shows the outcome of a change as the verbs have judged it, in Chromium. */
@Tag("thorough")
class OutcomesBrowserTest {
  private static final Duration WAIT = Duration.ofSeconds(60);
  private static final String CONFIRM = "#action .primary";
  private static final String RESULT = "#results .result";

  @AutoClose private final Browser browser = new Browser();
  @AutoClose private Shop shop;
  private final CountDownLatch end = new CountDownLatch(1);

  @BeforeEach
  void start(@TempDir Path folder) {
    shop = new Shop(folder);
    browser.logIn(
        shop.serve(shop.page().allowChanges(true).timeout(Duration.ofSeconds(5)), 0), "ann");
  }

  @AfterEach
  void letEverythingEnd() {
    end.countDown();
  }

  /** Adds a service to all nodes. It runs on node1. */
  private void add(String id, Function<Resource.Builder, Resource.Builder> settings) {
    shop.nodes.forEach((name, node) -> {
      Resource.Builder service =
          Resource.whileOpen(
              id,
              activation -> {
                if (shop.faults.containsKey(id + "@" + name)) {
                  throw new IOException("no licence");
                }
                return () -> {};
              });
      node.add(settings.apply(service.stickiness(100).prefers("node1", 10)).build());
      await().atMost(WAIT).until(() -> shop.node("node1").isActive(id));
    });
  }

  private static boolean isChangeFollowed() {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().equals("ha-web-change"));
  }

  private void ask(String resource, String title) {
    browser.click("#resource-" + resource + " button");
    browser.click("[title='" + title + "']");
    browser.click(CONFIRM);
  }

  @Test
  void aMoveWhoseDependentCannotFollowHasFailedAndSaysWhereThingsRun() {
    add("database", service -> service);
    add("web", service -> service.colocate("database", Score.INFINITY).after("database"));
    shop.faults.put("web@node3", "");

    ask("database", "Move database to node3?");

    browser.sees(RESULT, "Failed", "web could not be started on node3", "now on node1: database");
    assertThat(browser.find(RESULT).getText()).doesNotContain("database is on node3");
  }

  @Test
  void anEnableIsDoneIfTheServiceRunsAnywhereAndHasFailedIfNot() {
    add("search", service -> service);
    shop.node("node1").admin().disable("search").applyAndWait(WAIT);
    shop.faults.put("search@node1", "");

    ask("search", "Enable search?");

    browser.sees(RESULT, "Done Enable search", "start failed on node1", "now on node");

    shop.node("node1").admin().disable("search").applyAndWait(WAIT);
    shop.nodes.keySet().forEach(node -> shop.faults.put("search@" + node, ""));

    ask("search", "Enable search?");

    browser.sees(RESULT, "Failed Enable search", "cannot run on any node", "no licence");

    // The failures still count, so the cluster does not even try.
    browser.click(RESULT + " button");
    shop.node("node1").admin().disable("search").applyAndWait(WAIT);

    ask("search", "Enable search?");

    browser.sees(RESULT, "Failed Enable search", "cannot run on any node");
  }

  @Test
  void aPauseWarnsOfARunAndSaysThatItHasInterruptedIt() {
    CountDownLatch began = new CountDownLatch(1);
    Job.Body endless =
        run -> {
          began.countDown();
          end.await();
        };
    shop.node("node1")
        .add(
            Job.fixedRate("report", Duration.ofSeconds(1), endless)
                .stopTimeout(Duration.ofSeconds(1))
                .build());
    await().atMost(WAIT).until(() -> began.getCount() == 0);

    browser.click("[title='Pause report?']");
    browser.sees("#action", "job report is in a run");
    browser.click(CONFIRM);

    browser.sees(RESULT, "Done Pause report", "the run of report", "was interrupted");
  }

  @Test
  void theResultOfARestartThatAnOutageCutsOffIsUnknown() {
    CountDownLatch stopping = new CountDownLatch(1);
    AutoCloseable slowStop =
        () -> {
          stopping.countDown();
          end.await();
        };
    shop.node("node1")
        .add(
            Resource.whileOpen("slow", activation -> slowStop)
                .stop(Duration.ofMinutes(2), OnFail.BLOCK)
                .build());
    browser.sees("#resource-slow", "Started");
    ask("slow", "Restart slow?");
    await().atMost(WAIT).until(() -> stopping.getCount() == 0);

    shop.zooKeeper.stop();
    // A service that is still stopping at the end of the lease would halt this JVM.
    end.countDown();
    // The page shows results only while the store can check the viewer's login.
    await().atMost(WAIT).until(() -> !isChangeFollowed());
    shop.zooKeeper.start();

    browser.sees(RESULT, "Result unknown Restart slow", "the outcome is unknown");
  }
}
