package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.postgresql.store.StoreSession;
import io.pacekeeper.programs.PgBouncer;
import io.pacekeeper.programs.PostgresServer;
import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Promotions, and commits that wait for a synchronous replica. */
class ReplicaTest extends OnPostgres {
  private static final String WAITING = "from pg_stat_activity where wait_event = 'SyncRep'";

  private final List<Activation> activations = new CopyOnWriteArrayList<>();

  @AfterEach
  void repairServer() throws Exception {
    activations.clear();
    closeAll();
    server.stop();
    server.start();
    server.set("synchronous_standby_names", "");
  }

  private HaNode join(PostgresServer replica, Duration lease) {
    return closing(
        node(through(server.address() + "," + replica.address()), "a")
            .lease(lease)
            .resource(service("ledger", activations))
            .join());
  }

  @Test
  void aPromotionIsARestoreEvenIfNoNodeRemembersTheLostCommits() throws Exception {
    HaNode first = join(server, Duration.ofSeconds(6));
    nth(0, activations).checkpoints().save("offset", "1");
    first.admin().setProperty("max-lease", "6s").apply();
    first.close();
    PostgresServer replica = closing(server.newReplica());
    replica.stop();
    HaNode second = join(replica, Duration.ofSeconds(6));
    nth(1, activations).checkpoints().save("offset", "2");
    second.close();
    server.crash();
    replica.start();
    replica.promote();
    long promoted = System.nanoTime();

    HaNode third = join(replica, Duration.ofSeconds(6));

    assertThat(third.status().warnings()).anyMatch(text -> text.contains("the store went back"));
    Activation next = nth(2, activations);
    assertThat(Duration.ofNanos(System.nanoTime() - promoted)).isGreaterThan(Duration.ofSeconds(6));
    assertThat(next.fencingToken()).isGreaterThan(activations.get(1).fencingToken());
    assertThat(next.checkpoints().get("offset")).contains("1");
    assertThat(session(through(replica.address())).attach().loss()).isNull();
  }

  @Test
  void aPreparedTransactionKeepsNoNodeFromThePromotedReplica() throws Exception {
    server.query("alter system set max_prepared_transactions = 1");
    repairServer();
    HaNode first = join(server, Duration.ofSeconds(6));
    Connection work = closing(transaction(url));
    nth(0, activations).checkpoints().in(work).save("offset", "1");
    work.createStatement().execute("prepare transaction 'xa'");
    closing(() -> sql("rollback prepared 'xa'"));
    first.close();
    PostgresServer replica = closing(server.newReplica());
    replica.promote();

    HaNode next = closing(node(through(replica.address()), "b").join());

    assertThat(next.status().warnings()).anyMatch(text -> text.contains("the store went back"));
  }

  @Test
  void aLosslessFailoverStopsNothingAndLosesNothing() throws Exception {
    PostgresServer replica = closing(server.newReplica());
    server.set("synchronous_standby_names", "*");
    HaNode node = join(replica, Duration.ofSeconds(30));
    sql("update pacekeeper.settings set lossless_failover = true");
    Activation ledger = nth(0, activations);
    ledger.checkpoints().save("offset", "1");

    server.crash();
    replica.promote();

    assertThat(node.admin().checkpoints("ledger").get(0).values()).containsEntry("offset", "1");
    ledger.checkpoints().save("offset", "2");
    assertThat(activations).singleElement().matches(Activation::isValid);
    assertThat(node.status().warnings()).noneMatch(text -> text.contains("went back"));
  }

  /** Sends a commit that waits for a replica that does not exist. */
  private Future<StoreSession.Applied> unreplicated(StoreSession session) throws SQLException {
    server.set("synchronous_standby_names", "absent");
    server.query("checkpoint"); // Its process announces the setting to the others.
    FutureTask<StoreSession.Applied> commit = new FutureTask<>(() -> create(session));
    new Thread(commit).start();
    soon()
        .failFast("it has not waited", commit::isDone)
        .until(() -> !server.query("select 1 " + WAITING).isEmpty());
    return commit;
  }

  @Test
  void aCommitWhoseWaitIsCancelledIsNotConfirmedWhateverTheLoginHasSet() throws SQLException {
    server.query(
        "alter role %1$s set synchronous_commit = off; alter role %1$s set client_min_messages = error"
            .formatted(name));
    Future<StoreSession.Applied> commit = unreplicated(attached(url));

    server.query("select pg_cancel_backend(pid) " + WAITING);

    assertThatThrownBy(commit::get).hasMessageContaining("replica was cancelled");
  }

  @Test
  void noTimeoutShowsSuchACommitOrUsesUpTheConnections() throws SQLException {
    StoreSession reader = attached(url);
    StoreSession writer = attached(url + "&queryTimeout=1&options=-c%20statement_timeout=2500");

    assertThatThrownBy(unreplicated(writer)::get)
        .hasRootCauseInstanceOf(SocketTimeoutException.class);
    assertThatThrownBy(writer::attach).hasMessageContaining("lock timeout");

    assertThat(read(reader, KEY)).isNull();
    assertThat(server.query("select 1 from pg_stat_activity where wait_event_type = 'Lock'"))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRestartShowsItToNobodyEvenBehindAPooler(boolean crash) throws Exception {
    assumeTrue(PgBouncer.installed(), "PgBouncer is not installed: apt-get install pgbouncer");
    StoreSession writer = attached(url);
    StoreSession reader =
        attached(
            "jdbc:postgresql://"
                + closing(new PgBouncer(server)).address()
                + "/"
                + name
                + "?user=postgres");
    Future<StoreSession.Applied> commit = unreplicated(writer);

    if (crash) {
      // The server recovers by itself, and keeps the time of its start.
      ProcessHandle.of(Long.parseLong(server.query("select pid " + WAITING).get(0)))
          .orElseThrow()
          .destroyForcibly();
    } else {
      server.stop();
      server.start();
    }

    soon().ignoreExceptions().until(() -> !sql("select 1 from pacekeeper.document").isEmpty());
    assertThat(commit).failsWithin(WAIT);
    assertThatThrownBy(() -> read(reader, KEY)).hasMessageContaining("the server has restarted");
  }
}
