package io.pacekeeper.postgresql.tool;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.StoreUnreachableException;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.postgresql.connection.Connector;
import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.postgresql.connection.Schema;
import io.pacekeeper.postgresql.connection.Sql;
import io.pacekeeper.postgresql.connection.SqlConnection;
import io.pacekeeper.postgresql.connection.SqlErrors;
import io.pacekeeper.postgresql.connection.StoreThreads;
import io.pacekeeper.postgresql.store.PostgresLayer;
import io.pacekeeper.postgresql.store.SessionOptions;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.runtime.admin.StoreConnection;
import io.pacekeeper.runtime.admin.Waiting;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterFollower;
import io.pacekeeper.store.ClusterNames;
import io.pacekeeper.store.json.UnknownFields;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Connects a tool to a cluster in PostgreSQL. */
public final class PostgresClient implements ClusterClient {
  private final SessionOptions options;
  private final PostgresLayer layer;
  private final StoreConnection store;

  private PostgresClient(SessionOptions options) {
    this.options = options;
    this.layer = new PostgresLayer(options);
    this.store =
        new StoreConnection(
            layer::execute,
            layer.stack(),
            options.database().toString(),
            layer::cause,
            options.timeout(),
            Waiting.inRealTime(Clock.system()::now));
  }

  /**
   * Connects to a cluster.
   *
   * @param cluster its name, or null for the only one
   * @param create whether to create the schema and the cluster if they are missing
   */
  public static PostgresClient connect(
      Database database, @Nullable String cluster, boolean create, Duration timeout) {
    String name = find(database, cluster, create, timeout);
    PostgresClient client =
        new PostgresClient(SessionOptions.ofTool(database, name, create, timeout));
    try {
      client.layer.start(client.store);
      client.store.awaitConnected();
      return client;
    } catch (RuntimeException e) {
      client.close();
      throw e;
    }
  }

  /** Returns whether a cluster exists. Throws if it does not, and the login could not create it. */
  public static boolean exists(Database database, String cluster, Duration timeout) {
    try (SqlConnection connection = Connector.open(database, timeout, StoreThreads.DAEMONS)) {
      try {
        return connection
            .query(Sql.call("clusters"), timeout, row -> row.getString("cluster"))
            .contains(cluster);
      } catch (SQLException e) {
        if (!SqlErrors.isSchemaMissing(e)) {
          throw Schema.explained(e, connection);
        }
      }
      Schema.requireRightToCreate(connection);
      return false;
    } catch (SQLException e) {
      throw failure(database, e);
    }
  }

  /** This also finds the primary, which may take a timeout for each server. */
  private static String find(
      Database database, @Nullable String cluster, boolean create, Duration timeout) {
    try (SqlConnection connection = Connector.open(database, timeout, StoreThreads.DAEMONS)) {
      if (create && cluster != null) {
        return cluster;
      }
      Map<String, Boolean> readable = new TreeMap<>();
      try {
        connection
            .query(Sql.call("clusters"), timeout, PostgresClient::readable)
            .forEach(readable::putAll);
      } catch (SQLException e) {
        if (!SqlErrors.isSchemaMissing(e)) {
          throw Schema.explained(e, connection);
        }
      }
      String name =
          ClusterNames.choose(
              cluster,
              List.copyOf(readable.keySet()),
              database.toString(),
              "check that the nodes use this database");
      if (!readable.getOrDefault(name, false)) {
        throw new SQLException(
            "the login has no role in cluster " + name + ": give it one with pk access grant",
            SqlErrors.DENIED);
      }
      return name;
    } catch (SQLException e) {
      throw failure(database, e);
    }
  }

  private static Map<String, Boolean> readable(ResultSet row) throws SQLException {
    return Map.of(row.getString("cluster"), row.getBoolean("readable"));
  }

  static HaException failure(Database database, SQLException e) {
    return SqlErrors.needsRepair(e)
        ? new HaException(database + " refuses: " + SqlErrors.describe(e), e)
        : new StoreUnreachableException(
            database + " cannot be reached: " + SqlErrors.describe(e), e);
  }

  @Override
  public String cluster() {
    return options.cluster();
  }

  @Override
  public StoreConnection store() {
    return store;
  }

  @Override
  public ClusterFollower follower() {
    return new ClusterFollower(
        options.database().toString(),
        options.timeout(),
        filter -> new PostgresLayer(options, filter));
  }

  @Override
  public boolean mayRead() {
    try {
      return query(Sql.call("clusters"), PostgresClient::readable)
          .contains(Map.of(cluster(), true));
    } catch (HaException e) {
      if (layer.isLoginRefused()) {
        return false;
      }
      throw e;
    }
  }

  @Override
  public boolean isOpen() {
    return false;
  }

  @Override
  public UnknownFields unknownFields(Stored read) {
    return layer.unknownFields(read.key());
  }

  @Override
  public WriteResult writeCopies(Transaction transaction, Map<DocumentKey, UnknownFields> fields) {
    List<Transaction.Step> steps = new ArrayList<>();
    for (Transaction.Step step : transaction.steps()) {
      if (step instanceof Transaction.Set set && set.document() instanceof CheckpointsDocument) {
        // A copy also replaces what transactions have saved, which no Set may do.
        steps.add(new Transaction.Delete(set.key(), set.version()));
        steps.add(new Transaction.Create(set.key(), set.document()));
      } else {
        steps.add(step);
      }
    }
    CompletableFuture<Input.FromLayer> answer = new CompletableFuture<>();
    layer.commit(
        new Effect.Commit(0, new Transaction(steps, transaction.leases())),
        fields,
        answer::complete);
    return WriteResult.of(store.await(answer));
  }

  @Override
  public SortedMap<String, AccessDocument.Role> users() {
    SortedMap<String, AccessDocument.Role> users = new TreeMap<>();
    roles().list().forEach(holder -> users.put(holder.login(), holder.role()));
    return users;
  }

  @Override
  public void markLoss() {
    store.await(layer.markLoss());
  }

  public PostgresRoles roles() {
    return new PostgresRoles(this);
  }

  /** Reads the settings of the server that matter to a cluster. */
  public ServerFacts facts() {
    boolean asked = PasswordCheck.isAsked(options.database(), options.timeout());
    return query(ServerFacts.query(cluster()), row -> ServerFacts.of(row, layer.isPooled(), asked))
        .get(0);
  }

  <T> List<T> query(String sql, SqlConnection.RowReader<T> reader) {
    return store.await(layer.ask(session -> session.query(sql, reader)));
  }

  @Override
  public void close() {
    layer.close();
  }
}
