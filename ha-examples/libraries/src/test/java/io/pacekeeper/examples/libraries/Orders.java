package io.pacekeeper.examples.libraries;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.debezium.engine.ChangeEvent;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/** A PostgreSQL that Debezium can follow, with a table of orders. */
final class Orders implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final PostgresServer server;
  private final Connection connection;
  private final Map<String, TcpProxy> routes = new HashMap<>();

  Orders() throws Exception {
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    server = new PostgresServer();
    server.query("alter system set wal_level = logical");
    server.stop();
    server.start();
    server.query("create table orders (id serial primary key)");
    connection = DriverManager.getConnection(server.url());
  }

  TcpProxy route(String client) {
    return routes.computeIfAbsent(client, name -> new TcpProxy(server.address()));
  }

  void insert() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("insert into orders default values");
    }
  }

  /** Returns the settings of the example, with another port and folder. */
  static Properties settings(String address, Path folder) throws IOException {
    var settings = new Properties();
    settings.load(new StringReader(Files.readString(Path.of("debezium.properties"))));
    settings.setProperty("database.hostname", "127.0.0.1");
    settings.setProperty("database.port", address.substring(address.indexOf(':') + 1));
    settings.setProperty("offset.storage.file.filename", folder.resolve("offsets").toString());
    return settings;
  }

  static String idOf(ChangeEvent<String, String> change) {
    try {
      return JSON.readTree(change.key()).required("id").asText();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether an engine has the replication slot, which only one can have. */
  boolean isFollowed() throws SQLException {
    return !server.query("select 1 from pg_replication_slots where active").isEmpty();
  }

  /** Lets the next engine begin as the first one. */
  void dropSlot() throws SQLException {
    await().until(() -> !isFollowed());
    server.query("select pg_drop_replication_slot(slot_name) from pg_replication_slots");
  }

  @Override
  public void close() throws IOException, SQLException {
    connection.close();
    routes.values().forEach(TcpProxy::close);
    server.close();
  }
}
