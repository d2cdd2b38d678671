package io.pacekeeper.examples.shop;

import io.pacekeeper.api.Activation;
import io.pacekeeper.jdbc.FencedJdbc;
import io.pacekeeper.jdbc.StaleTokenException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * The database as one activation uses it. It refuses every transaction once a newer one has begun.
 */
final class FencedDatabase {
  private final DataSource source;
  private final Activation activation;
  private final FencedJdbc fenced;

  private FencedDatabase(DataSource source, Activation activation) {
    this.source = source;
    this.activation = activation;
    this.fenced = FencedJdbc.of(activation);
  }

  /** Shuts out all earlier activations, so that what this one reads stays true. */
  static FencedDatabase claim(DataSource source, Activation activation) throws SQLException {
    FencedDatabase database = new FencedDatabase(source, activation);
    try (Connection connection = source.getConnection()) {
      database.fenced.claim(connection);
    }
    return database;
  }

  <T> T transaction(Function<JdbcClient, T> work) throws SQLException {
    try (Connection connection = source.getConnection()) {
      return fenced.call(
          connection,
          same -> work.apply(JdbcClient.create(new SingleConnectionDataSource(same, true))));
    } catch (StaleTokenException e) {
      activation.failed("the database has a newer token");
      throw e;
    }
  }
}
