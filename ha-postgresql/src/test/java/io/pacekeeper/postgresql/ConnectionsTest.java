package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.programs.PgBouncer;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The store chooses the settings and the login of its connections, and when they end. */
class ConnectionsTest extends OnPostgres {
  private final List<Activation> activations = new CopyOnWriteArrayList<>();
  private final AtomicReference<String> login = new AtomicReference<>();

  @BeforeEach
  void reset() {
    activations.clear();
    login.set(name);
  }

  private HaNode joinWithTheCurrentLogin() {
    return closing(
        node(url.replaceFirst("\\?.*", ""), "a")
            .properties(() -> Map.of("user", login.get(), "password", PostgresServer.PASSWORD))
            .lease(Duration.ofSeconds(4))
            .resource(service("ledger", activations))
            .join());
  }

  private List<String> backendForRequests() {
    String query =
        "select pid from pg_stat_activity where application_name = 'pacekeeper' and datname = current_database() and query like '%pacekeeper.%'";
    return soon().until(() -> sql(query), pids -> pids.size() == 1);
  }

  @Test
  void aNodeFollowsANewLoginWhoseTransactionsCanThenSave() throws SQLException {
    joinWithTheCurrentLogin();
    Activation ledger = nth(0, activations);
    String clone = server.newLogin();
    server.query("grant %s to %s".formatted(name, clone));
    Connection work = closing(transaction(server.url(name, clone)));
    assertThatThrownBy(() -> ledger.checkpoints().in(work).get("offset"))
        .hasMessageContaining("GRANT pg_signal_backend TO " + name);
    work.rollback();

    login.set(clone);

    soon().until(() -> sql("select login from pacekeeper.session").equals(List.of(clone)));
    ledger.checkpoints().in(work).save("offset", "1");
    work.commit();
    assertThat(activations).singleElement().matches(Activation::isValid);
  }

  @Test
  void aLoginWithoutTheRoleReplacesNoneThatWorks() throws SQLException {
    joinWithTheCurrentLogin();
    Activation ledger = nth(0, activations);

    login.set(server.newLogin());
    awaitCommits(20);

    assertThat(sql("select login from pacekeeper.session")).containsExactly(name);
    assertThat(ledger.isValid()).isTrue();
  }

  @Test
  void aLoginThatCannotBeFetchedIsNamedAndFetchedAgain() {
    login.set(null);
    HaNode node =
        closing(
            node(url.replaceFirst("\\?.*", ""), "a")
                .properties(() -> Map.of("user", login.get(), "password", PostgresServer.PASSWORD))
                .start());
    soon().until(() -> node.connectionProblem().orElse("").contains("login cannot be fetched"));

    login.set(name);

    node.join();
    login.set(null);
    assertThat(node.admin().standby("a").apply().changed()).as("with the last login").isTrue();
  }

  @Test
  void aLookAtTheCheckpointsRollsBackNoSerializableTransaction() throws SQLException {
    sql("create table account as select 1 as balance");
    sql("alter role current_user set default_transaction_isolation = serializable");
    joinWithTheCurrentLogin();
    Connection work = closing(transaction(url));
    nth(0, activations).checkpoints().in(work).save("offset", "1");
    work.createStatement().execute("table account");
    sql("update account set balance = 2");

    closing(PostgresCluster.connect(url, "shop")).admin().checkpoints("ledger");

    work.commit();
    assertThat(sql("select 1 from pacekeeper.saved where saved_at is not null")).hasSize(1);
  }

  @Test
  void aConnectionIsKeptAfterALockTimeout() throws SQLException {
    HaNode node = closing(node(url, "a").join());
    List<String> before = backendForRequests();
    Connection blocker = closing(transaction(url));
    blocker.createStatement().execute("select from pacekeeper.head for update");
    soon().until(() -> node.connectionProblem().orElse("").contains("an earlier write"));

    blocker.rollback();

    soon().until(() -> node.connectionProblem().isEmpty());
    assertThat(backendForRequests()).isEqualTo(before);
  }

  @Test
  void aClientHasOneConnectionAndThreeOnceItLocates() {
    closing(node(url, "a").join());
    String all =
        "select pid from pg_stat_activity where application_name = 'pacekeeper' and datname = current_database()";
    soon().during(Duration.ofMillis(300)).until(() -> sql(all).size() == 2);

    PostgresCluster client = closing(PostgresCluster.connect(url, "shop"));
    soon().during(Duration.ofMillis(300)).until(() -> sql(all).size() == 2 + 1);

    client.locate("ledger");
    soon().during(Duration.ofMillis(300)).until(() -> sql(all).size() == 2 + 3);
  }

  @Test
  void theServerIsToldToEndASilentConnectionExceptBehindAPooler() throws Exception {
    String setting = "show idle_session_timeout";
    assertThat(attached(url).query(setting, row -> row.getString(1))).containsExactly("30s");

    assumeTrue(PgBouncer.installed(), "PgBouncer is not installed: apt-get install pgbouncer");
    String pooled =
        "jdbc:postgresql://%s/%s?user=postgres"
            .formatted(closing(new PgBouncer(server)).address(), name);
    assertThat(attached(pooled).query(setting, row -> row.getString(1))).containsExactly("0");
  }

  @Test
  @Tag("thorough")
  void forgottenConnectionsEndAndSoundOnesStayEvenIfTheyOnlyListen() throws SQLException {
    TcpProxy firewall = closing(new TcpProxy(server.address()));
    closing(node(through(firewall.connectString()), "a").join());
    String all =
        "select pid from pg_stat_activity where application_name = 'pacekeeper' and datname = current_database()";
    List<String> forgotten = soon().until(() -> sql(all), pids -> pids.size() == 2);
    closing(node(url, "b").join());
    List<String> sound = new ArrayList<>(soon().until(() -> sql(all), pids -> pids.size() == 4));
    sound.removeAll(forgotten);

    firewall.forget();

    await()
        .atMost(WAIT.multipliedBy(2))
        .until(() -> {
          sql(hint());
          return Collections.disjoint(sql(all), forgotten);
        });
    await().during(Duration.ofSeconds(3)).until(() -> sql(all).containsAll(sound));
  }

  private static String hint() {
    return "notify pacekeeper_" + Integer.toHexString("shop".hashCode());
  }
}
