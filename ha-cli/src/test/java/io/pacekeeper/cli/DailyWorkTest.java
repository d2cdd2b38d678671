package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an administrator does day by day, and what the cluster makes of it. */
class DailyWorkTest {
  @TempDir static Path folder;
  private static ShopCluster shop;

  @BeforeAll
  static void startCluster() {
    shop = new ShopCluster(folder.resolve("zookeeper"));
  }

  @AfterAll
  static void stopCluster() {
    shop.close();
  }

  @AfterEach
  void nothingWasEverActiveTwice() {
    shop.failing.clear();
    assertThat(shop.twice).isEmpty();
  }

  @Test
  void aMoveLeavesNoConstraintBehind() {
    String home = shop.home("search");
    String there = home.equals("node2") ? "node3" : "node2";

    assertThat(shop.done("resource", "move", "search", there))
        .startsWith("moving search to " + there + "\n")
        .endsWith("search is on " + there + "\n");
    assertThat(shop.active).containsEntry("search", there);
    assertThat(shop.done("constraint", "list")).doesNotContain("cli-");
    assertThat(shop.done("resource", "move", "search", there))
        .isEqualTo("search is already on " + there + "; nothing changed\n");
  }

  @Test
  void aMoveThatWouldNotLastIsRefusedUnlessItIsSticky() {
    assertThat(shop.refusedWithoutTrace("resource", "move", "ledger", "node2"))
        .isEqualTo(
            "nothing changed: ledger would not stay on node2 after the move, but go to node1"
                + " (location node1 100); to keep it there with a constraint, make the move sticky (in pk: --sticky)");

    assertThat(shop.done("resource", "move", "ledger", "node2", "--sticky", "--wait"))
        .startsWith("moving ledger to node2, where it will stay: cli-prefer-ledger\n")
        .endsWith("ledger is on node2\n");
    assertThat(shop.done("constraint", "list", "ledger"))
        .isEqualTo(
            """
            Location Constraints:
              resource 'ledger' prefers node 'node1' with score 100 (from code)
              resource 'ledger' prefers node 'node2' with score INFINITY (id: cli-prefer-ledger)
            """);
    assertThat(shop.done("resource", "explain", "ledger"))
        .contains("  INFINITY    location node2 (cli-prefer-ledger)\n")
        .contains(" moved ledger to node2 at ", "to be here: run pk resource clear ledger\n");
    assertThat(shop.done("resource", "clear", "ledger")).isEqualTo("removed cli-prefer-ledger\n");
    shop.awaitHome("ledger", "node1");
    assertThat(shop.done("resource", "clear", "ledger"))
        .isEqualTo("nothing changed: there is no move or ban of ledger to clear\n");
  }

  @Test
  @Tag("thorough")
  void aMoveToWhereItCannotRunIsRefusedBeforehand() {
    shop.done("node", "standby", "node3", "--reason", "a new disk");
    assertThat(shop.refusedWithoutTrace("resource", "move", "ledger", "node3"))
        .isEqualTo(
            "nothing changed: ledger cannot move to node3: node3 cannot run it: in standby; run pk node unstandby node3 --everybody");
    assertThat(shop.done("node", "unstandby", "node3"))
        .isEqualTo("node3 is no longer in standby\n");
  }

  @Test
  @Tag("thorough")
  void aBanKeepsAResourceAwayAndEndsByItself() {
    shop.done("resource", "move", "search", "node3");
    assertThat(shop.done("resource", "ban", "search", "node3", "--for", "2s"))
        .startsWith("search is kept away from node3 until ")
        .endsWith(": cli-ban-search-on-node3\n");
    await().atMost(ShopCluster.TIMEOUT).until(() -> !shop.home("search").equals("node3"));
    await()
        .atMost(ShopCluster.TIMEOUT)
        .until(() -> !shop.done("constraint", "list").contains("cli-ban"));
  }

