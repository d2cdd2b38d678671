package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.runtime.NodeBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/**
 * What the operator Ann does on the page, in Chromium, and what the page tells her. It holds for
 * each store.
 *
 * <p>The ledger runs on node1, and billing after it. Node2 is the only other node.
 */
abstract class ActionsContract {
  static final List<String> USERS = List.of("ann", "bob", "eve");

  private static final Duration WAIT = Duration.ofSeconds(60);
  private static final String LEDGER = "#resource-ledger button";
  private static final String NODE2 = "#grid thead th:last-child button";
  private static final String CONFIRM = "#action .primary";
  private static final String RESULT = "#results .result";

  @AutoClose private final Browser browser = new Browser();
  private final List<HaNode> nodes = new ArrayList<>();
  private final List<PageServer> servers = new ArrayList<>();

  /** The starts that throw, as "service@node". */
  private final Set<String> broken = ConcurrentHashMap.newKeySet();

  private volatile CountDownLatch mayStop = new CountDownLatch(0);

  abstract void createStore(Path folder) throws Exception;

  abstract NodeBuilder<?> node();

  /** Gives one of {@link #USERS} a role in the cluster "shop". */
  abstract void admit(AccessDocument.Role role, String user);

  abstract String address();

  abstract void stopStore() throws Exception;

  /** Does nothing if the store runs. */
  abstract void startStore() throws Exception;

