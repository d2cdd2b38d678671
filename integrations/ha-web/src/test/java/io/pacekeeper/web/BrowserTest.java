package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;

/**
 * What people see and do on the page.
 *
 * <p>The test drives the page in Chromium. The page's texts are in {@code texts.json}, while
 * reasons and explanations come from the cluster.
 */
class BrowserTest {
  private static final String LEDGER = "#resource-ledger button";
  private static final String CONFIRM = "#action .primary";

  @AutoClose private final Browser browser = new Browser();
  @AutoClose private Shop shop;
  private PageServer server;

  @BeforeEach
  void start(@TempDir Path folder) {
    shop = new Shop(folder);
    server = shop.serve(shop.page().allowChanges(true), 0);
  }

  private static String ledgerOn(int node) {
    return "#resource-ledger td:nth-of-type(" + node + ")";
  }

  @Test
  @Tag("slow")
  void aFailoverIsSeenAsItHappens() {
    browser.logIn(server, "bob");
    browser.sees(ledgerOn(1), "Started");

    shop.faults.put("ledger@node1", "the disk is full");

    browser.sees(ledgerOn(2), "Started", "since");
    browser.sees(ledgerOn(1), "Failures: 1");
    browser.sees("#summary", "Degraded", "the disk is full");
    browser.sees("#remedy", "Why, and what helps");
    assertThat(browser.find("#summary").getText()).containsOnlyOnce("the disk is full");
    By gap = By.xpath("//*[@class='track'][div='ledger']//*[@class='gap']");
    await().atMost(Duration.ofSeconds(30)).until(() -> !browser.driver.findElements(gap).isEmpty());
  }

  @Test
  @Tag("slow")
  void aNodeSaysWhatHappensAtAPauseAndAtACrash() {
    browser.logIn(server, "bob");

    browser.click("#grid thead th:last-child button");

    browser.sees(
        "#details",
        "A pause is covered",
        "its services fail over within 22 s.",
        "because companions are turned off");
  }

  @Tag("thorough")
  @Test
  void aPrimaryIsMarkedIfOnlyItsReplicasAreMonitored() {
    ResourceAgent idle =
        new ResourceAgent() {
          @Override
          public void start(Activation activation) {}

          @Override
          public void stop() {}

          @Override
          public void promote(Activation activation) {}
        };
    Duration second = Duration.ofSeconds(1);
    browser.logIn(server, "bob");

    shop.node("node1")
        .add(
            Resource.of("db", () -> idle)
                .promotable(clone -> {})
                .monitor(second, second, OnFail.RESTART, Role.UNPROMOTED)
                .build());

    browser.sees("#resource-db", "Promoted", "not monitored");
  }

  @Tag("thorough")
  @Test
  void oneShardIsExplainedRestartedMovedAndCleanedUp() {
    AtomicInteger starts = new AtomicInteger();
    Resource tenant =
        Resource.whileOpen(
                "tenant",
                shard -> {
                  if (shard.instance() == 1 && starts.incrementAndGet() == 1) {
                    throw new IOException("no table");
                  }
                  return () -> {};
                })
            .shards(2)
            .start(Duration.ofSeconds(20), OnFail.STOP)
            .build();
    browser.logIn(server, "ann");
    shop.node("node1").add(tenant);
    String row = "[id='resource-tenant:1']";
    browser.sees("#summary", "no table");
    browser.click(row + " button");
    browser.sees("#details", "tenant:1 runs nowhere", "Disable (all of tenant)");
    browser.click("[title='Forget the failures of tenant:1?']");
    browser.click(CONFIRM);
    browser.sees(row, "Started");

    browser.click(row + " button");
    browser.click("[title='Restart tenant:1?']");
    browser.click(CONFIRM);
    await().atMost(Duration.ofSeconds(30)).until(() -> starts.get() == 3);

    shop.node("node2").add(tenant);
    browser.click(row + " button");
    browser.click("[title='Move tenant:1 to node2?']");
    browser.click(CONFIRM);
    browser.sees(row + " td:nth-of-type(2)", "Started");
  }

