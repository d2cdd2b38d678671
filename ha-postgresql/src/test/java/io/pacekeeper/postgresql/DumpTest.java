package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.postgresql.store.StoreSession;
import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each way to restore a dump counts as a restore. */
class DumpTest extends OnPostgres {
  private String database() {
    return "--dbname=postgresql://postgres@" + server.address() + "/" + name;
  }

  private void dump() throws IOException, InterruptedException {
    server.run("pg_dump", database(), "--format=custom", "--file=" + name);
  }

  private void emptyDatabase() throws SQLException {
    server.query("drop database " + name + " with (force)");
    server.query("create database %1$s owner %1$s".formatted(name));
  }

  @Test
  void aRestoreOfTheDataAloneIsNoticedEvenOnAnOpenConnection() throws Exception {
    StoreSession session = attached(url);
    dump();

    String tables =
        sql("select string_agg('pacekeeper.' || tablename, ', ') from pg_tables where schemaname = 'pacekeeper'")
            .get(0);
    sql("truncate " + tables);
    server.run("pg_restore", database(), "--data-only", name);

    assertThatThrownBy(() -> create(session)).isInstanceOf(SQLException.class);
    assertThat(session.attach().loss()).contains("restored");
  }

  @Test
  void aRestoreIntoASchemaThatAWaitingNodeHasCreatedIsNoticed() throws Exception {
    create(attached(url));
    dump();
    emptyDatabase();
    StoreSession waiting = attached(url);

    assertThatThrownBy(() -> server.run("pg_restore", database(), name))
        .hasMessageContaining("already exists");

    assertThat(waiting.attach().loss()).contains("restored");
    assertThat(read(waiting, KEY)).isNotNull();
  }

  @Test
  void aDumpOfVersionOneCanReplaceVersionTwoAndIsMigratedAgain() throws Exception {
    create(attached(url));
    sql(migration(1));
    dump();
    attached(url);
    assertThat(schemaVersion()).isEqualTo(2);

    server.run("pg_restore", database(), "--clean", "--single-transaction", name);

    assertThat(schemaVersion()).isEqualTo(1);
    StoreSession session = session(url);
    assertThat(session.attach().loss()).contains("restored");
    assertThat(read(session, KEY)).isNotNull();
    assertThat(schemaVersion()).isEqualTo(2);
  }

  @Test
  void maintenanceIsNoRestore() throws SQLException {
    StoreSession session = attached(url);

    sql("vacuum (freeze)");
    sql("vacuum (full, analyze)");
    sql("reindex schema pacekeeper");

    assertThat(create(session).conflict()).isNull();
    assertThat(session.attach().loss()).isNull();
  }

  @Test
  void aClientDoesNotCreateItsClusterAgain() throws SQLException {
    StoreSession session = attached(url);

    sql("truncate pacekeeper.head");
    assertThatThrownBy(session::attach).hasMessageContaining("cluster shop is gone");
    emptyDatabase();
    assertThatThrownBy(session::attach).hasMessageContaining("cluster shop is gone");

    assertThat(sql("select 1 from pg_namespace where nspname = 'pacekeeper'")).isEmpty();
  }

  @Test
  void aNewJvmCreatesNoClusterWhileANodeOfTheFormerOneIsConnected() throws SQLException {
    HaNode former = closing(node(url, "a").lease(Duration.ofSeconds(4)).join());
    dropSchema();
    soon().until(() -> former.connectionProblem().orElse("").contains("is gone"));

    HaNode next = closing(node(url, "b").start());

    soon().until(() -> next.connectionProblem().orElse("").contains("is gone"));
    assertThat(sql("select 1 from pg_namespace where nspname = 'pacekeeper'")).isEmpty();
    former.close();
    next.join();
  }

  @Test
  void aBaseBackupCountsAsARestoreIfItIsStartedAsTheManualSays() throws Exception {
    create(attached(url));
    PostgresServer copy = closing(server.newReplica());
    copy.stop();
    String steps =
        Files.readString(Path.of("../docs/backups.md"))
            .replaceFirst("(?s).*## Restore PostgreSQL.*?```sh\n(.*?)```.*", "$1");

    // A replica is a base backup with two files more.
    copy.shell("export PGDATA=data; rm data/standby.signal data/postgresql.auto.conf; " + steps);
    copy.start();

    assertThat(
            soon()
                .ignoreExceptions()
                .until(() -> session(through(copy.address())).attach(), found -> true)
                .loss())
        .contains("has become the primary");
  }

  @Test
  @Tag("thorough")
  void aRestoreUnderARunningNodeRepeatsNoDueTime() throws Exception {
    List<Instant> runs = new CopyOnWriteArrayList<>();
    Job job =
        Job.fixedRate("mail", Duration.ofSeconds(1), run -> runs.add(run.dueTime())).catchUp(100);
    HaNode node = closing(node(url, "a").lease(Duration.ofSeconds(6)).resource(job.build()).join());
    node.admin().setProperty("max-lease", "6s").apply();
    soon().until(() -> !runs.isEmpty());
    dump();
    int dumped = runs.size();
    soon().until(() -> runs.size() > dumped + 2);

    emptyDatabase();
    soon().until(() -> node.connectionProblem().orElse("").contains("is gone"));
    int before = runs.size();
    server.run("pg_restore", database(), "--single-transaction", name);

    soon().until(() -> runs.size() > before + 2);
    assertThat(runs).doesNotHaveDuplicates();
    assertThat(node.status().warnings()).anyMatch(text -> text.contains("withholds"));
  }
}
