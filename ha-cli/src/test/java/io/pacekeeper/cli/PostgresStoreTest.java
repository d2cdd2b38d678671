package io.pacekeeper.cli;

import static io.pacekeeper.cli.advice.Advice.advised;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.web.ClusterPage;
import io.pacekeeper.web.PageServer;
import io.pacekeeper.zookeeper.ConnectionSettings;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.access.AccessLists;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.io.InputStream;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code pk} and the page on a cluster in PostgreSQL, whose schema belongs to another login than
 * that of its node.
 */
@Tag("slow")
@Timeout(120)
class PostgresStoreTest {
  private static PostgresServer server;

  private final List<Activation> activations = new CopyOnWriteArrayList<>();
  private final List<HaNode> nodes = new ArrayList<>();
  private String owner;
  private String login;

  @BeforeAll
  static void startServer() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    server = new PostgresServer();
  }

  @AfterAll
  static void stopServer() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void startNode() throws Exception {
    owner = server.newDatabase();
    login = server.newLogin();
    try (InputStream migration = PostgresNode.class.getResourceAsStream("V1__pacekeeper.sql")) {
      sql(
          new String(migration.readAllBytes(), UTF_8)
              + "grant usage on schema pacekeeper to "
              + login);
    }
    join(PostgresNode.builder(url(login)));
  }

  @AfterEach
  void closeNodes() {
    nodes.forEach(HaNode::close);
  }

  private Activation join(NodeBuilder<?> builder) {
    int next = activations.size();
    nodes.add(
        builder
            .cluster("shop")
            .node("node1")
            .companion(Companion.OFF)
            .warmup(false)
            .startupDelay(Duration.ZERO)
            .drainTimeout(Duration.ofSeconds(1))
            .resource(
                Resource.whileRunning(
                        "ledger",
                        one -> {
                          activations.add(one);
                          new CountDownLatch(1).await();
                        })
                    .checkpoints()
                    .build())
            .join());
    await().atMost(ShopCluster.TIMEOUT).until(() -> activations.size() > next);
    return activations.get(next);
  }

  private String url(String user) {
    return server.url(owner, user);
  }

  private List<String> sql(String statement) throws SQLException {
    return PostgresServer.query(url(owner), statement);
  }

  private static PkCall pk(String store, String command) {
    PkCall call = PkCall.pk(Map.of("PACEKEEPER_STORE", store), command.split(" ", -1));
    assertThat(call.toString()).doesNotContain(PostgresServer.PASSWORD);
    return call;
  }

  private static String done(String store, String command) {
    PkCall call = pk(store, command);
    assertThat(call.status()).as(call.toString()).isZero();
    return call.out();
  }

  @Test
  void aDryRunOfARestoreNamesAMissingRightAndCreatesNothing(@TempDir Path folder)
      throws SQLException {
    String target = server.newDatabase();
    String restore =
        "cluster restore " + folder.resolve("backup") + " --dry-run --from " + url(login);
    done(url(login), "cluster backup " + folder.resolve("backup"));

    assertThat(pk(server.url(target, login), restore).err()).contains("GRANT CREATE ON DATABASE");
    assertThat(done(server.url(target, target), restore)).contains("Nothing has changed");

    assertThat(
            PostgresServer.query(
                server.url(target, target),
                "select from pg_namespace where nspname = 'pacekeeper'"))
        .isEmpty();
    assertThat(done(url(login), "status")).contains("Started node1").doesNotContain("quorum");
  }

  @Test
  void eachRoleMayDoWhatItMayInZooKeeper() throws SQLException {
    String anna = server.newLogin();
    assertThat(pk(url(anna), "status").err()).contains("pk access grant");

    done(url(login), "access grant observer " + anna);
    assertThat(pk(url(anna), "status").out()).contains("Stack: PostgreSQL");
    assertThat(pk(url(anna), "node standby node1").err()).contains("needs the role operator");
    assertThatThrownBy(() -> PostgresServer.query(url(anna), "table pacekeeper.session"))
        .hasMessageContaining("permission denied");

    String refusal = pk(url(anna), "node standby node1").err();
    done(url(login), String.join(" ", advised("pk access grant", refusal)));
    done(url(anna), "node standby node1");
    done(url(anna), "node unstandby node1");
    assertThat(pk(url(anna), "property set max-lease=2m").err()).contains("needs the role admin");
    assertThat(pk(url(anna), "access grant admin " + anna).err()).contains("needs the role admin");

    done(url(login), "access grant admin " + anna);
    done(url(anna), "property set max-lease=2m");
    assertThat(done(url(anna), "host auth node1")).isEqualTo("node1: Authorized\n");
    assertThat(done(url(anna), "access list").lines())
        .containsExactlyInAnyOrder(
            "node      " + owner + " (owns the schema)", "node      " + login, "admin     " + anna);

    done(url(login), "access revoke " + anna);
    assertThat(pk(url(anna), "status").err()).contains("has no role");
    for (DocumentKey.Kind kind : DocumentKey.Kind.values()) {
      assertThat(sql("select upper(pacekeeper.writers(lower('" + kind + "')))"))
          .containsExactly(AccessLists.writers(kind).name());
    }
  }

  @Test
  void noChangeOfRolesLocksAnybodyOutOrIsWithoutEffect() throws SQLException {
    assertThat(pk(url(owner), "access revoke " + login).err())
        .contains("would be locked out: node1");
    assertThat(pk(url(login), "access revoke --force " + login).err())
        .contains("would lock you out");
    assertThat(pk(url(login), "access grant observer postgres").err())
        .contains("always the role node");
    assertThat(pk(url(login), "access grant observer nobody'--").err()).contains("CREATE ROLE");

    server.query("create role \"the'Nodes\" role " + login);
    done(url(owner), "access grant node the'Nodes");
    done(url(owner), "access revoke " + login);
    activations.get(0).checkpoints().save("by", "its group");
  }

  @Test
  void noObserverIsAddedBesideThePasswordOfAnAgent() throws SQLException {
    String anna = server.newLogin();
    done(url(login), "resource create db ocf:shop:Db password=hunter2 --force");
    assertThat(pk(url(login), "verify").out()).contains("(password of db): only admins");

    assertThat(pk(url(login), "access grant observer " + anna).err()).contains("NAME@file=PATH");

    done(url(login), "access grant observer --force " + anna);
    for (String user : List.of(login, anna)) {
      assertThat(pk(url(user), "verify").out()).contains("(password of db): others than admins");
    }
  }

  @Test
  void theSettingForAnOpenClusterIsRefused() {
    NodeConnection database =
        new NodeConnection(
            new StoreSettings(url(login), null, null, null, null, Map.of()), null, null);
    ZooKeeperNode.Builder customized = ZooKeeperNode.builder("localhost:1").noCredentials(true);

    assertThatThrownBy(() -> ConnectionSettings.of(customized, database))
        .hasMessageContaining("no-credentials is only for ZooKeeper");
    assertThat(pk(url(login), "cluster setup shop node1 --no-credentials").err())
        .contains("no-credentials is only for ZooKeeper");
  }

  @Test
  void aGrantOrRevokeNamesTheRoleThatRemainsThroughAGroup() throws SQLException {
    String leaver = server.newLogin();
    server.query(
        "create role \"Team\" role %s; create role on_call role \"Team\"".formatted(leaver));
    done(url(login), "access grant operator on_call");
    String remains =
        ", but is still an operator through on_call: to end that, run REVOKE \"Team\" FROM %s%s\n"
            .formatted(leaver, server.version() < 16 ? "" : " GRANTED BY postgres");

    assertThat(done(url(login), "access grant observer " + leaver))
        .isEqualTo(leaver + " has the role observer" + remains);
    assertThat(done(url(login), "access grant admin " + leaver))
        .isEqualTo(leaver + " is now an admin\n");
    assertThat(done(url(login), "access revoke " + leaver))
        .isEqualTo(leaver + " has no role of its own" + remains);

    server.query(remains.substring(remains.indexOf("REVOKE")));
    assertThat(pk(url(leaver), "status").err()).contains("pk access grant");
    assertThat(done(url(login), "access revoke " + leaver)).contains("had no role");
  }

  @Test
  void verifyNamesUnsafeSettings() throws SQLException {
    assertThat(pk(url(login), "verify").out())
        .contains("with fsync off")
        .doesNotContain(
            "declared lossless", "may change the tables", "ZooKeeper", "pg_signal_backend");

    sql(
        "update pacekeeper.settings set lossless_failover = true; grant update on pacekeeper.document to public");
    nodes.add(
        PostgresNode.builder(url(owner))
            .cluster("shop")
            .node("node2")
            .companion(Companion.OFF)
            .warmup(false)
            .join());

    assertThat(pk(url(login), "verify").out())
        .contains(
            "commits wait for no replica",
            "PUBLIC may change the tables",
            "GRANT pg_signal_backend");
  }

  @Test
  void verifyNamesTheMissingMigrationAndTheTightestLimitOfConnections() throws SQLException {
    server.query("alter role %s connection limit 4".formatted(login));
    assertThat(pk(url(owner), "verify").out().replaceAll("\\s+", " "))
        .contains("apply V2__pacekeeper.sql", "raise the CONNECTION LIMIT of the login " + login);

    server.query("alter role %s connection limit -1".formatted(login));
    server.query("alter database %s connection limit 5".formatted(owner));
    assertThat(pk(url(owner), "verify").out().replaceAll("\\s+", " "))
        .contains("raise the CONNECTION LIMIT of the database " + owner);
  }

  @Test
  void verifyRemindsOfConnectionsThatSufficeForANodeAndForPk() throws SQLException {
    Matcher advice =
        Pattern.compile("(\\d+) connections stay free for each node .*? and (\\d+) for pk")
            .matcher(pk(url(owner), "verify").out().replaceAll("\\s+", " "));
    assertThat(advice.find()).isTrue();
    String anna = server.newLogin();
    done(url(owner), "access grant admin " + anna);
    closeNodes();

    server.query("alter role %s connection limit %s".formatted(login, advice.group(1)));
    server.query("alter role %s connection limit %s".formatted(anna, advice.group(2)));

    join(PostgresNode.builder(url(login)));
    done(url(anna), "resource restart ledger");
    assertThat(pk(url(anna), "verify").out()).contains("asks this login for a password");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rds_superuser", "neon_superuser"})
  void verifyOnlyRemindsOfWhatAProviderHasSet(String role) throws SQLException {
    server.query("create role " + role + " in role pg_write_all_data");
    try {
      String out = pk(url(login), "verify").out().replaceAll("\\s+", " ");

      assertThat(out).contains("the members of " + role).doesNotContain("REVOKE");
      assertThat(out.contains("with fsync off")).isEqualTo(role.startsWith("rds"));
    } finally {
      server.query("drop role " + role);
    }
  }

  @Test
  void aClusterMovesToZooKeeperAndBackWithItsCheckpoints(@TempDir Path folder) throws Exception {
    try (Connection work = DriverManager.getConnection(url(login));
        EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("data"))) {
      zooKeeper.start();
      work.setAutoCommit(false);
      activations.get(0).checkpoints().in(work).save("offset", "1");
      work.commit();

      move(url(login), zooKeeper.connectString(), folder.resolve("there"), " --unprotected");
      Checkpoints there = join(ZooKeeperNode.builder(zooKeeper.connectString())).checkpoints();
      assertThat(there.get("offset")).contains("1");
      assertThatThrownBy(() -> there.in(work)).hasMessageContaining("ha-postgresql");
      there.save("offset", "2");

      move(zooKeeper.connectString(), url(login), folder.resolve("back"), "");
      assertThat(join(PostgresNode.builder(url(login))).checkpoints().get("offset")).contains("2");

      String empty = server.newDatabase();
      Path credentials =
          Files.writeString(folder.resolve("login"), login + ":" + PostgresServer.PASSWORD);
      move(
          url(login),
          server.url(empty, empty),
          folder.resolve("on"),
          "-wrong --from-credentials-file " + credentials);
      assertThat(join(PostgresNode.builder(server.url(empty, empty))).checkpoints().get("offset"))
          .contains("2");
      assertThat(activations)
          .extracting(Activation::fencingToken)
          .isSorted()
          .doesNotHaveDuplicates();
    }
  }

  private void move(String from, String to, Path file, String rest) {
    done(from, "cluster retire");
    done(from, "cluster backup " + file);
    done(to, "cluster restore " + file + " --from " + from + rest);
    closeNodes();
  }

  @Test
  void thePageAdmitsOnlyALoginWithARoleWhosePasswordTheServerHasChecked() throws Exception {
    String anna = server.newLogin();
    HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    try (PageServer page = PageServer.start(ClusterPage.builder(url(login)).build(), 0)) {
      String origin = "http://localhost:" + page.port();
      HttpRequest look =
          HttpRequest.newBuilder(URI.create(origin + "/explain?resource=ledger")).build();
      assertThat(status(browser, look)).isEqualTo(401);
      assertThat(status(browser, logIn(origin, "postgres", "trusted"))).isEqualTo(403);
      assertThat(status(browser, logIn(origin, login, "wrong"))).isEqualTo(403);
      assertThat(status(browser, logIn(origin, anna, PostgresServer.PASSWORD))).isEqualTo(403);

      done(url(login), "access grant observer " + anna);
      status(browser, logIn(origin, anna, PostgresServer.PASSWORD));
      assertThat(status(browser, look)).isEqualTo(200);

      done(url(login), "access revoke " + anna);
      assertThat(status(browser, look)).isEqualTo(401);
    }
  }

  private static HttpRequest logIn(String origin, String user, String password) {
    return HttpRequest.newBuilder(URI.create(origin + "/login"))
        .header("Origin", origin)
        .header("Content-Type", "application/json")
        .POST(
            HttpRequest.BodyPublishers.ofString(
                "{\"user\":\"%s\",\"password\":\"%s\"}".formatted(user, password)))
        .build();
  }

  private static int status(HttpClient browser, HttpRequest request) throws Exception {
    return browser.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
  }
}