  @Tag("thorough")
  @Test
  void aJobIsShownRunAndPaused() {
    AtomicInteger runs = new AtomicInteger();
    browser.logIn(server, "ann");
    shop.node("node1")
        .add(
            Job.fixedRate(
                    "report",
                    Duration.ofHours(24),
                    run -> {
                      if (runs.incrementAndGet() == 1) {
                        throw new IOException("<b>no disk</b>");
                      }
                    })
                .build());
    browser.sees("#job-report", "Waiting", "node1", "Failed", "<b>no disk</b>", "Next run");

    browser.click("[title^='Run report again for ']");
    browser.click(CONFIRM);
    browser.sees("#job-report", "Succeeded");

    browser.click("[title='Run report now?']");
    browser.click(CONFIRM);
    await().atMost(Duration.ofSeconds(30)).until(() -> runs.get() == 3);

    browser.click("[title='Pause report?']");
    browser.click(CONFIRM);
    browser.sees("#job-report", "Paused", "Resume", "by ann");

    browser.click("#job-report .link");
    browser.sees("#details", "Last runs");
  }

  @Tag("thorough")
  @Test
  void aManualJobShowsNoDateAndRunsByItsButton() {
    browser.logIn(server, "ann");
    shop.node("node1").add(Job.cron("repair", "@manual", run -> {}).build());
    browser.sees("#job-repair", "Waiting", "Runs on request");

    browser.click("[title='Run repair now?']");
    browser.click(CONFIRM);

    browser.sees("#job-repair", "Succeeded", "Runs on request");
    assertThat(browser.find("#job-repair").getText()).doesNotContain("Next run", "9999");
  }

  @Tag("thorough")
  @Test
  void aFailingJobIsListedOnceIsMarkedInTheTimeLineAndItsWarningHasButtons() {
    AtomicInteger runs = new AtomicInteger();
    Job.Body fails =
        run -> {
          throw new IOException("no disk " + runs.incrementAndGet());
        };
    browser.logIn(server, "ann");
    shop.node("node1").add(Job.fixedRate("report", Duration.ofDays(1), fails).build());

    browser.sees("#job-report", "Open due times: 1");
    assertThat(browser.find("#grid").getText()).doesNotContain("report");
    browser.sees("#timeline .failing", "No success");
    browser.sees("#summary", "has open due times", "if they need not run");
    assertThat(browser.find("#summary").getText())
        .containsOnlyOnce("has open due times")
        .doesNotContain("pk ");

    browser.click("#remedy [title='Run all open due times of report?']");
    browser.click(CONFIRM);
    browser.click("#remedy .link");
    browser.sees("#details .runs", "no disk 2");
    browser.type(Keys.ESCAPE);
    browser.click("#remedy [title$='drop its open due times?']");
    browser.click(CONFIRM);
    browser.sees("#health", "Healthy");
  }

  @Tag("thorough")
  @Test
  void aClusterWithOnlyJobsShowsItsNodesInPlaceOfATableOfResources() {
    browser.logIn(server, "bob");
    browser.sees("#grid-title", "Resources");
    for (HaNode node : shop.nodes.values()) {
      node.add(Job.fixedRate("report", Duration.ofDays(1), run -> {}).build());
      List.of("ledger", "mailer", "billing", "invoices", "cache").forEach(node::remove);
    }

    browser.sees("#job-report", "report");
    browser.sees("#grid-title", "Nodes");
    browser.sees("#grid", "node1", "node2", "node3");
    assertThat(browser.find("section:has(#grid)").getText()).doesNotContainIgnoringCase("resource");
  }

  @Tag("thorough")
  @Test
  void aStoppingResourceShowsSinceWhenItIsActive() {
    CountDownLatch mayStop = new CountDownLatch(1);
    browser.logIn(server, "bob");
    shop.node("node1")
        .add(
            Resource.whileOpen("slow", activation -> mayStop::await)
                .stop(Duration.ofMinutes(2), OnFail.BLOCK)
                .build());
    browser.sees("#resource-slow", "Started");
    try {
      shop.node("node1").admin().disable("slow").apply();

      browser.sees("#resource-slow", "Stopping", "active since");
    } finally {
      mayStop.countDown();
    }
  }