  @Test
  void aRestartStopsAndStartsIt() {
    assertThat(shop.done("resource", "restart", "search"))
        .contains("search: stopped\n", "search: started on node")
        .contains("search was restarted\n");
    assertThat(shop.status()).doesNotContain("disabled");
  }

  @Test
  void whatIsDisabledStaysStoppedForAsLongAsAnybodyWantsIt() {
    assertThat(shop.done("resource", "disable", "search", "--owner", "ann", "--wait"))
        .startsWith("search is now disabled\n")
        .endsWith("search is stopped\n");
    assertThat(shop.done("resource", "disable", "search", "--owner", "ann"))
        .isEqualTo("search is already disabled; nothing changed\n");
    assertThat(shop.done("resource", "disable", "search", "--owner", "bob", "--reason", "index"))
        .isEqualTo("search was already disabled; now requested by ann, bob (index)\n");
    assertThat(shop.refused("resource", "restart", "search"))
        .isEqualTo("search is disabled; run pk resource enable search first");

    assertThat(shop.done("resource", "enable", "search", "--owner", "ann"))
        .isEqualTo("search stays disabled: still requested by bob (index)\n");
    assertThat(shop.refused("resource", "enable", "search", "--owner", "ann"))
        .isEqualTo(
            "search stays disabled: requested by bob (index); to end that, name its owner or everybody (in pk: --owner NAME or --everybody)");
    assertThat(shop.active).doesNotContainKey("search");
    assertThat(shop.done("resource", "enable", "search", "--everybody", "--wait"))
        .startsWith("search is no longer disabled\n")
        .contains("search is started\nnow on node");
  }

  @Test
  void aFailedStartIsTriedAgainAfterACleanup() {
    assertThat(shop.done("property", "set", "start-failure-is-fatal=true"))
        .contains("start-failure-is-fatal: true (was auto)");
    shop.failing.add("start search");
    assertThat(shop.refused("resource", "restart", "search"))
        .startsWith("search was stopped, and cannot run on any node now (its start failed on node")
        .contains("no disk); to see why, run pk resource explain search; now stopped: search");
    assertThat(shop.status()).contains("search start on node", "failcount INFINITY");
    shop.failing.clear();

    assertThat(shop.done("resource", "cleanup", "search"))
        .contains(
            "node1: forgot the failures of search (banned)\n",
            "node2: forgot the failures of search (banned)\n",
            "node3: forgot the failures of search (banned)\n");
    await().atMost(ShopCluster.TIMEOUT).until(() -> !shop.home("search").isEmpty());
    assertThat(shop.status()).doesNotContain("Failed Resource Actions");
    assertThat(shop.done("resource", "cleanup", "search", "--node", "node1"))
        .isEqualTo("node1: there was no failure to forget\n");
    assertThat(shop.done("history", "--resource", "search"))
        .contains(
            "cleanup of search, via pk resource cleanup",
            "cleanup of search on node1, via pk resource cleanup");
    shop.done("property", "unset", "start-failure-is-fatal");
  }

  @Test
  @Tag("thorough")
  void whatCouldNotBeStoppedIsStoppedAfterACleanupAndStartsNowhereBefore() {
    String home = shop.home("billing");
    shop.failing.add("stop billing");
    assertThat(shop.refused("resource", "restart", "billing"))
        .startsWith(
            "billing is blocked because it failed to stop on %s; see pk status, then run pk resource cleanup billing"
                .formatted(home));
    assertThat(shop.active).containsEntry("billing", home);
    shop.done("resource", "cleanup", "billing", "--node", home);
    await()
        .atMost(ShopCluster.TIMEOUT)
        .until(() -> shop.status().contains("billing  FAILED " + home + " (blocked)"));
    shop.failing.clear();

    assertThat(shop.done("resource", "cleanup", "billing", "--node", home))
        .isEqualTo(
            home
                + ": forgot the failures of billing (banned); the cluster may try again to stop"
                + " billing\n");
    await().atMost(ShopCluster.TIMEOUT).until(() -> !shop.home("billing").isEmpty());
  }

