package io.pacekeeper.postgresql.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.postgresql.Driver;

/**
 * Finds the primary. The driver gets one server at a time, because it shares its timeout among all
 * servers of a URL.
 */
public final class Connector {
  private static final int OLDEST_VERSION = 14;

  /**
   * The store relies on these. A query timeout would cancel the wait for a replica. A load balancer
   * may give the driver's own question for the primary to a replica.
   */
  private static final Map<String, String> FIXED =
      Map.of(
          "preferQueryMode", "simple",
          "targetServerType", "any",
          "readOnly", "false",
          "autosave", "never",
          "queryTimeout", "0",
          "loginTimeout", "0",
          "maxResultBuffer", "",
          "tcpKeepAlive", "true",
          "tcpNoDelay", "true",
          "ApplicationName", "pacekeeper");

  private static final List<String> TIMEOUTS = List.of("connectTimeout", "socketTimeout");

  private Connector() {}

  /** Throws if a property of the driver would have no effect. */
  public static void requireFree(String property) {
    if (FIXED.containsKey(property) || TIMEOUTS.contains(property)) {
      throw new IllegalArgumentException(
          "Pacekeeper sets the driver's property " + property + " itself: leave it out");
    } else if (property.startsWith("zookeeper.")) {
      throw new IllegalArgumentException(
          "the property " + property + " is not for PostgreSQL: leave it out");
    }
  }

  /**
   * Connects to the primary. It begins with the server that was the primary last time.
   *
   * @param timeout how long each server may be silent
   */
  public static SqlConnection open(Database database, Duration timeout, StoreThreads threads)
      throws SQLException {
    Map<String, String> properties = database.fetchProperties();
    SQLException clearest = null;
    for (String server : database.urlsOfServers()) {
      try {
        SqlConnection connection = open(server, properties, timeout, threads);
        database.prefer(server);
        return connection;
      } catch (SQLException e) {
        clearest = clearest == null || clarity(e) > clarity(clearest) ? e : clearest;
      }
    }
    throw Objects.requireNonNull(clearest);
  }

  /** An answer says more than the silence of another server. */
  private static int clarity(SQLException e) {
    if (SqlErrors.is(e, SqlErrors.READ_ONLY)) {
      return 1;
    }
    return SqlErrors.is(e, "08001", "08006") ? 0 : 2;
  }

  /** Connects to one server, if that is the primary. */
  public static SqlConnection open(
      String server, Map<String, String> given, Duration timeout, StoreThreads threads)
      throws SQLException {
    Properties properties = new Properties();
    properties.putAll(given);
    properties.putAll(FIXED);
    long seconds = Math.max(1, SqlConnection.millis(timeout) / 1_000);
    TIMEOUTS.forEach(name -> properties.setProperty(name, Long.toString(seconds)));
    Connection driver;
    try {
      // DriverManager would not find a driver in another class loader.
      driver = Objects.requireNonNull(new Driver().connect(server, properties));
    } catch (SQLException e) {
      throw MisplacedPasswords.hide(e, given);
    }
    SqlConnection connection = new SqlConnection(driver, server, Map.copyOf(given), threads);
    try {
      int version = driver.getMetaData().getDatabaseMajorVersion();
      if (version < OLDEST_VERSION) {
        throw new SQLException(
            "it has version %s: upgrade it to %s or newer".formatted(version, OLDEST_VERSION),
            SqlErrors.TOO_OLD);
      }
      connection.prepare(timeout);
      return connection;
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }
}
