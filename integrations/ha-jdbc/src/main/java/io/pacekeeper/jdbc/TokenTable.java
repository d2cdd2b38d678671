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

  /** What a writer does with the rows at the beginning of its transaction. */
  @FunctionalInterface
  interface Guard {
    void lock(Rows rows) throws SQLException;
  }

  /**
   * Runs a guard. Needs a transaction.
   *
   * @param sql the time limit of each statement
   */
  void apply(Connection connection, Guard guard, TimedSql sql) throws SQLException {
    try {
      guard.lock(new Rows(name, resource(connection, sql), connection, sql));
    } catch (SQLException e) {
      throw explained(e);
    }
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

  /** The rows of the table, within one transaction. */
  record Rows(String table, String column, Connection connection, TimedSql sql) {

    /** Locks a row if it has this token, and returns whether it has. */
    boolean holds(String row, long token) throws SQLException {
      return set("?", "= ? and token = ?", List.of(token, row, token));
    }

    /**
     * Raises a row to a token and locks it, unless it has a newer one. Returns the token that it
     * has now.
     */
    long raise(String row, long token) throws SQLException {
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        if (set("?", "= ? and token <= ?", List.of(token, row, token))) {
          return token;
        }
        OptionalLong newest = read(row);
        if (newest.isEmpty() ? inserted(row, token) : newest.getAsLong() > token) {
          return newest.orElse(token);
        }
      }
      throw unseen(row);
    }

    /** Locks a row, and returns its token. A new row has 0. */
    long lock(String row) throws SQLException {
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        set("token", "= ?", List.of(row));
        OptionalLong token = read(row);
        // A query may see an older state than an update does.
        if (token.isEmpty() ? inserted(row, 0) : holds(row, token.getAsLong())) {
          return token.orElse(0);
        }
      }
      throw unseen(row);
    }

    /** Raises the rows whose names have one prefix, and not another. */
    void raiseAll(String prefix, @Nullable String except, long token) throws SQLException {
      String all = "like ? escape '!' and token < ?";
      if (except == null) {
        set("?", all, List.of(token, pattern(prefix), token));
      } else {
        set(
            "?",
            all + " and " + column + " not like ? escape '!'",
            List.of(token, pattern(prefix), token, pattern(except)));
      }
    }

    private static String pattern(String prefix) {
      return prefix.replaceAll("[!%_]", "!$0") + "%";
    }

    private boolean set(String token, String where, List<?> values) throws SQLException {
      return sql.update(
              connection,
              "update " + table + " set token = " + token + " where " + column + " " + where,
              values)
          > 0;
    }

    private OptionalLong read(String row) throws SQLException {
      return sql.number(
          connection, "select token from " + table + " where " + column + " = ?", List.of(row));
    }

    /** Returns whether the row was inserted; it was not if somebody else has done so meanwhile. */
    private boolean inserted(String row, long token) throws SQLException {
      // A statement that fails would take the whole transaction with it, in PostgreSQL at least.
      // The savepoint is never released: some drivers cannot, and it ends with the transaction.
      Savepoint before = connection.setSavepoint();
      try {
        sql.update(
            connection,
            "insert into " + table + " (" + column + ", token) values (?, ?)",
            List.of(row, token));
        return true;
      } catch (SQLException e) {
        if (!isOfClass("23", e)) {
          throw e;
        }
        connection.rollback(before);
        return false;
      }
    }

    /** At repeatable read, a transaction never sees the row that another has just inserted. */
    private SQLException unseen(String row) {
      return new SQLTransactionRollbackException(
          "another transaction wrote the first token of %s to %s at the same time: retry this one"
              .formatted(row, table),
          SERIALIZATION_FAILURE);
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