  @Test
  @Tag("thorough")
  void anOperationIsRunByHandAndAStartIsNot() {
    String home = shop.home("ledger");
    shop.monitored.clear();
    assertThat(shop.done("resource", "debug", "monitor", "ledger"))
        .startsWith(home + ": monitor of ledger succeeded after ");
    assertThat(shop.monitored).containsExactly("ledger");
    shop.failing.add("monitor ledger");
    assertThat(shop.refused("resource", "debug", "monitor", "ledger"))
        .startsWith(home + ": monitor of ledger failed after ")
        .endsWith(": monitor returned false");
    assertThat(shop.status()).doesNotContain("ledger monitor on");
    shop.failing.clear();
    assertThat(shop.done("resource", "debug", "monitor", "ledger", "node3"))
        .isEqualTo("node3: ledger is not active here\n");

    assertThat(shop.done("resource", "debug", "stop", "ledger"))
        .startsWith(home + ": stop of ledger succeeded after ");
    shop.awaitHome("ledger", home);
    assertThat(shop.refusedWithoutTrace("resource", "debug", "start", "ledger"))
        .isEqualTo(
            "start is not available, because the resource could become active twice; let the"
                + " cluster start it with pk resource enable ledger or pk resource restart ledger");
  }

  @Test
  @Tag("thorough")
  void aRefreshMonitorsWhatIsActive() {
    shop.monitored.clear();
    assertThat(shop.done("resource", "refresh", "ledger"))
        .contains("there was no failure to forget; monitors now ledger\n");
    await().atMost(ShopCluster.TIMEOUT).until(() -> shop.monitored.contains("ledger"));
  }

  @Test
  void propertiesAreSetShownAndUnset() {
    assertThat(shop.done("property", "set", "cluster-delay=90s", "history-limit=7"))
        .isEqualTo("cluster-delay: 90s (was 1min)\nhistory-limit: 7 (was 100)\n");
    assertThat(shop.done("property", "set", "cluster-delay=90s"))
        .isEqualTo("cluster-delay is already 90s; nothing changed\n");
    assertThat(shop.done("property", "list"))
        .isEqualTo("Cluster Properties:\n  cluster-delay: 90s\n  history-limit: 7\n");
    assertThat(shop.status()).contains(" via pk property set on ");
    assertThat(shop.done("property", "unset", "cluster-delay", "history-limit"))
        .isEqualTo("cluster-delay: 1min (was 90s)\nhistory-limit: 100 (was 7)\n");
    assertThat(shop.done("property", "list", "--all")).contains("cluster-delay: 1min (default)\n");
    assertThat(shop.done("property", "describe", "max-lease"))
        .startsWith("max-lease\n  Description: The assumed duration of a lease ")
        .endsWith("  Default: 1min\n");
  }

  @Test
  @Tag("thorough")
  void aPropertyThatIsNotPossibleChangesNothing() {
    assertThat(shop.refusedWithoutTrace("property", "set", "load-threshold=false"))
        .startsWith("unknown property load-threshold; known properties: batch-limit, ");
    assertThat(shop.refusedWithoutTrace("property", "set", "history-limit=7", "max-lease=soon"))
        .isEqualTo("invalid value max-lease=soon: it must be a duration such as 500ms, 20s or 5m");
    assertThat(shop.refusedWithoutTrace("property", "set", "max-lease=5s"))
        .startsWith("max-lease=5s is shorter than the lease of node1 (20s): ");
    assertThat(shop.refusedWithoutTrace("property", "set", "max-lease"))
        .isEqualTo("invalid setting 'max-lease': write NAME=VALUE, or NAME= to remove it");
  }

