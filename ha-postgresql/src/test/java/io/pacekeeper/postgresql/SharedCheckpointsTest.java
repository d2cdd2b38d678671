package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.postgresql.store.StoreSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checkpoints in the transactions of the application. */
class SharedCheckpointsTest extends OnPostgres {
  private final List<Activation> ledgers = new CopyOnWriteArrayList<>();
  private final List<Activation> neighbours = new CopyOnWriteArrayList<>();
  private HaNode node;
  private Checkpoints checkpoints;
  private Connection work;

  @BeforeEach
  void join() throws SQLException {
    ledgers.clear();
    neighbours.clear();
    node =
        closing(
            node(url, "a")
                .resource(service("ledger", ledgers))
                .resource(service("neighbour", neighbours))
                .join());
    checkpoints = nth(0, ledgers).checkpoints();
    work = closing(transaction(url));
  }

  private Checkpoints successor() {
    int next = ledgers.size();
    node.admin().restart("ledger").apply();
    return nth(next, ledgers).checkpoints();
  }

  @Test
  void aSuccessorAndToolsGetExactlyWhatWasCommitted() throws SQLException {
    checkpoints.save(Map.of("kept", "0", "removed", "0", "offset", "0"));
    checkpoints.in(work).save(Map.of("offset", "€\0", "removed", ""));
    work.commit();
    checkpoints.in(work).save("offset", "2");
    work.rollback();

    Map<String, String> committed = Map.of("kept", "0", "offset", "€\0");
    assertThat(checkpoints.in(work).all()).isEqualTo(committed);
    work.rollback();
    assertThat(node.admin().checkpoints("ledger").get(0).values()).isEqualTo(committed);
    Checkpoints next = successor();
    assertThat(next.all()).isEqualTo(committed);
    next.save("offset", "0");
    assertThat(successor().get("offset")).contains("0");
  }

  @Test
  void aJobSavesItsLedgerBesideTransactionsWhichKeepIt() throws SQLException {
    checkpoints.in(work).save("offset", "1");
    work.commit();
    JobRecord record = new JobRecord(Map.of("job.next", "2"), List.of("run"));
    JobHost.of(ledgers.get(0)).save(checkpoints, record).toCompletableFuture().join();
    checkpoints.in(work).save("offset", "3");
    work.commit();

    assertThat(node.admin().checkpoints("ledger").get(0).ledger()).containsExactly("run");
    assertThat(successor().all()).isEqualTo(Map.of("job.next", "2", "offset", "3"));
    assertThat(JobHost.of(ledgers.get(1)).ledger()).containsExactly("run");
  }

  static void importBatch(Activation activation, Connection db) throws SQLException {
    Checkpoints checkpoints = activation.checkpoints().in(db);
    long offset = Long.parseLong(checkpoints.get("offset").orElse("0"));
    checkpoints.save("offset", Long.toString(importFrom(offset, db)));
    db.commit();
  }

  private static long importFrom(long offset, Connection db) throws SQLException {
    return offset + db.createStatement().executeUpdate("insert into line values (" + offset + ")");
  }

  @Test
  void anImportGoesOnWhereItsLastTransactionEndedAtAnyRate() throws SQLException {
    sql("create table line (number bigint)");
    for (int i = 0; i < 200; i++) {
      importBatch(ledgers.get(0), work);
    }
    successor();
    importBatch(ledgers.get(1), work);

    assertThat(sql("table line")).hasSize(201).doesNotHaveDuplicates();
  }

  @Test
  void outdatedValuesAreNeverReturnedOrSavedOver() {
    checkpoints.in(work).save("offset", "1");

    assertThatThrownBy(() -> checkpoints.get("offset"))
        .hasMessageContaining("checkpoints.in(connection)");
    assertThatThrownBy(() -> checkpoints.save("job.id", "2"))
        .hasMessageContaining("checkpoints.in(connection)");
  }

  @Test
  void aTransactionThatHangsHoldsUpNoNeighbourAndEndsWithItsActivation() throws SQLException {
    Connection healthy = closing(transaction(url));
    checkpoints.in(work).save("offset", "1");
    nth(0, neighbours).checkpoints().save("offset", "1");
    nth(0, neighbours).checkpoints().in(healthy).save("offset", "2");

    assertThat(successor().all()).isEmpty();

    assertThatThrownBy(work::commit).isInstanceOf(SQLException.class);
    healthy.commit();
    assertThat(node.admin().checkpoints("neighbour").get(0).values()).containsEntry("offset", "2");
  }

  @Test
  void aLockThatNoNodeCanEndFailsOnlyTheStartOfItsResource() throws SQLException {
    nth(0, neighbours);
    work.createStatement().execute("select from pacekeeper.saved where name = 'ledger' for update");
    node.close();

    HaNode next =
        closing(
            node(url, "b")
                .resource(service("ledger", ledgers))
                .resource(service("neighbour", neighbours))
                .join());

    nth(1, neighbours).checkpoints().save("offset", "1");
    soon().until(() -> next.status().toString().contains("this login cannot end it"));
    assertThat(ledgers).hasSize(1);
  }

