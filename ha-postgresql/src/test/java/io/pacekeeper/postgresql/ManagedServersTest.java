package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.postgresql.store.StoreSession;
import io.pacekeeper.programs.PostgresServer;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** A local server imitates what managed services refuse, and how they show a restore. */
class ManagedServersTest extends OnPostgres {
  private void refuse(String function, String type) throws SQLException {
    PostgresServer.query(
        server.url(name, "postgres"),
        """
        alter function pg_catalog.%1$s() rename to hidden_%1$s;
        create function pg_catalog.%1$s() returns %2$s language plpgsql as $$
        begin raise sqlstate '55000' using message = 'wal_level must be logical'; end $$\
        """
            .formatted(function, type));
  }

  private void restart() throws Exception {
    server.stop();
    server.start();
  }

  private void branch(String id) throws SQLException {
    server.query("alter database %s set neon.timeline_id = '%s'".formatted(name, id));
  }

  @Test
  void onAServerThatHidesItsLogEachRestartMayBeAPromotion() throws Exception {
    refuse("pg_current_wal_insert_lsn", "pg_lsn");
    refuse("pg_control_system", "table (system_identifier bigint)");
    StoreSession session = attached(url);
    assertThat(create(session).written()).hasSize(1);
    assertThat(session.attach().loss()).isNull();

    restart();
    assertThat(session.attach().loss()).contains("has become the primary");

    sql("update pacekeeper.settings set lossless_failover = true");
    assertThat(session.attach().loss()).isNull();
  }

  @Test
  void anotherBranchIsARestoreButTheMigrationThatLearnsOfBranchesIsNone() throws Exception {
    branch("first");
    StoreSession old = attached(url);
    sql(migration(1) + "update pacekeeper.head set origin = pacekeeper.origin()");
    assertThat(old.attach().loss()).isNull();

    assertThat(session(url).attach().loss()).isNull();
    assertThat(schemaVersion()).isEqualTo(2);

    branch("second");
    assertThat(old.attach().loss()).contains("restored");
  }
}