  @Test
  @Tag("thorough")
  void maintenanceOfTheClusterHasEverythingLeftAlone() {
    assertThat(shop.done("maintenance", "on", "--reason", "the switch", "--for", "1h"))
        .startsWith("shop is now in maintenance until ");
    String home = shop.home("ledger");
    shop.done("resource", "debug", "stop", "ledger");
    assertThat(shop.home("ledger")).isEmpty();
    assertThat(shop.done("maintenance", "off")).isEqualTo("shop is no longer in maintenance\n");
    shop.awaitHome("ledger", home);
    assertThat(shop.done("maintenance", "off"))
        .isEqualTo("shop is not in maintenance; nothing changed\n");
  }

  @Test
  @Tag("thorough")
  void nodesAndResourcesAreInMaintenanceForAWhile() {
    assertThat(shop.done("node", "maintenance", "node1", "node2", "--for", "1h"))
        .contains("node1 is now in maintenance until ", "node2 is now in maintenance until ");
    assertThat(shop.status()).contains("online, maintenance");
    assertThat(shop.done("node", "unmaintenance", "--all"))
        .isEqualTo(
            """
            node1 is no longer in maintenance
            node2 is no longer in maintenance
            node3 is not in maintenance; nothing changed
            """);
    assertThat(shop.done("resource", "maintenance", "ledger"))
        .isEqualTo("ledger is now in maintenance\n");
    assertThat(shop.done("resource", "unmaintenance", "ledger"))
        .isEqualTo("ledger is no longer in maintenance\n");
  }

  @Test
  @Tag("thorough")
  void aNodeHasAttributesThatWinOverItsOwn() {
    assertThat(shop.done("node", "attribute", "node3", "zone=west", "rack=7"))
        .isEqualTo("Node Attributes:\n  node3:\n    rack=7\n    zone=west\n");
    assertThat(shop.done("node", "attribute", "node3", "zone=", "rack="))
        .isEqualTo("Node Attributes:\n  node3:\n    zone=east\n");
    assertThat(shop.refusedWithoutTrace("node", "attribute", "node3", "#uname=x"))
        .startsWith("an attribute's name ");
  }

  @Test
  @Tag("thorough")
  void aResourceIsChangedOverWhatItsCodeDeclares() {
    assertThat(shop.done("resource", "meta", "search", "priority=5", "failure-timeout=1m"))
        .isEqualTo(
            """
            Resource: search (these settings override its code)
              failure-timeout=1m
              priority=5
            """);
    assertThat(shop.done("resource", "update", "search", "op", "monitor", "interval=5m"))
        .contains("op.monitor.interval=5m\n");
    assertThat(
            shop.refusedWithoutTrace("resource", "update", "search", "op", "monitor", "every=5m"))
        .startsWith("search: invalid setting op.monitor.every=5m: ");
    assertThat(shop.refusedWithoutTrace("resource", "meta", "search", "prio=5"))
        .startsWith("search: invalid setting prio=5: it must be target-role, ");
    shop.done("resource", "update", "search", "op", "monitor", "interval=");
    assertThat(shop.done("resource", "meta", "search", "priority=", "failure-timeout="))
        .isEqualTo("Resource: search (no settings override its code)\n");
  }

  @Test
  void aTargetRoleDoesNotEndADisableAndSaysSo() {
    shop.done("resource", "disable", "search");

    assertThat(shop.done("resource", "meta", "search", "target-role=Started"))
        .endsWith(
            "search stays disabled whatever its target-role: run pk resource enable search\n");

    shop.done("resource", "enable", "search", "--wait");
    shop.done("resource", "meta", "search", "target-role=");
  }

