package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.postgresql.store.StoreSession;
import io.pacekeeper.programs.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A database that was built from {@code pg_dump --schema-only} works like any other. */
class SchemaDumpTest extends OnPostgres {
  private static final String LOSSLESS = "select lossless from pacekeeper.failovers('shop')";

  /** A login that may use the schema, but not migrate it. */
  private String guest = "";

  private String database() {
    return "--dbname=postgresql://postgres@" + server.address() + "/" + name;
  }

  private void buildFromSchemaDump(boolean amended) throws Exception {
    String login = server.newLogin();
    guest = server.url(name, login);
    sql(migration(1) + migration(2) + (amended ? amendment() : ""));
    sql("grant usage on schema pacekeeper to " + login);
    server.run("pg_dump", database(), "--schema-only", "--format=custom", "--file=baseline");
    dropSchema();
    server.run("pg_restore", database(), "baseline");
    assertThat(sql("table pacekeeper.stamp")).isEmpty();
  }

  private void dumpData() throws Exception {
    server.run("pg_dump", database(), "--format=custom", "--file=data.dump");
  }

  private void restoreData() throws Exception {
    String tables =
        "select string_agg('pacekeeper.' || tablename, ', ') from pg_tables where schemaname = 'pacekeeper'";
    sql("truncate " + sql(tables).get(0));
    server.run("pg_restore", database(), "--data-only", "--single-transaction", "data.dump");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLaterRestoreOfTheDataIsNoticed(boolean amended) throws Exception {
    buildFromSchemaDump(amended);
    StoreSession session = session(amended ? guest : url);
    assertThat(session.attach().loss()).isNull();
    dumpData();

    restoreData();

    assertThat(session.attach().loss()).contains("restored");
  }

  @Test
  void losslessFailoverCanBeUpdatedOnceAClusterExists() throws Exception {
    buildFromSchemaDump(true);
    attached(guest);

    sql("update pacekeeper.settings set lossless_failover = true");

    assertThat(sql(LOSSLESS)).containsExactly("t");
  }

  @Test
  void theManualsStatementWorksBeforeAndAfterTheFirstNode() throws Exception {
    String statement =
        Files.readString(Path.of("../docs/postgresql.md"))
            .replaceFirst("(?s).*## Failover of the database.*?```sql\n(.*?)```.*", "$1");
    buildFromSchemaDump(true);

    sql(statement);
    attached(guest);
    assertThat(sql(LOSSLESS)).containsExactly("t");

    sql("update pacekeeper.settings set lossless_failover = false");
    sql(statement);
    assertThat(sql(LOSSLESS)).containsExactly("t");
  }

  @Test
  void aRunningClusterGetsItsStampWithoutAStop() throws Exception {
    buildFromSchemaDump(false);
    List<Activation> activations = new CopyOnWriteArrayList<>();
    closing(node(guest, "a").resource(service("ledger", activations)).join());
    nth(0, activations);

    assertThat(session(url).attach().loss()).isNull();

    assertThat(sql("table pacekeeper.stamp")).hasSize(1);
    awaitCommits(3);
    activations.get(0).checkpoints().save("offset", "1");
    assertThat(activations).singleElement().matches(Activation::isValid);
  }

  @Test
  void aDumpFromBeforeTheStampCountsAsARestoreEvenIfTheMigrationRunsAgain() throws Exception {
    buildFromSchemaDump(false);
    StoreSession session = attached(guest);
    dumpData();
    sql(amendment());

    restoreData();
    sql(amendment());

    assertThat(session.attach().loss()).contains("restored");
  }

  @Test
  void theMigrationHidesNoRestoreThatCameBeforeIt() throws Exception {
    buildFromSchemaDump(false);
    StoreSession session = attached(guest);
    dumpData();
    server.run("pg_restore", database(), "--clean", "--single-transaction", "data.dump");

    sql(amendment());

    assertThat(session.attach().loss()).contains("restored");
  }

  @Test
  void clientsThatComeTogetherWriteOneStamp() throws Exception {
    buildFromSchemaDump(true);
    sql("insert into pacekeeper.settings default values");
    Connection first = closing(transaction(guest));
    try (Statement attach = first.createStatement()) {
      attach.execute(
          "select pacekeeper.attach(1, 'other', true, 'node', gen_random_uuid(), 1, 30000)");
    }
    FutureTask<StoreSession> second = new FutureTask<>(() -> attached(guest));
    new Thread(second).start();
    String waiting = "select 1 from pg_locks where not granted";
    soon().until(() -> second.isDone() || !PostgresServer.query(url, waiting).isEmpty());

    first.commit();

    assertThat(second.get().attach().loss()).isNull();
    assertThat(sql("table pacekeeper.stamp")).hasSize(1);
  }
}
