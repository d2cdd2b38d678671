package io.pacekeeper.postgresql.tool;

import io.pacekeeper.postgresql.connection.Connector;
import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.postgresql.connection.SqlErrors;
import io.pacekeeper.postgresql.connection.StoreThreads;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** Finds out whether the server checks the password of a login. */
public final class PasswordCheck {
  private PasswordCheck() {}

  /** Connects with an empty password, which no login has. */
  public static boolean isAsked(Database database, Duration timeout) {
    try {
      Connector.open(database.with(Map.of("password", "")), timeout, StoreThreads.DAEMONS).close();
      return false;
    } catch (SQLException e) {
      if (SqlErrors.isLoginRefused(e)) {
        return true;
      }
      throw PostgresClient.failure(database, e);
    }
  }
}