  @Test
  void aConstraintIsAddedOnceAndRemoved() {
    assertThat(shop.done("constraint", "location", "add", "loc-1", "search", "node3", "INFINITY"))
        .isEqualTo("resource 'search' prefers node 'node3' with score INFINITY\n");
    shop.awaitHome("search", "node3");
    assertThat(
            shop.refusedWithoutTrace(
                "constraint", "location", "add", "loc-1", "search", "node3", "INFINITY"))
        .isEqualTo("constraint loc-1 already exists; remove it first, or choose another id");
    assertThat(
            shop.refusedWithoutTrace(
                "constraint", "location", "add", "loc-2", "search", "node3", "much"))
        .isEqualTo("invalid score much: it must be a whole number, INFINITY or -INFINITY");
    assertThat(shop.refusedWithoutTrace("constraint", "location", "remove", "loc-3"))
        .startsWith("unknown constraint loc-3; known constraints: loc-1");
    assertThat(shop.done("constraint", "location", "remove", "loc-1")).isEqualTo("removed loc-1\n");
  }

  @Test
  void theConfigurationIsAppliedFromAFileIfNobodyChangedItMeanwhile() throws Exception {
    Path file = folder.resolve("shop.json");
    String shown = shop.done("config", "show");
    Files.writeString(
        file,
        shown.replace(
            "\"properties\" : { }", "\"properties\" : { \"stop-all-resources\" : true }"));
    assertThat(shop.done("config", "diff", file.toString()))
        .isEqualTo("+ property stop-all-resources: true\n");
    String forecast = shop.done("config", "apply", file.toString(), "--dry-run");
    assertThat(forecast)
        .startsWith("+ property stop-all-resources: true\nThe cluster would:\n")
        .contains("  stop ledger on node1 (stop-all-resources is on)\n")
        .endsWith("Nothing changed.\n");
    assertThat(shop.done("config", "show")).isEqualTo(shown);

    Files.writeString(
        file,
        shown.replace("\"properties\" : { }", "\"properties\" : { \"cluster-delay\" : \"2m\" }"));
    assertThat(shop.done("config", "apply", file.toString()))
        .startsWith("+ property cluster-delay: 2min\n".replace("2min", "2m"))
        .endsWith("applied; run pk config show before you edit again\n");
    assertThat(shop.refusedWithoutTrace("config", "apply", file.toString()))
        .startsWith("nothing changed: the configuration is newer than " + file + ", changed by ")
        .contains(" via pk config apply at ", "; get a new file with ");
    shop.done("property", "unset", "cluster-delay");
  }

  @Test
  @Tag("thorough")
  void aFileThatDoesNotVerifyChangesNothing() throws Exception {
    String shown = shop.done("config", "show");
    assertThat(broken(shown, "{ }", "{ \"max-lease\" : \"1s\" }"))
        .startsWith("max-lease=1s is shorter than the lease of node1");
    assertThat(broken(shown, "{ }", "{ \"speed\" : \"1s\" }"))
        .startsWith("unknown property speed; ");
    assertThat(
            broken(
                shown,
                "\"constraints\" : [ ]",
                "\"constraints\" : [ { \"id\" : \"x\","
                    + " \"resource\" : \"ledgr\", \"node\" : \"node1\", \"score\" : 5 } ]"))
        .startsWith("unknown resource ledgr");
    assertThat(broken(shown, "\"constraints\"", "\"constrains\""))
        .contains(" is not a valid configuration: the file has the unknown field constrains");
    assertThat(broken(shown, "\"shop\"", "\"ship\"")).contains("belongs to cluster ship");
    assertThat(broken(shown, "{", "")).contains(" is not JSON, at line ");
    for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      String saved = "\ufeff" + shown.replace("\"shop\"", "\"sh\u00f6p\"").replace("\n", "\r\n");
      Path file = Files.writeString(folder.resolve("saved.json"), saved, charset);
      assertThat(shop.refusedWithoutTrace("config", "apply", file.toString()))
          .contains("belongs to cluster sh\u00f6p");
    }
  }

  private static String broken(String shown, String what, String by) throws Exception {
    Path file = folder.resolve("broken.json");
    Files.writeString(
        file,
        shown.replaceFirst(
            java.util.regex.Pattern.quote(what), java.util.regex.Matcher.quoteReplacement(by)));
    return shop.refusedWithoutTrace("config", "apply", file.toString());
  }
}