  @Test
  void aTakeoverConflictsWithALaterCommitAndThenKeepsTheFormerTokenOut() throws SQLException {
    StoreSession successor = attached(url);
    DocumentKey key = DocumentKey.checkpoints("ledger");
    Stored before = read(successor, key);
    checkpoints.in(work).save("offset", "1");
    work.commit();

    assertThat(apply(successor, takeover(before)).conflict()).isEqualTo(key);
    assertThat(apply(successor, takeover(read(successor, key))).conflict()).isNull();

    assertCannotCommit(() -> checkpoints.in(work).save("offset", "2"), "the activation has ended");
  }

  private static Transaction.Step takeover(Stored read) {
    CheckpointsDocument old = read.as(CheckpointsDocument.class);
    return Transaction.write(
        read.key(), read, new CheckpointsDocument(old.token() + 1, old.values(), null));
  }

  @Test
  void aStoppedServiceCannotSaveAndAResetDropsWhatItHasSaved() throws SQLException {
    checkpoints.in(work).save("offset", "1");
    work.commit();
    node.admin().disable("ledger").applyAndWait(WAIT);

    assertCannotCommit(() -> checkpoints.in(work).save("offset", "2"), "the activation has ended");

    node.admin().resetCheckpoints("ledger").apply();
    node.admin().enable("ledger").apply();
    assertThat(nth(1, ledgers).checkpoints().all()).isEmpty();
  }

  @Test
  void theLimitsHoldAndRemovedKeysTakeNoRoom() throws SQLException {
    for (int i = 0; i < 50; i++) {
      checkpoints.in(work).save(Map.of("key" + i, "", "key" + (i + 1), "1"));
    }
    work.commit();

    assertThat(sql("select jsonb_object_keys(overlay) from pacekeeper.saved"))
        .containsExactly("key50");
    assertCannotCommit(
        () -> checkpoints.in(work).save("text", "x".repeat(5_000)), "the limits are");
  }

  private void assertCannotCommit(Runnable save, String reason) throws SQLException {
    work.createStatement().execute("create table effect ()");
    assertThatThrownBy(save::run)
        .isInstanceOf(CheckpointRefusedException.class)
        .hasMessageContaining(reason);
    work.createStatement().execute("commit");
    assertThat(sql("select 1 from pg_tables where tablename = 'effect'")).isEmpty();
  }

  @Test
  void serializableTransactionsOfTwoResourcesDoNotConflict() throws SQLException {
    Checkpoints neighbour = nth(0, neighbours).checkpoints();
    Connection other = closing(transaction(url));
    sql("analyze");
    work.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
    other.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
    for (int round = 1; round <= 100; round++) {
      checkpoints.in(work).save("offset", "" + round);
      neighbour.in(other).save("offset", "" + round);
      work.commit();
      other.commit();
    }

    assertThat(neighbour.in(other).get("offset")).contains("100");
  }

  @Test
  void eachShardHasItsOwnTransaction() throws SQLException {
    List<Activation> shards = new CopyOnWriteArrayList<>();
    node.add(
        Resource.whileRunning(
                "shard",
                one -> {
                  shards.add(one);
                  new CountDownLatch(1).await();
                })
            .shards(2)
            .build()
            .withTransactions());
    nth(0, shards).checkpoints().in(closing(transaction(url))).save("offset", "open");

    nth(1, shards).checkpoints().in(work).save("offset", "1");
    work.commit();

    assertThat(node.admin().checkpoints("shard"))
        .filteredOn(saved -> !saved.values().isEmpty())
        .singleElement()
        .matches(saved -> saved.instance().orElseThrow() == shards.get(1).instance());
  }

  @Test
  void aConnectionThatCannotKeepThePromiseIsRefused() throws SQLException {
    String other = server.newDatabase();
    assertRefused(server.url(other, other), "need the cluster's own database");
    attached(server.url(other, other));
    assertRefused(server.url(other, other), "need the cluster's own database");

    assertRefused(server.url(name, other), "grant USAGE");
    sql("grant usage on schema pacekeeper to " + other);
    assertRefused(server.url(name, other), "GRANT " + other + " TO " + name);
    server.query("GRANT " + other + " TO " + name);
    checkpoints.in(closing(transaction(server.url(name, other)))).save("offset", "1");
    Checkpoints next = successor();

    work.setAutoCommit(true);
    assertThatThrownBy(() -> next.in(work).save("offset", "1")).hasMessageContaining("auto-commit");
  }

  private void assertRefused(String url, String remedy) {
    assertThatThrownBy(() -> checkpoints.in(closing(transaction(url))).save("offset", "1"))
        .hasMessageContaining(remedy);
  }

  @Test
  void anAbandonedTransactionOfTheSameActivationIsEndedToo() throws SQLException {
    checkpoints.in(closing(transaction(url))).save("offset", "abandoned");

    assertThatThrownBy(() -> checkpoints.in(work).all()).hasMessageContaining("is ended now");

    work.rollback();
    assertThat(checkpoints.in(work).all()).isEmpty();
  }
}
