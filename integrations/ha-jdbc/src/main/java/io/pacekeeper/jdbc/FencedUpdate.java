package io.pacekeeper.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Updates a row unless a newer activation has written it. One statement compares the token in the
 * row and stores its own:
 *
 * <pre>{@code
 * fenced.update("account").set("balance = balance - ?", 10).where("id = ?", 7).execute(connection);
 * }</pre>
 *
 * <p>This protects one row, not the resource: an older activation can still insert, delete, and
 * update rows that no newer one has written. If rows belong together, use {@link FencedJdbc#run}.
 *
 * <p>The texts given to {@link #set} and {@link #where} become part of the SQL, so pass data as
 * values. Not thread-safe.
 */
public final class FencedUpdate {
  /** The default name of the token column. */
  public static final String DEFAULT_TOKEN_COLUMN = "fencing_token";

  /** Enough for a row that appears or changes between the update and the check. */
  private static final int ATTEMPTS = 3;

  private final TimedSql sql;
  private final Writer writer;
  private final String table;
  private String tokenColumn = DEFAULT_TOKEN_COLUMN;
  private String assignments = "";
  private String condition = "";
  private List<@Nullable Object> assigned = List.of();
  private List<@Nullable Object> compared = List.of();

  FencedUpdate(TimedSql sql, Writer writer, String table) {
    this.sql = sql;
    this.writer = writer;
    this.table = table;
  }

  /** Sets the name of the token column: a bigint that may be null. Null is older than any token. */
  public FencedUpdate tokenColumn(String name) {
    tokenColumn = SqlName.requireColumn(name);
    return this;
  }

  /**
   * Sets the assignments, as after {@code set} in SQL: {@code "balance = balance - ?"}.
   *
   * @param values the values of the question marks, in order
   */
  public FencedUpdate set(String assignments, @Nullable Object... values) {
    this.assignments = requireText("set", assignments);
    assigned = Arrays.<@Nullable Object>asList(values.clone());
    return this;
  }

  /**
   * Sets the condition, as after {@code where} in SQL. It should select one row: {@code "id = ?"}.
   *
   * @param values the values of the question marks, in order
   */
  public FencedUpdate where(String condition, @Nullable Object... values) {
    this.condition = requireText("where", condition);
    compared = Arrays.<@Nullable Object>asList(values.clone());
    return this;
  }

  /**
   * Runs the update and returns the number of updated rows; 0 if none matches. If several match,
   * those that a newer activation has written are skipped.
   *
   * @param connection with autocommit on, the update is committed at once; with autocommit off, it
   *     belongs to your transaction
   * @throws StaleTokenException if no row was updated because a newer activation has written; a
   *     transaction with autocommit off was rolled back
   */
  public int execute(Connection connection) throws SQLException {
    if (assignments.isEmpty() || condition.isEmpty()) {
      throw new IllegalStateException("the update of %s needs both set and where".formatted(table));
    }
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int updated = sql.update(connection, statement(), values());
      if (updated > 0) {
        return updated;
      }
      OptionalLong newest = newest(connection);
      if (newest.isEmpty()) {
        return 0;
      }
      if (newest.getAsLong() > writer.token()) {
        throw refused(connection, newest.getAsLong());
      }
    }
    throw new SQLTransactionRollbackException(
        "the row of %s kept changing during the update: try again".formatted(table), "40001");
  }

  private String statement() {
    return "update %s set %s, %s = ? where (%s) and (%s is null or %s <= ?)"
        .formatted(table, assignments, tokenColumn, condition, tokenColumn, tokenColumn);
  }

  private List<@Nullable Object> values() {
    List<@Nullable Object> values = new ArrayList<>(assigned);
    values.add(writer.token());
    values.addAll(compared);
    values.add(writer.token());
    return values;
  }

  /** Returns the newest token of the matching rows, or none if no row matches or has one. */
  private OptionalLong newest(Connection connection) throws SQLException {
    return sql.number(
        connection,
        "select max(%s) from %s where %s".formatted(tokenColumn, table, condition),
        compared);
  }

  private StaleTokenException refused(Connection connection, long newer) throws SQLException {
    StaleTokenException refused = writer.refused(newer, table);
    if (!connection.getAutoCommit()) {
      FencedJdbc.rollBack(connection, refused);
    }
    return refused;
  }

  private static String requireText(String what, String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException("a fenced update needs something to " + what);
    }
    return text;
  }
}
