package io.pacekeeper.web;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.postgresql.tool.PostgresClient;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.StoreSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class ActionsOnPostgresTest extends ActionsContract {
  private static PostgresServer server;

  private String database;
  private boolean stopped;

  @BeforeAll
  static void startServer() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    server = new PostgresServer();
    for (String user : USERS) {
      server.query("alter role %s rename to %s".formatted(server.newLogin(), user));
      server.query("alter role %s password '%s'".formatted(user, Shop.password(user)));
    }
  }

  @AfterAll
  static void stopServer() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @Override
  void createStore(Path folder) throws SQLException {
    database = server.newDatabase();
  }

  @Override
  NodeBuilder<?> node() {
    return PostgresNode.builder(server.url(database, database));
  }

  @Override
  void admit(AccessDocument.Role role, String user) {
    StoreSettings owner =
        new StoreSettings(server.url(database, database), null, "shop", null, null, Map.of());
    try (PostgresClient client = (PostgresClient) owner.provider().connect(owner, false)) {
      client.roles().grant(role, user, Shop.NOTE);
    }
  }

  @Override
  String address() {
    return "jdbc:postgresql://" + server.address() + "/" + database;
  }

  @Override
  void stopStore() throws IOException, InterruptedException {
    stopped = true;
    server.crash();
  }

  @Override
  void startStore() throws IOException {
    if (stopped) {
      server.start();
      stopped = false;
    }
  }

  @Override
  void closeStore() {}
}