  abstract void closeStore() throws Exception;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    createStore(folder);
    for (String name : List.of("node1", "node2")) {
      nodes.add(
          node()
              .cluster("shop")
              .node(name)
              .startupDelay(Duration.ZERO)
              .companion(Companion.OFF)
              .shutdownHook(false)
              .resource(service("ledger", name).build())
              .resource(service("billing", name).after("ledger").prefers("node1", 500).build())
              .join());
      await().atMost(WAIT).until(() -> nodes.get(0).isActive("billing"));
    }
    admit(AccessDocument.Role.OPERATOR, "ann");
    logIn("ann", true);
  }

  private Resource.Builder service(String id, String node) {
    return Resource.whileOpen(
            id,
            activation -> {
              if (broken.contains(id + "@" + node)) {
                throw new IOException("the disk is full");
              }
              return () -> mayStop.await();
            })
        .stickiness(100)
        .stop(Duration.ofMinutes(2), OnFail.BLOCK);
  }

  private PageServer logIn(String user, boolean changes) {
    ClusterPage page = ClusterPage.builder(address()).cluster("shop").allowChanges(changes).build();
    PageServer server = PageServer.start(page, 0);
    servers.add(server);
    browser.logIn(server, user);
    browser.sees("#facts", "2 of 2 online");
    return server;
  }

  private ClusterAdmin admin() {
    return nodes.get(0).admin();
  }

  @AfterEach
  void stop() throws Exception {
    mayStop.countDown();
    startStore();
    servers.forEach(PageServer::close);
    nodes.forEach(HaNode::close);
    closeStore();
  }

  private void askToMoveTheLedger() {
    browser.click(LEDGER);
    browser.click("[title='Move ledger to node2?']");
  }

  @Test
  void aFailedMoveSaysWhyAndWhatItCostUntilItIsDismissed() {
    broken.add("ledger@node2");
    askToMoveTheLedger();
    browser.click(CONFIRM);

    String[] words = {
      "Failed Move ledger to node2",
      "ledger could not be started on node2",
      "the disk is full",
      "was withdrawn",
      "interrupted meanwhile: billing, ledger"
    };
    browser.sees(RESULT, words);
    browser.sees("#resource-ledger td:nth-of-type(1)", "Started");
    browser.driver.navigate().refresh();
    browser.sees(RESULT, words);

    browser.click(RESULT + " button");
    browser.lacks(RESULT);
  }

  @Test
  @Tag("thorough")
  void aFailedMoveThatWasToStaySaysSoToo() {
    broken.add("ledger@node2");
    askToMoveTheLedger();
    browser.click("#action option[value='0']");
    browser.click(CONFIRM);

    browser.sees(RESULT, "Failed", "could not be started on node2", "the move stays in force");
  }

  @Test
  @Tag("thorough")
  void aMoveGoesOnWhenItsDialogIsClosedAndLeavesTheNextDialogAlone() {
    mayStop = new CountDownLatch(1);
    askToMoveTheLedger();
    browser.hold("begin");
    browser.click(CONFIRM);
    browser.sees("#action", "does not cancel it");
    browser.sees("#action .title button", "Close");
    browser.click("#action .title button");
    browser.click("#details .title button");
    browser.click(NODE2);
    browser.click("[title='Put node2 in standby?']");
    browser.find("[name=reason]").sendKeys("new disks");

    browser.release();
    browser.sees(RESULT, "Still going on", "moving ledger to node2");
    mayStop.countDown();

    browser.sees(RESULT, "Done", "ledger is on node2");
    browser.sees("#action[open]", "Put node2 in standby?", "this preview is new", "ledger");
    browser.hasFocusOn("[name=reason]");
    assertThat(browser.find("[name=reason]").getDomProperty("value")).isEqualTo("new disks");
  }

  @Test
  @Tag("thorough")
  void aReadOnlyPageOffersNoChange() {
    nodes.get(0).add(Job.cron("report", "@manual", run -> {}).build());
    browser.sees("#job-report", "Run now", "Pause");
    admin().disable("billing").ownedBy("eve").applyAndWait(WAIT);

    logIn("ann", false);

    browser.sees("#viewer", "read-only");
    browser.sees("#job-report", "Waiting");
    browser.lacks("#jobs .buttons button");
    browser.click("#resource-billing button");
    browser.sees("#details", "pk resource enable billing");
    browser.lacks("#details .content button");
    browser.press(Keys.ESCAPE);
    browser.click(NODE2);
    browser.sees("#details", "online");
    browser.lacks("#details .content button");
  }

  @Test
  void annEndsTheDisableAndThePauseOfAColleagueAfterSeeingWhoseTheyAre() {
    nodes.get(0).add(Job.cron("report", "@manual", run -> {}).build());
    browser.sees("#job-report", "Waiting");
    admin().disable("billing").ownedBy("eve").because("a wrong tariff").applyAndWait(WAIT);
    admin().disable("report").ownedBy("eve").because("the audit").applyAndWait(WAIT);
    browser.sees("#resource-billing", "by eve");

    browser.click("#resource-billing button");
    browser.sees("#details", "Enable");
    assertThat(browser.find("#details").getText()).doesNotContain("pk resource enable");
    browser.click("[title='Enable billing?']");
    browser.sees("#action", "Requested by eve", "a wrong tariff");
    browser.click(CONFIRM);
    browser.sees(RESULT, "Done Enable billing", "billing is started");

    browser.click("[title='Resume report?']");
    browser.sees("#action", "Requested by eve", "the audit");
    browser.click(CONFIRM);
    browser.sees(RESULT, "Done Resume report", "report is no longer paused");
    browser.sees("#job-report", "Waiting");
  }

  @Test
  @Tag("thorough")
  void aStandbyThatTwoHaveAskedForEndsForAnnAloneOrForEverybody() {
    admin().standby("node2").ownedBy("eve").because("new disks").apply();
    admin().standby("node2").ownedBy("ann").apply();
    browser.sees("#grid thead", "by ann", "by eve");

    askToEndTheStandby();
    browser.sees("#action", "Requested by eve", "new disks", "because eve asked for that, too");
    browser.click(CONFIRM);
    browser.sees(RESULT, "Done", "node2 stays in standby: still requested by eve (new disks)");

    admin().standby("node2").ownedBy("ann").apply();
    askToEndTheStandby();
    browser.click("#action option[value='']");
    browser.lacks("#action .claims .warn");
    browser.click(CONFIRM);
    browser.sees(RESULT, "Done", "node2 is no longer in standby");
  }

  @Test
  @Tag("thorough")
  void aRequestThatAnnHasNotSeenIsNotEndedAndTheRefusalKeepsTheFocus() {
    admin().standby("node2").ownedBy("eve").apply();
    askToEndTheStandby();
    browser.sees("#action", "Requested by eve");
    browser.hold("begin");
    browser.click(CONFIRM);

    admin().standby("node2").ownedBy("max").because("a firmware update").apply();
    browser.release();

    browser.sees("#action", "nothing was done", "Requested by max", "a firmware update");
    browser.hasFocusOn(CONFIRM);
    browser.sees("#grid thead", "by eve", "by max");
    browser.click(CONFIRM);
    browser.sees(RESULT, "Done", "node2 is no longer in standby");
  }

  @Test
  void anAdminAndAnOperatorEndWhatTheirDialogShowsAndAnObserverOnlyWatches() throws IOException {
    admit(AccessDocument.Role.ADMIN, "eve");
    admit(AccessDocument.Role.OBSERVER, "bob");
    putNode2InStandby();
    PageServer server = logIn("eve", true);
    browser.sees("#grid thead", "by ann");
    admin().standby("node2").ownedBy("eve").apply();
    browser.sees("#grid thead", "by eve");

    Visitor bob = new Visitor(server).as("bob");
    assertThat(bob.change("disable", "ledger", "").body()).contains("refused", "denied");

    // The preview of her own request does not confirm the end of everybody's.
    Visitor eve = new Visitor(server).as("eve");
    Map<String, String> end = new HashMap<>(Map.of("verb", "unstandby", "node", "node2"));
    end.put("digest", eve.post("/preview", end).field("digest"));
    end.put("everybody", "true");
    assertThat(eve.post("/begin", end).status()).isEqualTo(412);

    askToEndTheStandby();
    browser.sees("#action", "because ann asked for that, too");
    browser.focus("[name=owner]");
    browser.press(Keys.HOME);
    browser.lacks("#action .claims .warn");
    browser.has(CONFIRM + "[aria-disabled=false]");
    assertThat(browser.find("[name=owner] :checked").getText()).isEqualTo("everybody's");
    browser.click(CONFIRM);
    browser.sees(RESULT, "Done", "node2 is no longer in standby");

    logIn("bob", true);
    browser.sees("#viewer", "read-only");
    browser.sees("#facts", "by eve");
    browser.click(NODE2);
    browser.sees("#details", "online");
    browser.lacks("#details [data-control]");
  }

  private void putNode2InStandby() {
    browser.click(NODE2);
    browser.click("[title='Put node2 in standby?']");
    browser.click(CONFIRM);
    browser.sees(RESULT, "Done Put node2 in standby");
  }

  @Test
  void aCleanupListsTheDueTimesThatItDropsAndIsRefusedIfThereAreMore() {
    Job.Body fails =
        run -> {
          throw new IOException("no printer");
        };
    nodes.get(0).add(Job.fixedRate("report", Duration.ofDays(1), fails).catchUp(5).build());
    browser.click("#remedy [title$='drop its open due times?']");
    browser.has(CONFIRM + "[aria-disabled=false]");
    String shown = browser.find("#action").getText();
    browser.hold("begin");
    browser.click(CONFIRM);

    assertThatThrownBy(() -> admin().runJob("report").applyAndWait(WAIT))
        .hasMessageContaining("no printer");
    browser.release();

    browser.sees("#action[open]", "nothing was done", "for good: 2");
    assertThat(shown).contains("for good: 1");
    browser.sees("#job-report", "Open due times: 2");
    browser.click(CONFIRM);
    browser.sees(RESULT, "Done", "dropped 2 open due times");
  }

  private void askToEndTheStandby() {
    browser.click(NODE2);
    browser.click("[title='End the standby of node2?']");
  }

  @Test
  @Tag("thorough")
  void aRunOfAJobIsReportedAtOnceAndEndsWithItsFailure() {
    CountDownLatch mayEnd = new CountDownLatch(1);
    Job.Body fails =
        run -> {
          mayEnd.await();
          throw new IOException("no printer");
        };
    nodes.get(0).add(Job.cron("report", "@manual", fails).build());

    browser.click("[title='Run report now?']");
    browser.click(CONFIRM);
    browser.sees(RESULT, "Still going on Run report now");
    mayEnd.countDown();

    browser.sees(RESULT, "Failed Run report now", "no printer");
  }

  @Test
  @Tag("thorough")
  void eachDialogSaysThatItIsOutdatedWhileTheStoreIsLost() throws Exception {
    askToMoveTheLedger();
    browser.sees("#action .steps", "ledger");

    stopStore();

    browser.sees("#action .outdated", "Outdated", "What you see is from");
    browser.has(CONFIRM + "[aria-disabled=true]");
    browser.press(Keys.ESCAPE);
    browser.sees("#details .outdated", "Outdated");
    browser.lacks("#details .content button:not([aria-disabled=true])");
    browser.click("#details .title button");
    browser.click(NODE2);
    browser.sees("#details", "online", "Outdated");

    startStore();

    browser.lacks("#details .outdated:not(:empty)");
    browser.has("#details .content button:not([aria-disabled=true])");
  }
}
