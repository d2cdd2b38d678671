package io.pacekeeper.compatibility.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.programs.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * The rows of a database as statements, one a line. Unlike in a dump, the documents are readable,
 * so that the ids of the machine can be replaced. It is not for compressed documents.
 */
final class DatabaseRows {
  private static final String TABLES =
      "select schemaname || '.' || tablename from pg_tables where schemaname in ('pacekeeper', 'public') order by 1";

  private DatabaseRows() {}

  /** Returns the committed rows of one moment. */
  static List<String> save(String url) throws SQLException {
    List<String> lines = new ArrayList<>();
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      for (String table : PostgresServer.query(url, TABLES)) {
        try (ResultSet rows = statement.executeQuery("table " + table)) {
          while (rows.next()) {
            lines.add("insert into %s values %s;".formatted(table, values(rows)));
          }
        }
      }
    }
    return lines;
  }

  /** Replaces the rows of all tables, as if they had always been in this database. */
  static void load(String url, String statements) throws SQLException {
    PostgresServer.query(url, "truncate " + String.join(", ", PostgresServer.query(url, TABLES)));
    PostgresServer.query(url, statements);
    // Otherwise nodes would take it for a restored dump, and withhold the open due times.
    PostgresServer.query(
        url,
        "update pacekeeper.head set origin = pacekeeper.origin(), timeline = pacekeeper.timeline()");
  }

  private static String values(ResultSet row) throws SQLException {
    StringJoiner values = new StringJoiner(", ", "(", ")");
    for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
      Object value = row.getObject(i);
      if (value instanceof byte[] body) {
        values.add("convert_to(%s, 'UTF8')".formatted(quoted(new String(body, UTF_8))));
      } else {
        values.add(value == null ? "null" : quoted(row.getString(i)));
      }
    }
    return values.toString();
  }

  private static String quoted(String text) {
    return "'" + text.replace("'", "''") + "'";
  }
}
