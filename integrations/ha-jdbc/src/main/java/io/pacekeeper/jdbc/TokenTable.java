package io.pacekeeper.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The table that has a row for each resource, with the newest token that has written. Whoever has
 * raised a row holds its lock until the end of the transaction, so that nobody with another token
 * is between the comparison and the commit.
 */
final class TokenTable {
  /** As many as the races take: the row appears, and is then raised or refused. */
  private static final int ATTEMPTS = 3;

  private static final String SERIALIZATION_FAILURE = "40001";

  /**
   * The column with the name of the resource. Neither it nor {@code token} is a reserved word of a
   * usual database.
   */
  private static final String RESOURCE = "resource_name";

  /** The same column in tables of the first version. In Oracle, this is a reserved word. */
  private static final String FORMER_RESOURCE = "resource";

  private final String name;

  /** The name of that column in this table, when it is known. */
  private volatile @Nullable String resource;

  TokenTable(String name) {
    this.name = SqlName.requireTable(name);
  }

  /** Returns the SQL that creates a table. Not every database has the type {@code bigint}. */
  static String ddl(String name) {
    return "create table %s (%s varchar(%s) not null primary key, token numeric(19) not null)"
        .formatted(SqlName.requireTable(name), RESOURCE, Writer.MAX_RESOURCE_LENGTH);
  }

  /**
   * Raises the resource's row to the writer's token, or leaves it there. Needs a transaction.
   *
   * @param sql the time limit of each statement
   * @throws StaleTokenException if a newer token is there
   */
  void raise(Connection connection, Writer writer, TimedSql sql) throws SQLException {
    try {
      String column = resource(connection, sql);
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        if (raised(connection, writer, column, sql)) {
          return;
        }
        OptionalLong newest = newest(connection, writer, column, sql);
        if (newest.isEmpty()) {
          if (inserted(connection, writer, column, sql)) {
            return;
          }
        } else if (newest.getAsLong() > writer.token()) {
          throw writer.refused(newest.getAsLong(), name);
        }
      }
    } catch (SQLException e) {
      throw explained(e);
    }
    // At repeatable read, a transaction never sees the row that another has just inserted.
    throw new SQLTransactionRollbackException(
        "another transaction wrote the first token of %s to %s at the same time: retry this one"
            .formatted(writer.resource(), name),
        SERIALIZATION_FAILURE);
  }

  private String resource(Connection connection, TimedSql sql) throws SQLException {
    String known = resource;
    if (known == null) {
      boolean former = sql.columns(connection, name).contains(FORMER_RESOURCE);
      known = former ? FORMER_RESOURCE : RESOURCE;
      resource = known;
    }
    return known;
  }

  private boolean raised(Connection connection, Writer writer, String column, TimedSql sql)
      throws SQLException {
    return sql.update(
            connection,
            "update " + name + " set token = ? where " + column + " = ? and token <= ?",
            List.of(writer.token(), writer.resource(), writer.token()))
        > 0;
  }

  private OptionalLong newest(Connection connection, Writer writer, String column, TimedSql sql)
      throws SQLException {
    return sql.number(
        connection,
        "select token from " + name + " where " + column + " = ?",
        List.of(writer.resource()));
  }

  /** Returns whether the row was inserted; it was not if somebody else has done so meanwhile. */
  private boolean inserted(Connection connection, Writer writer, String column, TimedSql sql)
      throws SQLException {
    // A statement that fails would take the whole transaction with it, in PostgreSQL at least. The
    // savepoint is never released: some drivers cannot, and it ends with the transaction.
    Savepoint before = connection.setSavepoint();
    try {
      sql.update(
          connection,
          "insert into " + name + " (" + column + ", token) values (?, ?)",
          List.of(writer.resource(), writer.token()));
      return true;
    } catch (SQLException e) {
      if (!isOfClass("23", e)) {
        throw e;
      }
      connection.rollback(before);
      return false;
    }
  }

  private SQLException explained(SQLException e) {
    if (!isOfClass("42", e)) {
      return e;
    }
    return new SQLSyntaxErrorException(
        "the table %s cannot be used (%s): create it with '%s', and grant this user select, insert and update"
            .formatted(name, e.getMessage(), ddl(name)),
        e.getSQLState(),
        e.getErrorCode(),
        e);
  }

  /**
   * Returns whether the error is of a class of the standard: 23 constraint, 42 access or syntax.
   */
  private static boolean isOfClass(String prefix, SQLException e) {
    String state = e.getSQLState();
    return state != null && state.startsWith(prefix);
  }
}
