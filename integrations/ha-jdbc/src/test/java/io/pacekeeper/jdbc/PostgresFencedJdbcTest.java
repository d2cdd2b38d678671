package io.pacekeeper.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class PostgresFencedJdbcTest extends FencedJdbcContract {
  @RegisterExtension static final PostgresExtension POSTGRES = new PostgresExtension();

  @Override
  Database database() {
    return POSTGRES;
  }

  /** What docs/fencing-tokens.md advises for a zombie that is paused inside its transaction. */
  @Test
  void aZombieThatIsPausedInItsTransactionIsEndedByTheServersOwnLimit() throws SQLException {
    older.claim(connection);
    try (Connection paused = database().connect()) {
      Database.execute(paused, "set idle_in_transaction_session_timeout = '300ms'");
      paused.setAutoCommit(false);
      older.check(paused);
      Database.execute(paused, "insert into entry values (1, 1)");

      newer.run(connection, same -> Database.execute(same, "insert into entry values (1, 2)"));

      assertThatThrownBy(paused::commit).isInstanceOf(SQLException.class);
    }
    assertThat(Database.longs(connection, "select writer from entry")).containsExactly(2L);
  }

  /** What docs/fencing-tokens.md advises for a client that died while a statement was running. */
  @Test
  void aDeadClientIsNoticedInTheMiddleOfItsStatement() throws Exception {
    older.claim(connection);
    Connection dead = database().connect();
    Database.execute(dead, "set client_connection_check_interval = '100ms'");
    dead.setAutoCommit(false);
    older.check(dead);
    Database.execute(dead, "insert into entry values (1, 1)");
    long session = database().session(dead);
    Thread statement =
        new Thread(() -> {
          try {
            Database.execute(dead, "select pg_sleep(60)");
          } catch (SQLException expected) {
            // The connection is gone.
          }
        });
    statement.start();
    await()
        .until(() ->
            Database.longs(
                    connection,
                    "select count(*) from pg_stat_activity where wait_event = 'PgSleep' and pid"
                        + " = ?",
                    session)
                .equals(List.of(1L)));

    dead.abort(Runnable::run);
    newer.run(connection, same -> Database.execute(same, "insert into entry values (1, 2)"));

    statement.join();
    assertThat(Database.longs(connection, "select writer from entry")).containsExactly(2L);
  }

  /** The embedded H2 drops interrupts while it waits for a lock. */
  @Test
  void anInterruptEndsAClaimAtOnce() throws Exception {
    older.claim(connection);
    try (Connection holder = database().connect()) {
      holder.setAutoCommit(false);
      older.check(holder);
      AtomicReference<Thread> claiming = new AtomicReference<>();
      CompletableFuture<Void> claim = claim(newer, claiming);

      await().atMost(Duration.ofSeconds(20)).until(() -> claiming.get() != null);
      claiming.get().interrupt();

      assertThatThrownBy(() -> claim.get(8, TimeUnit.SECONDS))
          .hasCauseInstanceOf(SQLTimeoutException.class)
          .hasMessageContaining("ledger could not be claimed before it was interrupted");
      holder.rollback();
    }
    assertThat(Database.longs(connection, "select token from pacekeeper_fencing"))
        .containsExactly(1L);
  }
}
