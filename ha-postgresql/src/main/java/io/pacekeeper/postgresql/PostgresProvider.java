package io.pacekeeper.postgresql;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Names;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.postgresql.connection.Connector;
import io.pacekeeper.postgresql.connection.Database;
import io.pacekeeper.postgresql.connection.SqlErrors;
import io.pacekeeper.postgresql.store.SqlStep;
import io.pacekeeper.postgresql.tool.PasswordCheck;
import io.pacekeeper.postgresql.tool.PostgresClient;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreProvider;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.store.json.UnknownFields;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Offers PostgreSQL to {@code pk}, the web page and the Spring Boot starter. */
@ToolApi
public final class PostgresProvider implements StoreProvider {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  @Override
  public String scheme() {
    return "jdbc:postgresql";
  }

  @Override
  public boolean hasOpenClusters() {
    return false;
  }

  @Override
  public void check(StoreSettings settings) {
    database(settings);
    timeout(settings);
  }

  @Override
  public ClusterClient connect(StoreSettings settings, boolean create) {
    return PostgresClient.connect(
        database(settings), settings.cluster(), create, timeout(settings));
  }

  @Override
  public boolean exists(StoreSettings settings) {
    return PostgresClient.exists(
        database(settings), Objects.requireNonNull(settings.cluster()), timeout(settings));
  }

  /** The login in the URL is that of the process, and no visitor gets it. */
  @Override
  public @Nullable ClusterClient logIn(StoreSettings settings) {
    if (settings.credentials() == null) {
      return null;
    }
    Database database = database(settings);
    try {
      // With trust, peer or a certificate the server would take any password.
      if (!PasswordCheck.isAsked(database, timeout(settings))) {
        return null;
      }
      return PostgresClient.connect(database, settings.cluster(), false, timeout(settings));
    } catch (HaException e) {
      if (e.getCause() instanceof SQLException cause && SqlErrors.isLoginRefused(cause)) {
        return null;
      }
      throw e;
    }
  }

  @Override
  public void checkSize(
      StoreSettings settings,
      Transaction commit,
      Map<DocumentKey, UnknownFields> fields,
      int users) {
    SqlStep.checkSize(commit, fields);
  }

  @Override
  public NodeBuilder<?> node(NodeConnection connection) {
    PostgresNode.Builder builder = new PostgresNode.Builder(database(connection.store()));
    Optional.ofNullable(connection.store().cluster()).ifPresent(builder::cluster);
    Optional.ofNullable(connection.sessionTimeout()).ifPresent(builder::sessionTimeout);
    Optional.ofNullable(connection.companionLog()).ifPresent(builder::companionLog);
    return builder.properties(connection.borrowed());
  }

  private static Database database(StoreSettings settings) {
    if (settings.chroot() != null) {
      throw new IllegalArgumentException(
          "PostgreSQL has no chroot: leave it out, and tell clusters apart by their names");
    }
    Optional.ofNullable(settings.cluster()).ifPresent(name -> Names.requireValid("cluster", name));
    settings.properties().keySet().forEach(Connector::requireFree);
    Database database = Database.of(settings.address()).with(settings.properties());
    Credentials login = settings.credentials();
    return login == null ? database : database.with(login);
  }

  private static Duration timeout(StoreSettings settings) {
    Duration timeout = Objects.requireNonNullElse(settings.timeout(), DEFAULT_TIMEOUT);
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException(
          "the timeout must be longer than zero, but it is " + Durations.format(timeout));
    }
    return timeout;
  }
}
