package io.pacekeeper.postgresql;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.postgresql.connection.Sql;
import io.pacekeeper.postgresql.store.PostgresLayer;
import io.pacekeeper.postgresql.store.SessionOptions;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.runtime.ClusterLayer;
import io.pacekeeper.testkit.ClusterLayerContract;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;

/** The layer keeps every promise of a cluster layer, against a real server. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresLayerContractTest extends ClusterLayerContract {
  PostgresServer server;
  private final Map<ClusterLayer, TcpProxy> proxies = new HashMap<>();
  private String cluster;

  @BeforeAll
  void startServer() throws Exception {
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    server = new PostgresServer();
    // What an application may have set, and the store must not inherit.
    server.set("default_transaction_isolation", "serializable");
    server.set("bytea_output", "escape");
  }

  @AfterAll
  void stopServer() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void nameCluster() {
    cluster = UUID.randomUUID().toString();
  }

  String address() {
    return server.address();
  }

  @Override
  protected ClusterLayer newLayer() {
    TcpProxy proxy = new TcpProxy(address());
    Database database =
        Database.of(
            "jdbc:postgresql://"
                + proxy.connectString()
                + "/postgres?user=postgres&preferQueryMode=extended&readOnly=true&maxResultBuffer=1K");
    ClusterLayer layer =
        new PostgresLayer(
            SessionOptions.ofNode(
                database, cluster, "node1", Duration.ofSeconds(30), Duration.ofSeconds(20)));
    proxies.put(layer, proxy);
    return layer;
  }

  @Override
  protected void breakConnection(ClusterLayer layer) {
    proxies.get(layer).cut();
    use(layer);
  }

  /** A layer without a watch would notice a fault only at its next request, or after 10 seconds. */
  private static void use(ClusterLayer layer) {
    layer.execute(new Effect.Refresh(Set.of()));
  }

  @Override
  protected void expireSession(ClusterLayer layer) {
    ((PostgresLayer) layer)
        .ask(session -> {
          session.end();
          return true;
        })
        .join();
    use(layer);
  }

  @Override
  protected void closeStore() {
    proxies.values().forEach(TcpProxy::close);
    proxies.clear();
  }

  @Override
  protected void stopStore() throws Exception {
    server.stop();
    proxies.keySet().forEach(PostgresLayerContractTest::use);
  }

  @Override
  protected void startStore() throws IOException {
    server.start();
  }

  @Override
  protected void corrupt(DocumentKey key) throws SQLException {
    rewrite(key, json -> "{\"type\":");
  }

  @Override
  protected String rewrite(DocumentKey key, UnaryOperator<String> change) throws SQLException {
    String json =
        change.apply(
            server
                .query("select convert_from(body, 'UTF8') from pacekeeper.document" + where(key))
                .get(0));
    server.query(
        """
        set transaction isolation level read committed;
        with head as (update pacekeeper.head set number = number + 1 where cluster = '%s' returning number)
        update pacekeeper.document set version = version + 1, modified = number, body = convert_to(%s, 'UTF8')
        from head %s\
        """
            .formatted(cluster, Sql.literal(json), where(key)));
    return json;
  }

  @Override
  protected void delete(DocumentKey key) throws SQLException {
    server.query("delete from pacekeeper.document" + where(key));
  }

  private String where(DocumentKey key) {
    return " where cluster = '%s' and kind = lower('%s') and name = '%s'"
        .formatted(cluster, key.kind(), key.node());
  }

  @Override
  protected void freeze(ClusterLayer layer, String name, int unsentBytes, Runnable request) {
    proxies.get(layer).stallIn(name, unsentBytes);
    request.run();
    await().until(proxies.get(layer)::isStalled);
  }

  /** The server keeps running, and so do the connections. */
  @Override
  protected AutoCloseable backUp() throws Exception {
    String database = "--dbname=postgresql://postgres@" + server.address() + "/postgres";
    server.run("pg_dump", database, "--format=custom", "--file=dump");
    return () ->
        await()
            .ignoreExceptions()
            .untilAsserted(() ->
                server.run("pg_restore", database, "--clean", "--single-transaction", "dump"));
  }
}
