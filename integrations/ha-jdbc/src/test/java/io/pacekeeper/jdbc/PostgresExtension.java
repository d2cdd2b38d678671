package io.pacekeeper.jdbc;

import io.pacekeeper.programs.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Has the tests of a class run against PostgreSQL, or skips them where it is not installed. */
final class PostgresExtension implements BeforeAllCallback, Database {
  private PostgresServer server;

  @Override
  public void beforeAll(ExtensionContext context) {
    Assumptions.assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    server =
        context
            .getRoot()
            .getStore(ExtensionContext.Namespace.GLOBAL)
            .getOrComputeIfAbsent(PostgresServer.class);
  }

  @Override
  public Connection connect() throws SQLException {
    return DriverManager.getConnection(server.url());
  }

  @Override
  public String sessionQuery() {
    return "select pg_backend_pid()";
  }

  @Override
  public String waitingQuery() {
    return "select count(*) from pg_stat_activity where wait_event_type = 'Lock' and pid = ?";
  }
}
