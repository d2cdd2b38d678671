package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.Job;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Maintenance that queues behind a transaction of the application stops nothing that runs. */
class MaintenanceTest extends OnPostgres {
  private static final String QUEUED =
      "select 1 from pg_locks l join pg_database d on d.oid = l.database where not granted and datname = current_database() and mode in ('ShareLock', 'AccessExclusiveLock')";

  private final List<Activation> feeds = new CopyOnWriteArrayList<>();
  private final List<Activation> ledgers = new CopyOnWriteArrayList<>();

  private HaNode node;
  private Connection work;

  @BeforeEach
  void beginATransaction() throws SQLException {
    feeds.clear();
    ledgers.clear();
    node =
        closing(
            node(url, "a")
                .lease(Duration.ofSeconds(6))
                .restartDelay(Duration.ofSeconds(1))
                .resource(service("feed", feeds))
                .resource(service("ledger", ledgers))
                .join());
    nth(0, feeds);
    work = closing(transaction(url));
    nth(0, ledgers).checkpoints().in(work).get("offset");
  }

  private Future<List<String>> queue(String command) {
    FutureTask<List<String>> maintenance = new FutureTask<>(() -> sql(command));
    new Thread(maintenance).start();
    soon().until(() -> !sql(QUEUED).isEmpty());
    return maintenance;
  }

  @Test
  void aTransactionKeepsOnlyTheLocksOfItsOwnTable() throws SQLException {
    try (Statement statement = work.createStatement();
        ResultSet locked =
            statement.executeQuery(
                "select string_agg(distinct relname, ' ') from pg_locks l join pg_class c on c.oid = l.relation where pid = pg_backend_pid() and relnamespace = 'pacekeeper'::regnamespace")) {
      locked.next();
      assertThat(locked.getString(1)).isEqualTo("saved saved_pkey");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"reindex schema pacekeeper", "vacuum full"})
  void servicesGoOnAndSaveAndNodesAndToolsConnect(String command) throws Exception {
    Future<List<String>> maintenance = queue(command);

    closing(node(url, "b").join());
    PostgresCluster tool = closing(PostgresCluster.connect(url, "shop"));
    assertThat(tool.status().nodes()).hasSize(2);

    feeds.get(0).checkpoints().save("offset", "1");
    awaitCommits(12);
    ledgers.get(0).checkpoints().in(work).save("offset", "2");
    assertThat(maintenance).isNotDone();
    work.commit();

    assertThat(maintenance).succeedsWithin(WAIT);
    assertThat(feeds).singleElement().matches(Activation::isValid);
    assertThat(tool.admin().checkpoints("feed").get(0).values()).containsEntry("offset", "1");
    assertThat(tool.admin().checkpoints("ledger").get(0).values()).containsEntry("offset", "2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"reindex schema pacekeeper", "vacuum full"})
  void aStartThatNeedsCheckpointsSaysWhyItFailsAndFollowsTheMaintenance(String command)
      throws Exception {
    Future<List<String>> maintenance = queue(command);
    List<Activation> late = new CopyOnWriteArrayList<>();
    node.add(service("late", late));
    soon()
        .pollInterval(Duration.ofMillis(150))
        .until(() -> {
          feeds.get(0).checkpoints().save("offset", "it goes on saving");
          return node.status().failures().toString().contains("maintenance such as REINDEX");
        });
    assertThat(feeds).singleElement().matches(Activation::isValid);

    work.commit();

    assertThat(maintenance).succeedsWithin(WAIT);
    nth(0, late);
  }

  @Test
  @Tag("thorough")
  void aRunThatMaintenanceKeepsOutFailsWithThatCauseAndHoldsUpNoOtherTable() throws Exception {
    Job billing =
        Job.fixedDelay(
                "billing",
                Duration.ofSeconds(1),
                run -> {
                  try (Connection own = transaction(url)) {
                    run.complete(own);
                    own.commit();
                  }
                })
            .exactlyOnce(true)
            .retryDelay(Duration.ZERO);
    node.add(billing.build());
    soon().until(() -> node.isActive("billing"));
    var _ = queue("vacuum full pacekeeper.saved");
    soon()
        .until(() ->
            !sql("select 1 from pg_locks where not granted and mode = 'RowExclusiveLock' and relation = 'pacekeeper.saved'::regclass")
                .isEmpty());

    try (Connection other = DriverManager.getConnection(url)) {
      other.createStatement().execute("set lock_timeout = '2s'");
      other.createStatement().execute("vacuum full pacekeeper.session");
    }

    await()
        .atMost(WAIT.multipliedBy(2))
        .until(() -> node.status().warnings().toString().contains("billing keeps failing"));
    assertThat(feeds).singleElement().matches(Activation::isValid);
  }

  @Test
  void aNewActivationOnTheSameNodeStillTakesOverTheRow() throws SQLException {
    work.rollback();
    ledgers.get(0).checkpoints().save("offset", "1");

    node.admin().disable("ledger").apply();
    soon().until(() -> !node.isActive("ledger"));
    node.admin().enable("ledger").apply();

    String token = Long.toString(nth(1, ledgers).fencingToken());
    assertThat(sql("select token from pacekeeper.saved where name = 'ledger'"))
        .containsExactly(token);
  }

  @Test
  @Tag("thorough")
  void anAbandonedTransactionIsStillEndedByTheNextOneOfItsActivation() throws SQLException {
    Future<List<String>> maintenance = queue("reindex schema pacekeeper");
    Connection next = closing(transaction(url));

    assertThatThrownBy(() -> ledgers.get(0).checkpoints().in(next).get("offset"))
        .hasMessageContaining("maintenance such as REINDEX");

    assertThat(maintenance).succeedsWithin(WAIT);
  }

  @Test
  void aTransactionThatHangsIsStillEndedWhenItsServiceStops() {
    Future<List<String>> maintenance = queue("reindex schema pacekeeper");

    node.admin().disable("ledger").apply();

    assertThat(maintenance).succeedsWithin(WAIT);
  }
}
