package io.pacekeeper.jdbc;

import io.pacekeeper.api.Activation;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Writes to a database on behalf of one activation of a resource. As soon as a newer activation has
 * written, the database refuses this one: a JVM that was paused, a thread that did not stop, a host
 * that was suspended.
 *
 * <pre>{@code
 * FencedJdbc fenced = FencedJdbc.of(activation);
 * try (Connection connection = dataSource.getConnection()) {
 *   fenced.run(connection, tx -> insertOrder(tx, order));
 * }
 * }</pre>
 *
 * <p>Create the table of tokens once, with the statement that {@link #ddl} returns. Then choose a
 * method, depending on who ends the transaction:
 *
 * <table> <caption>Ways to write</caption> <tr><td>{@link #run}, {@link #call}</td><td>This class
 * begins and commits the transaction.</td></tr> <tr><td>{@link #check}</td><td>You or your
 * framework commit it; call this first.</td></tr> <tr><td>{@link #update}</td><td>One statement
 * guards one row, which has a token column.</td></tr> </table>
 *
 * <p>Call {@link #claim} when a service starts, before it reads: until the newer activation has
 * written something, the older one still can.
 *
 * <p>Each transaction writes its token into the resource's row of the table, and holds the lock of
 * that row until it ends. So the transactions of one resource run one after another. Each numbered
 * instance has a row of its own. At repeatable read and serializable, a transaction may fail with
 * SQL state 40001 instead of waiting: retry it.
 *
 * <p>Rows with {@code #} in their names belong to numbered instances. After the number of instances
 * has changed, these rows make the database refuse the old instances. Otherwise an old and a new
 * instance could write the same data, because they lock different rows.
 *
 * <p>This works in any database in which an update locks its row until the commit, and checks the
 * row again after it has waited for a lock. With MySQL's driver, do not set {@code
 * useAffectedRows=true}, because an equal token would be refused. If the database ignores case,
 * services whose names differ only in case need a table each. In H2, {@code LOCK_TIMEOUT} replaces
 * the query timeout. In any database, only the driver's socket timeout limits your own statements
 * and the commit.
 *
 * <p>Thread-safe, if each thread uses its own connection.
 */
public final class FencedJdbc {
  private final Writer writer;
  private final TokenTable.Guard guard;
  private final TokenTable table;
  private final TimedSql sql;
  private final ClaimWait claims;

  private FencedJdbc(Builder builder) {
    this.writer = builder.writer;
    this.guard = builder.guard;
    this.sql = new TimedSql(builder.queryTimeout());
    this.table = new TokenTable(builder.table);
    this.claims = new ClaimWait(builder.claimTimeout(), sql.timeout());
  }

  /** Returns the writer of an activation, with the default settings. */
  public static FencedJdbc of(Activation activation) {
    return builder(activation).build();
  }

  /**
   * Returns the writer of an activation, with the default settings.
   *
   * @param resource the name of the resource, or of what it writes to: 1 to 255 characters
   * @param fencingToken the token of the activation
   */
  public static FencedJdbc of(String resource, long fencingToken) {
    return builder(resource, fencingToken).build();
  }

  /** Returns a builder for the writer of an activation. */
  public static Builder builder(Activation activation) {
    ResourceRows rows = ResourceRows.of(activation);
    return new Builder(rows.writer(), rows::lock);
  }

  /**
   * Returns a builder for the writer of an activation.
   *
   * @param resource the name of the resource, or of what it writes to: 1 to 255 characters
   * @param fencingToken the token of the activation
   */
  public static Builder builder(String resource, long fencingToken) {
    Writer writer = new Writer(resource, fencingToken);
    return new Builder(writer, writer::lock);
  }

  /** Returns the SQL that creates the table of tokens, {@value Builder#DEFAULT_TABLE}. */
  public static String ddl() {
    return ddl(Builder.DEFAULT_TABLE);
  }

  /** Returns the SQL that creates the table of tokens under another name. */
  public static String ddl(String table) {
    return TokenTable.ddl(table);
  }

  /** The body of a transaction. It must neither commit nor roll back. */
  @FunctionalInterface
  public interface Work {
    /** Runs on the connection of the transaction. */
    void run(Connection connection) throws SQLException;
  }

  /**
   * The body of a transaction that returns a result. It must neither commit nor roll back.
   *
   * @param <T> the type of the result
   */
  @FunctionalInterface
  public interface Call<T extends @Nullable Object> {
    /** Runs on the connection of the transaction. */
    T call(Connection connection) throws SQLException;
  }

  /**
   * Runs the work in a transaction and commits it, unless a newer activation has written. If
   * anything fails, the transaction is rolled back. If the commit itself fails, it may or may not
   * have happened, as always with JDBC.
   *
   * @param connection a connection with autocommit on. It is on again afterwards, except if both
   *     the commit and the rollback failed: then it stays off, so that nothing is committed by
   *     accident.
   * @throws StaleTokenException if a newer activation has written; the work did not run
   * @throws IllegalStateException if autocommit is off
   */
  public void run(Connection connection, Work work) throws SQLException {
    this.<@Nullable Void>call(
        connection,
        same -> {
          work.run(same);
          return null;
        });
  }

  /**
   * Does the same as {@link #run}, and returns the result of the work.
   *
   * @param <T> the type of the result
   * @throws StaleTokenException if a newer activation has written; the work did not run
   * @throws IllegalStateException if autocommit is off
   */
  public <T extends @Nullable Object> T call(Connection connection, Call<T> work)
      throws SQLException {
    return call(connection, work, sql);
  }

  private <T extends @Nullable Object> T call(Connection connection, Call<T> work, TimedSql limited)
      throws SQLException {
    if (!connection.getAutoCommit()) {
      throw new IllegalStateException(
          "run needs a connection with autocommit on: call check inside your own transaction");
    }
    connection.setAutoCommit(false);
    T result;
    try {
      table.apply(connection, guard, limited);
      result = work.call(connection);
      connection.commit();
    } catch (Throwable e) {
      undo(connection, e);
      throw e;
    }
    connection.setAutoCommit(true);
    return result;
  }

  /**
   * Makes the database refuse older activations from now on. Call it when a service starts, before
   * it reads what others may have written.
   *
   * <p>If the transaction of an older activation is still open, as after its JVM was killed, this
   * method waits until that transaction has ended. It waits at most for the {@linkplain
   * Builder#claimTimeout claim timeout}. An interrupt, such as the one at the timeout of a start,
   * also ends the wait.
   *
   * @throws StaleTokenException if a newer activation has written
   * @throws IllegalStateException if autocommit is off
   */
  public void claim(Connection connection) throws SQLException {
    claims.run(
        connection, writer, limit -> this.<@Nullable Void>call(connection, nothing -> null, limit));
  }

  /**
   * Protects the current transaction. Call it before the first write of a transaction that you or
   * your framework commit.
   *
   * @param connection a connection with autocommit off
   * @throws StaleTokenException if a newer activation has written; the transaction was rolled back
   * @throws IllegalStateException if autocommit is on
   */
  public void check(Connection connection) throws SQLException {
    if (connection.getAutoCommit()) {
      throw new IllegalStateException(
          "check needs a transaction, but autocommit is on: turn it off, or use run");
    }
    try {
      table.apply(connection, guard, sql);
    } catch (StaleTokenException e) {
      rollBack(connection, e);
      throw e;
    }
  }

  /**
   * Starts an update of one row in a table of yours that has a column for the token.
   *
   * @param table its name, with or without a schema
   */
  public FencedUpdate update(String table) {
    return new FencedUpdate(sql, writer, SqlName.requireTable(table));
  }

  private static void undo(Connection connection, Throwable failure) {
    // In this order: turning autocommit on would commit what could not be rolled back.
    if (rollBack(connection, failure)) {
      try {
        connection.setAutoCommit(true);
      } catch (SQLException | RuntimeException e) {
        failure.addSuppressed(e);
      }
    }
  }

  /** Rolls back. Returns false if that failed, and adds the reason to the failure. */
  static boolean rollBack(Connection connection, Throwable failure) {
    try {
      connection.rollback();
      return true;
    } catch (SQLException | RuntimeException e) {
      failure.addSuppressed(e);
      return false;
    }
  }

  /** Settings of a {@link FencedJdbc}. */
  public static final class Builder {
    /** The default name of the table of tokens. */
    public static final String DEFAULT_TABLE = "pacekeeper_fencing";

    /** The default time limit of a statement. */
    public static final Duration DEFAULT_QUERY_TIMEOUT = Duration.ofSeconds(10);

    /** The default time limit of a claim. */
    public static final Duration DEFAULT_CLAIM_TIMEOUT = Duration.ofSeconds(30);

    private final Writer writer;
    private final TokenTable.Guard guard;
    private String table = DEFAULT_TABLE;
    private @Nullable Duration queryTimeout;
    private @Nullable Duration claimTimeout;

    private Builder(Writer writer, TokenTable.Guard guard) {
      this.writer = writer;
      this.guard = guard;
    }

    /**
     * Sets the name of the table of tokens, with or without a schema. Clusters that share a
     * database need a table each if they have resources with the same name.
     */
    public Builder table(String name) {
      table = SqlName.requireTable(name);
      return this;
    }

    /**
     * Sets the time limit of each statement that checks a token, including its wait for locks: 1
     * second to 1 day, rounded up to seconds. It does not apply to your own statements or to the
     * commit.
     */
    public Builder queryTimeout(Duration timeout) {
      queryTimeout = TimedSql.requireLimit("query timeout", timeout);
      return this;
    }

    /**
     * Sets how long {@link #claim} waits for transactions of older activations: 1 second to 1 day.
     * By default {@linkplain #queryTimeout the query timeout} if that is set, else 30 seconds.
     */
    public Builder claimTimeout(Duration timeout) {
      claimTimeout = TimedSql.requireLimit("claim timeout", timeout);
      return this;
    }

    private Duration queryTimeout() {
      return queryTimeout == null ? DEFAULT_QUERY_TIMEOUT : queryTimeout;
    }

    private Duration claimTimeout() {
      if (claimTimeout != null) {
        return claimTimeout;
      }
      return queryTimeout == null ? DEFAULT_CLAIM_TIMEOUT : queryTimeout;
    }

    /** Returns the writer. */
    public FencedJdbc build() {
      return new FencedJdbc(this);
    }
  }
}
