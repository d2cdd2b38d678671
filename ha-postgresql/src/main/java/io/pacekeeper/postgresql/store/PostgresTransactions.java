package io.pacekeeper.postgresql.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.CheckpointRefusedException.Reason;
import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.postgresql.connection.SqlErrors;
import io.pacekeeper.runtime.operation.SharedTransactions;
import io.pacekeeper.store.json.DocumentFormat;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.AutoSave;

/** Reads and saves checkpoints in the application's own database transactions. */
final class PostgresTransactions implements SharedTransactions {
  private static final String SAVE =
      "select cast(pacekeeper.save(cast(? as uuid), ?, ?, ?, cast(? as jsonb)) as text), pacekeeper.timeline()";
  private static final Duration LOOK_AGAIN = Duration.ofMillis(20);

  private static final Duration EVICTION = Duration.ofSeconds(1);

  /** The lock_timeout of the function save. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** No activation has this token, so the server fails the transaction. */
  private static final long NO_TOKEN = -1;

  private final PostgresLayer layer;
  private final UUID secret;
  private final Database database;

  /** The token of each instance that has stopped since the last request to end transactions. */
  private final Map<String, Long> ended = new ConcurrentHashMap<>();

  /** Since when each instance has waited in vain for its row. A successful lock resets the time. */
  private final Map<String, Long> waitingSince = new ConcurrentHashMap<>();

  private volatile String incarnation = "";

  PostgresTransactions(PostgresLayer layer, UUID secret, Database database) {
    this.layer = layer;
    this.secret = secret;
    this.database = database;
  }

  @Override
  public void joined(String as) {
    incarnation = as;
  }

  @Override
  public Locked lock(Connection transaction, String instance, long token) {
    long begun = System.nanoTime();
    try {
      if (transaction.getAutoCommit()) {
        throw refusal(
            Reason.UNAVAILABLE,
            instance,
            "the connection is in no transaction: turn auto-commit off");
      }
      String product = transaction.getMetaData().getDatabaseProductName();
      if (!product.equals("PostgreSQL")) {
        throw refusal(Reason.UNAVAILABLE, instance, elsewhere("the connection is to " + product));
      }
      Locked locked = save(transaction, instance, token, null);
      waitingSince.remove(instance);
      return locked;
    } catch (SQLException e) {
      if (hasWaitedEnough(instance, begun, e)) {
        // The blocking transaction may be abandoned, and then nothing else would end it.
        waitingSince.remove(instance);
        var _ = settle(instance, token, EVICTION);
        if (!SqlErrors.is(e, SqlErrors.CHECKPOINTS_LOCKED)) {
          throw refusal(
              instance,
              "another transaction has held them for 10 s, and is ended now: try again",
              e);
        }
      }
      throw refusal(instance, explained(e), e);
    }
  }

  /** The application's statement_timeout may cut each wait short, so the waits add up. */
  private boolean hasWaitedEnough(String instance, long begun, SQLException e) {
    return SqlErrors.is(e, SqlErrors.LOCK_TIMEOUT, SqlErrors.CHECKPOINTS_LOCKED)
        || (SqlErrors.is(e, SqlErrors.CANCELLED)
            && System.nanoTime() - waitingSince.computeIfAbsent(instance, first -> begun)
                >= PATIENCE.toNanos());
  }

  @Override
  public void replace(
      Connection transaction, String instance, long token, Map<String, String> values) {
    try {
      save(
          transaction,
          instance,
          token,
          new String(DocumentFormat.bytes(Overlay.write(values)), UTF_8));
    } catch (SQLException e) {
      throw refusal(instance, explained(e), e);
    }
  }

  @Override
  public boolean hasMetPromotion() {
    return layer.hasCheckedPromotion();
  }

  @Override
  public void fail(Connection transaction) {
    try {
      save(transaction, "", NO_TOKEN, null);
    } catch (SQLException expected) {
      // After an error, PostgreSQL answers a commit with a rollback.
    }
  }

  /** Returns whether the driver lets a transaction go on after an error. */
  private static boolean survivesErrors(Connection transaction) {
    try {
      return transaction.isWrapperFor(PGConnection.class)
          && transaction.unwrap(PGConnection.class).getAutosave() == AutoSave.ALWAYS;
    } catch (SQLException closed) {
      return false;
    }
  }

