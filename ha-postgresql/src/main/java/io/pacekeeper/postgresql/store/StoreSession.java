package io.pacekeeper.postgresql.store;

import com.google.common.base.Splitter;
import com.google.common.collect.Ordering;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.postgresql.connection.Schema;
import io.pacekeeper.postgresql.connection.Sql;
import io.pacekeeper.postgresql.connection.SqlConnection;
import io.pacekeeper.postgresql.connection.SqlErrors;
import io.pacekeeper.runtime.log.BackgroundLog;
import io.pacekeeper.store.json.JsonWriter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A client's session with the store, which survives the loss of a connection. Each method blocks,
 * and only one thread at a time may call them. If a method fails with anything but a {@linkplain
 * SqlErrors#isRefusal refusal}, call {@link #attach} again. That call ensures that no earlier
 * request can still take effect.
 *
 * <p>The {@link ConnectionProbe} runs on a separate thread, so that a slow login or credentials
 * provider cannot delay a renewal of the lease.
 *
 * <p>See {@code docs/design/postgresql.md#connections}.
 */
public final class StoreSession {
  private static final BackgroundLog LOG = new BackgroundLog(StoreSession.class);

  /** Longer than the server waits for a lock, so that its error arrives. */
  private static final Duration MIN_ATTACH_TIMEOUT = Duration.ofSeconds(3);

  private final SessionOptions options;
  private final Bodies bodies;
  private final ConnectionProbe probe;
  private final UUID secret = UUID.randomUUID();
  private @Nullable SqlConnection connection;
  private long connections;
  private long id;
  private long heardNanos;
  private long lastSeen;

  /**
   * What a connection has found.
   *
   * @param loss why the database may have lost commits, if no node has marked that yet
   * @param pooled whether a pooler is in between
   */
  public record Attached(long session, @Nullable String loss, boolean pooled) {}

  /**
   * The result of a transaction.
   *
   * @param conflict the document that prevented the commit, or null
   * @param markers the markers of the applications' transactions, if only those blocked the commit
   */
  public record Applied(List<Stored> written, @Nullable DocumentKey conflict, List<Long> markers) {}

  public StoreSession(SessionOptions options, Bodies bodies) {
    this.options = options;
    this.bodies = bodies;
    this.probe = new ConnectionProbe(options);
  }

  /** Returns the secret that identifies this client to the server. Any thread may call it. */
  UUID secret() {
    return secret;
  }

  /** Connects, and continues the session, or begins a new one if it has expired. */
  public Attached attach() throws SQLException {
    disconnect();
    return resume();
  }

  /** Like {@link #attach}, but reuses an open connection. */
  Attached resume() throws SQLException {
    SqlConnection kept = connection;
    SqlConnection opened = kept == null ? options.connect() : kept;
    connection = opened;
    if (kept == null && id != 0) {
      Presence.show(opened, options);
    }
    try {
      // A vanished cluster may be in a restore, and new rows would make the restore fail.
      boolean isNew = options.creating() && id == 0;
      boolean formerNodes = isNew && options.isOfNode() && Presence.ofAnyNode(opened, options);
      if (isNew && kept == null) {
        migrate(opened);
      }
      return attachOrCreate(opened, isNew && !formerNodes, id != 0 || formerNodes);
    } catch (SQLException e) {
      throw Schema.explained(e, opened);
    }
  }

  private Attached attachOrCreate(SqlConnection opened, boolean mayCreate, boolean hasExisted)
      throws SQLException {
    try {
      return attachOn(opened, mayCreate);
    } catch (SQLException e) {
      boolean noSchema = SqlErrors.isSchemaMissing(e);
      if (hasExisted && (noSchema || SqlErrors.is(e, SqlErrors.NOT_FOUND))) {
        throw new SQLException(
            "cluster %s is gone: restore it, or stop all nodes that have known it to begin anew"
                .formatted(options.cluster()),
            SqlErrors.NOT_FOUND,
            e);
      } else if (!mayCreate || !noSchema) {
        throw e;
      }
      Schema.create(opened);
      return attachOn(opened, true);
    }
  }

  /** Tolerates a failure, as the old schema works, too. Of two concurrent migrations, one fails. */
  private void migrate(SqlConnection opened) throws SQLException {
    try {
      List<String> applied = Schema.migrate(opened, attachTimeout());
      if (!applied.isEmpty()) {
        LOG.info(
            "cluster={} has migrated the schema pacekeeper with {}",
            options.cluster(),
            String.join(" and ", applied));
      }
    } catch (SQLException e) {
      if (!SqlErrors.isFromServer(e)) {
        throw e;
      }
      LOG.info(
          "cluster={} has not migrated the schema pacekeeper: {}",
          options.cluster(),
          SqlErrors.describe(e));
    }
  }

  private Duration attachTimeout() {
    return Ordering.natural().max(options.timeout(), MIN_ATTACH_TIMEOUT);
  }

  private Attached attachOn(SqlConnection opened, boolean mayCreate) throws SQLException {
    heardNanos = System.nanoTime();
    String role = options.isOfNode() ? "node" : "observer";
    String sql =
        Sql.call(
            "attach",
            Schema.OLDEST_VERSION,
            options.cluster(),
            mayCreate,
            role,
            secret,
            ++connections,
            options.sessionTimeout().toMillis());
    Attached attached =
        opened
            .query(
                sql,
                attachTimeout(),
                row -> new Attached(row.getLong(1), row.getString(2), opened.isPooled()))
            .get(0);
    boolean isFirst = id == 0;
    id = attached.session();
    if (isFirst) {
      Presence.show(opened, options);
    }
    options.database().hasAdmitted(opened);
    return attached;
  }

  public boolean isConnected() {
    return connection != null;
  }

  /** Begins a {@link ConnectionProbe} if one is due. It never waits. */
  public void probe() {
    SqlConnection current = connection;
    if (current != null) {
      probe.look(current);
    }
  }

  /** Makes a {@link ConnectionProbe} now, and waits briefly for it. */
  void probeNow() {
    SqlConnection current = connection;
    if (current != null) {
      probe.lookNow(current);
    }
  }

  /** Drops the connection, and keeps the session. */
  public void disconnect() {
    SqlConnection current = connection;
    if (current != null) {
      current.close();
      connection = null;
    }
  }

  /** Ends the session. Without a connection, the session is left to expire. */
  public void end() {
    try {
      query(Sql.call("detach", id, connections), row -> true);
      send(Hint.ofEndedSession(id));
    } catch (SQLException ignored) {
      // The session expires.
    } finally {
      disconnect();
    }
  }

  long nanosUntilKeepAlive() {
    Duration limit = Ordering.natural().min(options.sessionTimeout(), SqlConnection.MAX_IDLE);
    return heardNanos + limit.toNanos() / 3 - System.nanoTime();
  }

  /** Sends an empty commit if one is due to keep the session alive. Reads do not count. */
  public void keepAlive() throws SQLException {
    if (nanosUntilKeepAlive() <= 0) {
      apply(List.of());
    }
  }

  public Applied apply(List<SqlStep> steps) throws SQLException {
    String json = SqlStep.join(steps);
    long sent = System.nanoTime();
    Applied applied =
        query(Sql.call("apply", id, connections, json), row -> applied(steps, row)).get(0);
    heardNanos = sent;
    return applied;
  }

  /** Returns the highest number of a commit that any answer has shown. */
  long lastSeen() {
    return lastSeen;
  }

  /**
   * Returns the last commit that has survived a promotion, as long as the nodes can vouch for it.
   * Version 1 of the schema does not note it.
   */
  OptionalLong fork() throws SQLException {
    try {
      String steps = "[" + SqlStep.FORK.json + "]";
      return query(
              Sql.call("apply", id, connections, steps), row -> numbers(row.getString("written")))
          .get(0)
          .stream()
          .mapToLong(Long::longValue)
          .findAny();
    } catch (SQLException e) {
      if (SqlErrors.is(e, SqlErrors.UNKNOWN_STEP)) {
        return OptionalLong.empty();
      }
      throw e;
    }
  }

  private Applied applied(List<SqlStep> steps, ResultSet row) throws SQLException {
    lastSeen = Math.max(lastSeen, row.getLong("commit_number"));
    int failed = row.getInt("failed");
    if (failed >= 0) {
      return new Applied(List.of(), steps.get(failed).key, numbers(row.getString("markers")));
    }
    Iterator<Long> made = numbers(row.getString("written")).iterator();
    List<Stored> written = new ArrayList<>();
    for (SqlStep step : steps) {
      if (step.body != null) {
        long created = made.next();
        long owner = made.next();
        bodies.note(step.key, step.body);
        written.add(
            new Stored(
                step.key,
                step.version + 1,
                row.getLong("commit_number"),
                owner,
                created,
                step.body.document(),
                null));
      }
    }
    return new Applied(written, null, List.of());
  }

  /**
   * Sends a write that cannot succeed, so that the server and this JVM have prepared their code.
   */
  public void rehearse(DocumentKey key, Document document) throws SQLException {
    apply(SqlStep.of(Transaction.of(new Transaction.Set(key, -1, document)), bodies, Map.of()));
    announce(List.of());
  }

  /** Parses an array as text, because the driver would ask the server for its type. */
  private static List<Long> numbers(String array) {
    List<Long> numbers = new ArrayList<>();
    for (String number :
        Splitter.on(',').omitEmptyStrings().split(array.substring(1, array.length() - 1))) {
      numbers.add(Long.valueOf(number));
    }
    return numbers;
  }

  /**
   * Sends the hint for committed steps. Inside the commit, a full notification queue would fail the
   * commit.
   */
  public void announce(List<SqlStep> steps) throws SQLException {
    send(Hint.of(id, steps));
  }

  private void send(Hint hint) throws SQLException {
    try {
      if (hint.kinds() != 0) {
        query(hint.statement(options.cluster()), row -> true);
      }
    } catch (SQLException e) {
      if (!SqlErrors.isRefusal(e)) {
        throw e;
      }
    }
  }

  public Listing read(Selection selection) throws SQLException {
    return readChanges(selection, Long.MIN_VALUE, -1);
  }

  /**
   * Reads what was written after a commit.
   *
   * @param known how many of the caller's known documents were created up to that commit
   */
  Listing readChanges(Selection selection, long since, long known) throws SQLException {
    Listing listing = new Listing();
    query(
        Sql.call(
            "read",
            id,
            connections,
            words(selection.kinds()),
            words(selection.namedKinds()),
            selection.names(),
            since,
            known,
            bodies.maxBytes()),
        row -> listing.add(row, since, bodies));
    lastSeen = Math.max(lastSeen, listing.number);
    if (listing.complete) {
      bodies.retain(selection, listing.created.keySet());
    }
    return listing;
  }

  private static List<String> words(Set<DocumentKey.Kind> kinds) {
    return kinds.stream().map(JsonWriter::wordOf).toList();
  }

  /**
   * Returns what the transactions of an activation have committed. If a transaction is open, begins
   * to end it, and returns nothing.
   */
  Optional<Map<String, String>> settle(String instance, long token) throws SQLException {
    record Found(@Nullable String committed, long marker) {}
    Found found =
        query(
                Sql.call("settle", id, connections, instance, token),
                row -> new Found(row.getString(1), row.getLong(2)))
            .get(0);
    if (found.committed() == null) {
      evict(List.of(found.marker()));
    } else {
      apply(List.of()); // Those commits have no number. A replica with this one has them.
    }
    return Optional.ofNullable(found.committed()).map(Overlay::read);
  }

  /** Begins to end the transactions with these markers. */
  void evict(List<Long> markers) throws SQLException {
    query(Sql.call("evict", markers), row -> true);
  }

  /** Begins to end the transactions of these instances with these tokens. */
  void evictActivations(Map<String, Long> tokens) throws SQLException {
    apply(List.of()); // A commit that only waits for a replica is done after this one.
    evictNamed(tokens);
  }

  /**
   * Begins to end the transactions of the incarnations whose leases a commit has ended. Their
   * resources may have no successor, or one that waits for another service.
   *
   * @return whether there was such a transaction
   */
  public boolean evictIncarnations(List<Stored> written) throws SQLException {
    Map<String, Long> ended = new HashMap<>();
    for (Stored stored : written) {
      if (stored.document() instanceof LeaseDocument lease && lease.state().isOver()) {
        ended.put(lease.incarnation(), 0L);
      }
    }
    try {
      return !ended.isEmpty() && evictNamed(ended);
    } catch (SQLException e) {
      if (SqlErrors.isRefusal(e)) {
        return false; // A successor reports the missing privilege.
      }
      throw e;
    }
  }

  private boolean evictNamed(Map<String, Long> tokens) throws SQLException {
    StringJoiner call = new StringJoiner(", ", "select pacekeeper.evict(array[", "])");
    tokens.forEach(
        (name, token) -> call.add("(" + Sql.call("marker", options.cluster(), name, token) + ")"));
    return query(call.toString(), row -> row.getLong(1)).get(0) > 0;
  }

  public <T> List<T> query(String sql, SqlConnection.RowReader<T> reader) throws SQLException {
    SqlConnection current = connection;
    if (current == null) {
      throw new SQLException("there is no connection");
    }
    return current.query(sql, options.timeout(), reader);
  }
}
