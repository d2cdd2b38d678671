package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verbs of {@code pk} with the group {@code books}, what follows it, and a clone. */
@Tag("slow")
class GroupCommandTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir static Path folder;
  private static EmbeddedZooKeeper zooKeeper;
  private static final List<HaNode> nodes = new ArrayList<>();

  /** What every stop waits for. */
  private static volatile CountDownLatch held = new CountDownLatch(0);

  @BeforeAll
  static void startCluster() {
    zooKeeper = new EmbeddedZooKeeper(folder);
    zooKeeper.start();
    for (String name : List.of("node1", "node2")) {
      nodes.add(
          ZooKeeperNode.builder(zooKeeper.connectString())
              .cluster("shop")
              .node(name)
              .companion(Companion.OFF)
              .resource(service("disk").group("books", 1).build())
              .resource(service("database").group("books", 2).build())
              .resource(service("billing").after("books").colocate("books", Score.INFINITY).build())
              .resource(service("cache").cloned(clone -> {}).build())
              .join());
    }
  }

  /** The tests share the cluster, and a command can return before its moves have ended. */
  @BeforeEach
  void awaitAllRunning() {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(done("resource"))
                .containsPattern("cache +Started node1, Started node2")
                .containsPattern("disk +Started node")
                .containsPattern("database +Started node")
                .containsPattern("billing +Started node"));
  }

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> held.await(10, TimeUnit.SECONDS));
  }

  @AfterAll
  static void endCluster() {
    nodes.forEach(HaNode::close);
    zooKeeper.close();
  }

  private static PkCall pk(String... arguments) {
    return PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString()), arguments);
  }

  private static String done(String... arguments) {
    PkCall call = pk(arguments);
    assertThat(call.status()).as(call.err() + call.out()).isZero();
    return call.out();
  }

  private static String other(String resource) {
    return done("resource", "locate", resource).contains("node1") ? "node2" : "node1";
  }

  private static void assertAllOn(String node) {
    assertThat(done("resource", "locate", "books"))
        .isEqualTo(
            "resource disk is running on: %s\nresource database is running on: %s\n"
                .formatted(node, node));
  }

  @Test
  void aGroupMovesByItsNameAndByThatOfAMember() {
    String there = other("disk");
    assertThat(done("resource", "move", "books", there)).contains("books is on " + there + "\n");
    assertAllOn(there);

    String back = other("disk");
    assertThat(done("resource", "move", "database"))
        .startsWith("moving database to " + back + ", with its group books\n");
    assertAllOn(back);
    assertThat(done("constraint", "list")).doesNotContain("cli-");
  }

  @Test
  void whatIsToldToAGroupIsToldToItsMembers() {
    assertThat(done("resource", "disable", "books", "--wait"))
        .contains("disk is stopped", "database is stopped");
    done("resource", "enable", "books", "--wait");
    assertThat(done("resource", "explain", "books"))
        .startsWith("books is a group: disk, database. ")
        .contains("\ndatabase is on ");
  }

  @Test
  void everyOtherVerbKnowsTheGroup() {
    assertThat(done("resource", "restart", "books"))
        .contains("disk: started on ", "database: started on ", "books was restarted");
    assertThat(done("resource", "cleanup", "books"))
        .startsWith("disk:\n")
        .contains("\ndatabase:\n", "there was no failure to forget");
    assertThat(done("resource", "ban", "books")).contains("cli-ban-books-on-node");
    assertThat(done("resource", "clear", "database")).startsWith("removed cli-ban-books-on-node");
    done("resource", "meta", "books", "priority=5");
    assertThat(done("config", "show")).containsPattern("(?s)books.*priority");
    done("resource", "meta", "books", "priority=");
    done("constraint", "location", "add", "l1", "books", "node1", "10");
    assertThat(done("constraint", "list", "books")).contains("'books' prefers node 'node1'");
    done("constraint", "location", "remove", "l1");
    assertThat(pk("resource", "debug", "monitor", "books").err())
        .isEqualTo(
            "pk: books is a group, which has no monitor of its own: name one of its members: disk,"
                + " database\n");
  }

  @Test
  void theSettingOfAGroupIsStoredOnceAndShownWithEachMember() {
    assertThat(done("resource", "meta", "books", "migration-threshold=4"))
        .contains("Resource: database (these settings override its code)\n  migration-threshold=4");
    assertThat(done("config", "show")).containsOnlyOnce("migration-threshold");
    assertThat(done("resource", "config", "database"))
        .contains("migration-threshold=4 (from an administrator)");

    done("resource", "meta", "books", "migration-threshold=");
    assertThat(done("config", "show")).doesNotContain("migration-threshold");
  }

  @Test
  void aLocationOfAGroupReplacesTheOneThatItsFirstMemberHolds() throws IOException {
    done("constraint", "location", "disk", "prefers", "node1=1");
    done("constraint", "location", "books", "prefers", "node1=2");
    Path saved = Files.writeString(folder.resolve("location.json"), done("config", "show"));
    done("constraint", "remove", "location-disk-node1");

    assertThat(done("config", "restore", saved.toString())).doesNotContain("left out");
    assertThat(done("constraint", "list", "database")).contains("'books' prefers node 'node1'");
    done("constraint", "remove", "location-disk-node1");
    assertThat(done("constraint", "list")).doesNotContain("prefers");
  }

  @Test
  void anExplanationNamesTheBanOfTheGroup() {
    String there = other("disk");
    done("resource", "ban", "books", there);

    assertThat(done("resource", "explain", "disk")).contains("(cli-ban-books-on-" + there + ")");
    done("resource", "clear", "books");
  }

  @Test
  void aGroupIsNotForgottenWhileNodesHaveItsCode() {
    assertThat(pk("resource", "forget", "books").err())
        .startsWith("pk: disk is not forgotten, because node1, node2 have code for it");
  }

  @Test
  void aBareCommandShowsWhatThereIs() {
    assertThat(done("resource"))
        .contains("  * cache    Started node1, Started node2 (clone)\n")
        .contains("  * Resource Group: books:\n    * disk      Started node")
        .isEqualTo(done("resource", "status"));
    assertThat(done("--cluster", "shop", "constraint")).startsWith("Location Constraints:\n");
    assertThat(done("property")).startsWith("Cluster Properties:\n  all have their defaults");
  }

  @Test
  void standbyWaitsUntilNothingRunsOnTheNode() {
    String there = other("disk");
    String here = there.equals("node1") ? "node2" : "node1";
    assertThat(done("node", "standby", here, "--wait"))
        .contains("no resource is active on " + here + "\nnow on " + there + ": ");
    assertThat(done("resource", "locate", "books")).doesNotContain(here);
    await().atMost(TIMEOUT).untilAsserted(() -> assertAllOn(there));
    done("node", "unstandby", here);
    await().atMost(TIMEOUT).until(() -> done("resource", "locate", "cache").contains(here));
  }

  @Test
  void locateShowsEachPublishedValueOnOneLine() throws InterruptedException {
    assertThat(nodes.get(0).awaitActive("cache", TIMEOUT)).isTrue();
    Activation cache = nodes.get(0).activation("cache").orElseThrow();

    cache.publish("address", "host\n:8080");

    await()
        .atMost(TIMEOUT)
        .until(() ->
            done("resource", "locate", "cache").endsWith("\n  node1: address=host\\u000A:8080\n"));
    cache.publish("address", "");
  }

  @Test
  void anAdministratorOrdersAndColocates() {
    done("constraint", "order", "add", "cache", "then", "books", "kind=Optional", "id=o1");
    done("constraint", "colocation", "add", "books", "with", "cache", "10");
    assertThat(done("constraint", "list", "--full"))
        .contains(
            "start resource 'books' then start resource 'billing' (from code of application",
            "start resource 'cache' then start resource 'books' kind=optional (id: o1, from an",
            "'books' with resource 'cache' with score 10 (id: colocation-books-cache-10, from an");
    assertThat(done("constraint", "list", "cache", "--json"))
        .contains("\"orderKind\" : \"optional\"", "\"source\" : \"administrator\"");
    assertThat(pk("constraint", "order", "add", "billing", "then", "disk").err())
        .startsWith("pk: nothing changed: resources start after each other (");
    assertThat(pk("constraint", "colocation", "add", "disk", "with", "database").err())
        .startsWith("pk: disk and database are both in the group books, ");
    done("constraint", "remove", "o1", "colocation-books-cache-10");
    assertThat(done("constraint", "list")).doesNotContain("o1", "cache");
  }

  @Test
  void everythingDeclaredIsShownWithWhereItComesFrom() {
    done("resource", "update", "disk", "op", "start", "timeout=1m");
    assertThat(done("resource", "config"))
        .contains(
            "Group: books\n  Resource: disk (code of application ",
            "    start: timeout=1min (from an administrator) on-fail=restart\n",
            "Clone: cache (code of application ");
    assertThat(done("resource", "config", "disk", "--json"))
        .contains("\"fromAdministrator\" : [ \"timeout\" ]");
    done("resource", "update", "disk", "op", "start", "timeout=");
  }

  @Test
  void disableCanBeRefusedIfOthersWouldStop() {
    assertThat(pk("resource", "disable", "books", "--safe").err())
        .startsWith("pk: nothing changed: billing would stop or move, too; ");
    done("resource", "disable", "billing", "--safe", "--wait");
    done("resource", "enable", "billing", "--wait");
  }

  @Test
  void aSavedConfigurationIsRestoredWhateverHasChanged() throws IOException {
    done("constraint", "order", "add", "cache", "then", "books", "kind=Optional", "id=o2");
    Path saved = Files.writeString(folder.resolve("saved.json"), done("config", "show"));
    done("constraint", "order", "remove", "o2");
    done("property", "set", "move-limit=7");
    assertThat(pk("config", "apply", saved.toString()).status()).isEqualTo(1);
    assertThat(done("config", "restore", saved.toString()))
        .contains("- property move-limit: 7", "constraint.o2: after cache", "restored from ");
    done("constraint", "order", "remove", "o2");
  }

  /** What is interrupted takes back what it has begun, and reports it. */
  @Test
  void anInterruptedMoveIsUndone() throws Exception {
    held = new CountDownLatch(1);
    Process move =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-cp",
                System.getProperty("java.class.path"),
                "io.pacekeeper.cli.Pk",
                "--zookeeper",
                zooKeeper.connectString(),
                "resource",
                "move",
                "disk")
            .redirectErrorStream(true)
            .start();
    // An interrupt does not end a read from a pipe; the end of the process does.
    CompletableFuture.delayedExecutor(2, TimeUnit.MINUTES)
        .execute(move.toHandle()::destroyForcibly);
    try (BufferedReader output = move.inputReader()) {
      assertThat(output.readLine()).startsWith("moving disk to ");
      // Unlike that of the process, this keeps its output open.
      move.toHandle().destroy();
      assertThat(output.lines().toList())
          .last()
          .asString()
          .startsWith("pk: interrupted: the move of disk to ");
    } finally {
      held.countDown();
      move.destroyForcibly();
    }
    assertThat(done("constraint", "list")).doesNotContain("cli-prefer");
  }

  @Test
  void aCloneHasItsNameInPcsAndDoesNotMove() {
    assertThat(done("resource", "locate", "cache-clone")).contains("node1", "node2");
    assertThat(pk("resource", "move", "cache", "node1").err())
        .isEqualTo(
            "pk: cache is a clone, and its instances do not move; to keep them away from a node,"
                + " run pk resource ban cache NODE\n");
  }
}