  /**
   * Leaves the connection in a failed transaction, as an error does without autosave. The
   * transaction must be new, or the next statement would make the driver return to a savepoint.
   */
  private static void failAnew(Connection transaction) throws SQLException {
    PGConnection driver = transaction.unwrap(PGConnection.class);
    driver.setAutosave(AutoSave.NEVER);
    try (Statement statement = transaction.createStatement()) {
      statement.execute("rollback");
      statement.execute("select 1 / 0");
    } catch (SQLException expected) {
      // This error fails the transaction.
    } finally {
      driver.setAutosave(AutoSave.ALWAYS);
    }
  }

  private Locked save(Connection transaction, String instance, long token, @Nullable String overlay)
      throws SQLException {
    try (PreparedStatement call = transaction.prepareStatement(SAVE)) {
      call.setString(1, secret.toString());
      call.setString(2, incarnation);
      call.setString(3, instance);
      call.setLong(4, token);
      call.setString(5, overlay);
      try (ResultSet row = call.executeQuery()) {
        row.next();
        return new Locked(Overlay.read(row.getString(1)), row.getString(2));
      }
    } catch (SQLException e) {
      if (survivesErrors(transaction)) {
        failAnew(transaction);
      }
      throw e;
    }
  }

  private String explained(SQLException e) {
    String why = SqlErrors.describe(e);
    if (SqlErrors.isSchemaMissing(e) || SqlErrors.is(e, SqlErrors.NOT_FOUND)) {
      why = elsewhere(why);
    } else if (SqlErrors.is(e, SqlErrors.READ_ONLY)) {
      why =
          "it is read-only: if the application's URL names replicas, add targetServerType=primary";
    } else if (SqlErrors.is(e, SqlErrors.NO_PRIVILEGE)) {
      why += ": grant USAGE on it to the application's login";
    }
    return why;
  }

  private static CheckpointRefusedException refusal(String instance, String why, SQLException e) {
    CheckpointRefusedException refusal =
        refusal(
            SqlErrors.is(e, SqlErrors.OUTDATED_TOKEN) ? Reason.ENDED : Reason.UNAVAILABLE,
            instance,
            why);
    // A job treats a lost session like a lost connection.
    refusal.initCause(
        SqlErrors.is(e, SqlErrors.NO_SESSION) ? new SQLException(why, "08003", e) : e);
    return refusal;
  }

  private static CheckpointRefusedException refusal(Reason reason, String instance, String why) {
    return new CheckpointRefusedException(
        reason, instance + " cannot use this transaction, because " + why);
  }

  private String elsewhere(String finding) {
    return finding
        + ": exactlyOnce and Checkpoints.in need the cluster's own database, "
        + database;
  }

  @Override
  public void end(String instance, long token) {
    waitingSince.remove(instance);
    ended.put(instance, token);
    var _ = layer.ask(this::endAll);
  }

  /** All stops share one request, or a renewal would wait behind a thousand shards. */
  private Map<String, Long> endAll(StoreSession session) throws SQLException {
    Map<String, Long> tokens = Map.copyOf(ended);
    tokens.forEach(ended::remove);
    if (!tokens.isEmpty()) {
      session.evictActivations(tokens);
    }
    return tokens;
  }

  @Override
  public Optional<Map<String, String>> settle(String instance, long token, Duration timeout) {
    long until = System.nanoTime() + timeout.toNanos();
    for (long left = timeout.toNanos(); left > 0; left = until - System.nanoTime()) {
      try {
        Optional<Map<String, String>> committed =
            Uninterruptibles.getUninterruptibly(
                layer.ask(session -> session.settle(instance, token)), left, TimeUnit.NANOSECONDS);
        if (committed.isPresent()) {
          return committed;
        }
      } catch (ExecutionException | TimeoutException ignored) {
        // The connection may be back in time.
      }
      Uninterruptibles.sleepUninterruptibly(LOOK_AGAIN.toNanos(), TimeUnit.NANOSECONDS);
    }
    return Optional.empty();
  }
}