  @Tag("thorough")
  @Test
  void manyShardsAreOneRowAndAnObserverIsOfferedNothing() {
    browser.logIn(server, "bob");
    addShards();
    assertThat(browser.driver.findElements(By.cssSelector("[id^='resource-tenant:']"))).isEmpty();

    browser.click("#resource-tenant .fold");
    browser.sees("[id='resource-tenant:9'] + tr", "tenant:10");
    browser.click("#resource-ledger button");
    browser.sees("#details", "node1");
    assertThat(browser.driver.findElements(By.cssSelector("#details .buttons button"))).isEmpty();
  }

  private void addShards() {
    Resource tenant = Resource.whileOpen("tenant", shard -> () -> {}).shards(64).build();
    Resource report =
        Job.cron("report", "0 0 3 * * *", ZoneId.of("Europe/Berlin"), run -> {}).build();
    for (HaNode node : shop.nodes.values()) {
      node.add(tenant);
      node.add(report);
    }
    browser.sees("#resource-tenant", "64 shards", "Started: 22");
    browser.sees("#health", "Healthy");
  }

  @Tag("thorough")
  @Test
  void aJobShowsItsRunsAndRunsItsOpenDueTimes() throws IOException {
    AtomicInteger runs = new AtomicInteger();
    Job invoicing =
        Job.fixedRate(
            "invoicing",
            Duration.ofDays(1),
            run -> {
              int number = runs.incrementAndGet();
              run.activation().timer().pause(Duration.ofMillis(number % 3 * 150L));
              if (number == 1 || number == 3 || number == 4) {
                throw new IllegalStateException(
                    "the invoices were not sent", new IOException("<img src=x> is no address"));
              }
            });
    browser.logIn(server, "ann");
    shop.node("node1").add(invoicing.catchUp(5).build());
    browser.sees("#job-invoicing", "Failures in a row: 1", "Open due times: 1", "is no address");
    assertThat(browser.driver.findElements(By.cssSelector("#job-invoicing .good"))).isEmpty();
    Change again = shop.node("node1").admin().runJob("invoicing");
    again.applyAndWait(Duration.ofSeconds(30));
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> again.applyAndWait(Duration.ofSeconds(30)))
          .hasMessageContaining("is no address");
    }

    browser.sees("#job-invoicing", "Open due times: 3");
    photograph("jobs");
    browser.find("#job-invoicing .link").sendKeys(Keys.ENTER);

    browser.sees("#details .runs", "node1", " ms", "caused by java.io.IOException: <img src=x>");
    assertThat(browser.driver.findElements(By.cssSelector(".duration span"))).hasSize(4);
    assertThat(browser.driver.findElements(By.cssSelector("img[src=x]"))).isEmpty();
    photograph("runs");

    browser.click("#details .cases button");
    browser.click(CONFIRM);
    browser.sees("#details", "Open due times: 2", "attempt 2, on request");
    browser.click("#details [title='Run all open due times of invoicing?']");
    browser.click(CONFIRM);
    await()
        .atMost(Duration.ofSeconds(30))
        .until(() -> !browser.find("#details").getText().contains("Open due times"));
    await().atMost(Duration.ofSeconds(30)).until(() -> runs.get() == 7);
  }

  @Tag("thorough")
  @Test
  void aJobShowsWhatItHasSkipped() {
    browser.logIn(server, "ann");
    Job.Body slow = run -> run.activation().timer().pause(Duration.ofSeconds(1));
    shop.node("node1").add(Job.fixedRate("poll", Duration.ofMillis(250), slow).build());
    browser.sees("#job-poll", "node1");

    browser.click("#job-poll .link");

    browser.sees("#details", "Skipped", " from ");
  }

  @Tag("thorough")
  @Test
  void anExplanationOpensAndClosesByKeyboard() {
    browser.logIn(server, "bob");

    browser.find("#filter").sendKeys("mailer", Keys.TAB, Keys.TAB, Keys.TAB, Keys.TAB, Keys.ENTER);
    browser.sees("#details", "mailer", "node3", "What it would take");
    browser.type(Keys.ESCAPE);

    assertThat(browser.driver.switchTo().activeElement().getAccessibleName()).isEqualTo("mailer");
  }

  @Tag("thorough")
  @Test
  void aMoveIsShownBeforeItIsDone() {
    browser.logIn(server, "ann");

    browser.click(LEDGER);
    browser.click("[title='Move ledger to node3?']");
    browser.sees("#action .bad", "would not stay on node3");
    browser.click("#action option[value='0']");
    browser.sees("#action .steps", "ledger", "node1", "node3");
    assertThat(shop.node("node1").isActive("ledger")).isTrue();
    browser.click(CONFIRM);

    browser.sees(ledgerOn(3), "Started", "Moved here");
    browser.sees("#facts", "by ann");
  }

  @Tag("thorough")
  @Test
  void theSecondMemberOfAGroupMovesWithItsGroup() {
    browser.logIn(server, "ann");

    browser.click("#resource-billing button");
    browser.click("[title='Move billing to node3?']");
    browser.click("#action option[value='0']");
    browser.sees("#action .steps", "invoices", "billing");
    browser.click(CONFIRM);

    browser.sees("#results", "Done", "with its group payments", "billing is on node3");
  }

  @Tag("thorough")
  @Test
  void anExplanationHasButtonsInPlaceOfCommandsAndItsScoresComeLast() {
    browser.logIn(server, "ann");
    shop.node("node1").admin().standby("node2").ownedBy("eve").apply();
    shop.node("node1").admin().ban("ledger", "node3").apply();

    browser.click(LEDGER);

    browser.sees("#details", "End the standby of node2", "End the moves and bans of ledger");
    assertThat(browser.find("#details").getText()).doesNotContain("pk ");
    browser.sees("#details .cases li:first-child small:last-child", "Score ", ": 500");
    browser.click("#details [title='End the standby of node2?']");
    browser.click(CONFIRM);
    browser.sees("#results", "node2 is no longer in standby");
  }

  @Tag("thorough")
  @Test
  void aLostConnectionIsShownUntilItReturns() {
    browser.logIn(server, "bob");

    shop.zooKeeper.stop();
    browser.sees(
        "#connection", "Cut off", "ZooKeeper", "What you see is from", "stop their services");
    browser.sees("#health", "The health is unknown");
    shop.zooKeeper.start();
    browser.sees("body:not(.cut-off) #health", "Healthy");

    int port = server.port();
    server.close();
    browser.sees("#connection", "Cut off", "server does not answer");
    shop.serve(shop.page(), port);
    browser.sees("#login", "Log in");
  }

  @Tag("slow")
  @Test
  void theErrorPageOfAProxyBecomesASentence() throws IOException {
    browser.logIn(server, "ann");
    browser.click(LEDGER);
    browser.click("[title='Disable ledger?']");
    browser.sees("#action .steps", "ledger");
    browser.hold("begin");
    browser.click(CONFIRM);

    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port());
    server.close();
    HttpServer proxy = HttpServer.create(address, 0);
    proxy.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().set("Content-Type", "text/html");
          exchange.sendResponseHeaders(504, 0);
          exchange.getResponseBody().write("<h1>Too late</h1>".getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    proxy.start();
    try {
      browser.release();

      browser.sees("#action form", "answer with status 504", "may still take effect");
      browser.sees("#results", "Result unknown", "may still take effect");
      browser.sees("#connection", "answer with status 504");
    } finally {
      proxy.stop(0);
    }
  }

  @Tag("thorough")
  @Test
  void hostileNamesAndReasonsStayText() {
    String markup = "<img src=x onerror=alert(1)>";
    browser.logIn(server, "ann");

    // Names cannot hold markup, but they can be the names of things in a browser.
    assertThatThrownBy(() -> Resource.whileOpen(markup, activation -> () -> {}).build())
        .isInstanceOf(IllegalArgumentException.class);
    for (String name : List.of("constructor", "head", "login")) {
      shop.node("node2").add(Resource.whileOpen(name, activation -> () -> {}).build());
      browser.sees("#resource-" + name, name, "Started");
    }
    shop.faults.put("mailer@node3", markup);
    browser.sees("#summary", markup);
    browser.click(LEDGER);
    browser.click("[title='Disable ledger?']");
    browser.find("[name=reason]").sendKeys(markup);
    browser.click(CONFIRM);

    browser.sees("#resource-ledger", markup);
    assertThat(browser.driver.findElements(By.cssSelector("img[src=x]"))).isEmpty();
  }

  @Tag("thorough")
  @Test
  void aMaintenanceWithAnEndIsHealthyAndSaysThatNothingIsMonitored() {
    browser.logIn(server, "bob");
    Instant now = Instant.now();
    List<Claim> byAnn = List.of(new Claim("ann", "", now, now.plusSeconds(3600)));
    shop.admin.change(
        DocumentKey.DIRECTIVES,
        DirectivesDocument.EMPTY,
        before -> before.withMaintenance(byAnn, Shop.NOTE));

    browser.sees("#health", "Healthy", "no service is monitored");
  }

  @Tag("thorough")
  @Test
  void whatHasStoppedInMaintenanceIsShownAsNotRunning() {
    browser.logIn(server, "bob");
    List<Claim> byAnn = List.of(new Claim("ann", "", Instant.now(), null));
    shop.admin.change(
        DocumentKey.DIRECTIVES,
        DirectivesDocument.EMPTY,
        before -> before.withMaintenance(byAnn, Shop.NOTE));
    browser.sees("#resource-mailer", "left alone");

    shop.node("node3").close();

    browser.sees("#resource-mailer", "Not running", "left alone");
    browser.sees("#health", "Failed", "mailer runs nowhere", "in maintenance");
    browser.sees("#remedy", "pk maintenance off");
  }

  @Tag("thorough")
  @Test
  void thePauseOfADroppedJobIsShownAndDegradesTheClusterWhenTheJobReturns() {
    Resource report = Job.fixedRate("report", Duration.ofHours(1), run -> {}).build();
    browser.logIn(server, "ann");
    shop.node("node1").add(report);
    browser.sees("#jobs", "report");
    shop.node("node1")
        .admin()
        .disable("report")
        .ownedBy("eve")
        .applyAndWait(Duration.ofSeconds(30));

    shop.node("node1").remove("report");
    browser.sees("#facts", "report", "by eve");
    browser.sees("#health", "Healthy");

    shop.node("node1").add(report);
    browser.sees("#health", "Degraded", "still paused by eve");
    browser.sees("#jobs", "report");
    browser.click("#remedy [title='Resume report?']");
    browser.sees("#action", "Requested by eve");
    browser.click(CONFIRM);
    browser.sees("#health", "Healthy");
  }

  /** The pictures of the docs. {@code ci/screenshots} copies them there. */
  @Tag("thorough")
  @Test
  void eachStateFitsADeskAndAPhone() throws IOException {
    browser.logIn(server, "ann");
    addShards();
    photograph("healthy");
    shop.faults.put("ledger@node1", "the disk is full");
    browser.sees(ledgerOn(2), "Started");
    photograph("degraded");
    shop.faults.put("mailer@node2", "the mail server refuses the login");
    shop.node("node3").close();
    browser.sees("#summary", "Failed", "refuses the login");
    photograph("failed");
    browser.driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", "dark"))));
    browser.click("#resource-mailer button");
    browser.sees("#details", "What it would take");
    photograph("explanation");
  }

  @Tag("thorough")
  @Test
  void eachStateOfNodesThatAreAllCutOffIsDatedFromTheirLastRenewal() throws IOException {
    browser.logIn(server, "ann");
    addShards();
    Instant cut = Instant.now();

    shop.network.freeze();

    browser.sees("#health", "Failed: No node has reached the store since");
    browser.sees("#summary", "can reach ZooKeeper", "0 of 3 online", "node2 is unclean, since");
    assertThat(shop.admin.status().nodes())
        .allSatisfy(node ->
            assertThat(node.details().awaySince())
                .isBetween(cut.minusSeconds(4), cut.plusSeconds(1)));
    photograph("cut-off");
  }

  private void photograph(String name) throws IOException {
    // The time line needs some time to show.
    String axis = "return document.querySelector('.axis').textContent";
    Object before = browser.driver.executeScript(axis);
    await()
        .pollDelay(Duration.ofSeconds(6))
        .atMost(Duration.ofSeconds(30))
        .until(() -> !Objects.equals(before, browser.driver.executeScript(axis)));
    Path folder = Files.createDirectories(Path.of("target", "screenshots"));
    for (int width : List.of(390, 1440)) {
      browser.resize(width, 800);
      browser.resize(width, browser.number("document.body.scrollHeight"));
      assertThat(browser.number("document.documentElement.scrollWidth")).isEqualTo(width);
      Files.write(
          folder.resolve(name + "-" + width + ".png"),
          browser.driver.getScreenshotAs(OutputType.BYTES));
    }
  }
}
