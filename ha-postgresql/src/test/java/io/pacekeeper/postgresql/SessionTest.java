package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.postgresql.connection.Connector;
import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.postgresql.connection.Sql;
import io.pacekeeper.postgresql.connection.SqlConnection;
import io.pacekeeper.postgresql.connection.StoreThreads;
import io.pacekeeper.postgresql.store.PostgresLayer;
import io.pacekeeper.postgresql.store.SessionOptions;
import io.pacekeeper.postgresql.store.StoreSession;
import io.pacekeeper.postgresql.tool.PostgresClient;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.testkit.SampleDocuments;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sessions outlast connections, and expire by the clock of the database. */
class SessionTest extends OnPostgres {
  private static final DocumentKey MEMBER = DocumentKey.member("node1");

  private long silentMember() throws SQLException {
    StoreSession silent = attached(url);
    return apply(
            silent, new Transaction.Create(MEMBER, SampleDocuments.oneOfEachKind().get(MEMBER)))
        .written()
        .get(0)
        .owner();
  }

  private void age(String which) throws SQLException {
    sql("update pacekeeper.contact set heard_at = heard_at - interval '31s' where " + which);
  }

  @Test
  void aCommitOfAnotherClientEndsAnExpiredSession() throws SQLException {
    StoreSession other = attached(url);
    age("session = " + silentMember());

    create(other);

    assertThat(read(other, MEMBER)).isNull();
  }

  @Test
  void aToolShowsNoMemberOfAClusterWhoseNodesAreAllDead() throws SQLException {
    silentMember();
    age("true");

    assertThat(read(attached(url), MEMBER)).isNull();
  }

  @Test
  void afterAnOutageEverySessionGetsAFullTimeout() throws SQLException {
    StoreSession first = attached(url);
    silentMember();
    age("true");

    first.attach();
    create(first);

    assertThat(read(first, MEMBER)).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void afterARestartItDoesEvenIfANewClientComesFirst(boolean crash) throws Exception {
    long silent = silentMember();
    age("true");
    if (crash) {
      server.crash();
    }
    server.stop();
    server.start();

    StoreSession first = session(url);
    assertThat(first.attach().loss()).isNull();
    assertThat(read(first, MEMBER)).isNotNull();

    age("session = " + silent);
    create(first);
    assertThat(read(first, MEMBER)).isNull();
  }

  @Test
  void aRequestOfAnEarlierConnectionHasNoEffect() throws SQLException {
    attached(url);
    StoreSession session = session(url);
    String late = Sql.call("apply", session.attach().session(), 1, "[]");
    sql(late);

    session.attach();

    assertThatThrownBy(() -> sql(late)).hasMessageContaining("the session has expired");
  }

  @Test
  void aLargeDocumentIsStoredCompressed() throws SQLException {
    StoreSession session = attached(url);
    DocumentKey key = DocumentKey.checkpoints("large");
    Document large = new CheckpointsDocument(1, Map.of("text", "abc".repeat(1_000_000)), null);

    apply(session, new Transaction.Create(key, large));

    assertThat(read(attached(url), key).document()).isEqualTo(large);
    assertThat(sql("select length(body) < 100000 from pacekeeper.document")).containsExactly("t");
    sql("update pacekeeper.document set body = substr(body, 1, 100)");
    assertThat(read(session, key).problem()).contains("cannot be decompressed");
  }

  @Test
  void aWriteThatTheNetworkDoesNotTakeTimesOut() throws SQLException {
    TcpProxy proxy = closing(new TcpProxy(server.address()));
    SqlConnection connection =
        closing(
            Connector.open(
                Database.of(through(proxy.connectString())), WAIT, StoreThreads.DAEMONS));
    proxy.stallIn("select", 0);

    assertThatThrownBy(
            () -> connection.execute("select 1" + " ".repeat(6_000_000), Duration.ofMillis(1)))
        .hasMessage("it does not answer");
  }

  @Test
  void aSilentServerIsPassedOver() throws SQLException {
    TcpProxy silent = closing(new TcpProxy(server.address()));
    silent.freeze();

    assertThat(create(attached(through(silent.connectString() + "," + server.address()))).written())
        .hasSize(1);
  }

  private BlockingQueue<Input.FromLayer> watch(
      Duration poll, StoreThreads threads, Consumer<Input.FromLayer> first) {
    BlockingQueue<Input.FromLayer> heard = new LinkedBlockingQueue<>();
    PostgresLayer layer =
        closing(
            new PostgresLayer(
                new SessionOptions(Database.of(url), "shop", "", true, WAIT, WAIT, poll, threads)));
    layer.execute(new Effect.Watch(new Effect.Interest("node1", false)));
    layer.start(first.andThen(heard::add));
    soon().until(() -> heard.poll() instanceof Input.Connected);
    return heard;
  }

  @Test
  void aHintBringsAChangeWithoutAPoll() {
    BlockingQueue<Input.FromLayer> heard =
        watch(Duration.ofHours(1), StoreThreads.DAEMONS, input -> {});
    soon()
        .until(() ->
            !sql("select 1 from pg_stat_activity where query like '%listen pacekeeper%' and state_change < now() - interval '0.5s'")
                .isEmpty());

    closing(PostgresClient.connect(Database.of(url), "shop", false, WAIT))
        .write(Transaction.of(new Transaction.Create(KEY, NodeDocument.EMPTY)));

    soon().until(() -> heard.poll() instanceof Input.Changed);
  }

  @Test
  void aLayerSurvivesAnErrorAndNeedsNoFurtherThread() throws SQLException {
    AtomicBoolean thrown = new AtomicBoolean();
    BlockingQueue<Input.FromLayer> heard =
        watch(
            Duration.ofHours(1),
            (purpose, work) -> {
              if (!purpose.equals("requests")) {
                throw new OutOfMemoryError("unable to create native thread");
              }
              StoreThreads.DAEMONS.start(purpose, work);
            },
            input -> {
              if (!thrown.getAndSet(true)) {
                throw new OutOfMemoryError("Java heap space");
              }
            });

    create(attached(url));

    soon().until(() -> heard.poll() instanceof Input.Changed);
  }
}
