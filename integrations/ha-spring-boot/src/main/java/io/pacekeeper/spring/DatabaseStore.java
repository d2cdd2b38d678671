package io.pacekeeper.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.postgresql.PostgresProvider;
import io.pacekeeper.runtime.NodeSetup;
import io.pacekeeper.zookeeper.ConnectionSettings;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.net.URLEncoder;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.StringUtils;

/** The database that {@code pacekeeper.store} names. */
final class DatabaseStore {
  private static final String POSTGRESQL = "jdbc:postgresql:";

  private final String url;
  private final Supplier<Map<String, String>> properties;

  private DatabaseStore(String url, Supplier<Map<String, String>> properties) {
    this.url = url;
    this.properties = properties;
  }

  /** Returns the database, or nothing if the store is ZooKeeper. */
  static Optional<DatabaseStore> of(PacekeeperProperties given, BeanFactory beans) {
    String store = Objects.requireNonNullElse(given.store(), "").strip();
    if (store.isEmpty() || store.equalsIgnoreCase("zookeeper")) {
      return Optional.empty();
    } else if (!store.startsWith(POSTGRESQL) && !store.equalsIgnoreCase("datasource")) {
      throw new IllegalArgumentException(
          "pacekeeper.store names no store: set it to zookeeper, datasource or jdbc:postgresql://HOST/DATABASE");
    } else if (StringUtils.hasText(given.servers())
        || StringUtils.hasText(given.standaloneFolder())) {
      throw new IllegalArgumentException(
          "pacekeeper.store and pacekeeper.%s are both set, but a cluster has one store: remove one of them, or make it empty"
              .formatted(StringUtils.hasText(given.servers()) ? "servers" : "standalone-folder"));
    } else if (store.startsWith(POSTGRESQL)) {
      return Optional.of(new DatabaseStore(store, Map::of));
    }
    DataSourceLogin login = DataSourceLogin.in(beans);
    String url = login.url().orElse("");
    if (!url.startsWith(POSTGRESQL)) {
      throw new IllegalArgumentException(
          "pacekeeper.store is datasource, but the DataSource %s: set pacekeeper.store to jdbc:postgresql://HOST/DATABASE"
              .formatted(url.isEmpty() ? "does not reveal its URL" : "is for " + scheme(url)));
    }
    return Optional.of(new DatabaseStore(url, login::properties));
  }

  private static String scheme(String url) {
    return url.replaceFirst("(?s)^(\\w*:?[\\w-]*).*", "$1");
  }

  /** Builds the node that a builder describes, in this database. */
  HaNode build(ZooKeeperNode.Builder builder) {
    ConnectionSettings given = ConnectionSettings.of(builder, url);
    given.store().provider().check(given.store()); // It names a missing dependency.
    return WithModule.build(builder, given, properties);
  }

  /** Returns the address for the page, whose visitors bring their own login. */
  String address() {
    String[] parts = url.split("\\?", 2);
    StringJoiner address = new StringJoiner("&", parts[0] + "?", "");
    properties
        .get()
        .forEach(
            (name, value) -> {
              if (!name.equals("user") && !name.equals("password")) {
                address.add(name + "=" + URLEncoder.encode(value, UTF_8));
              }
            });
    return address.add(parts.length == 1 ? "" : parts[1]).toString();
  }

  /**
   * Returns the kind of database of a URL, if that is certainly not this one. Names prove nothing
   * behind a pooler.
   */
  static Optional<String> otherKind(String url) {
    return url.contains(":postgresql:") ? Optional.empty() : Optional.of(scheme(url));
  }

  /** Only this class needs ha-postgresql. */
  private static final class WithModule {
    static HaNode build(
        ZooKeeperNode.Builder builder,
        ConnectionSettings given,
        Supplier<Map<String, String>> properties) {
      PostgresNode.Builder store =
          PostgresProvider.node(given.store())
              .properties(properties)
              .sessionTimeout(given.sessionTimeout());
      Optional.ofNullable(given.companionLog()).ifPresent(store::companionLog);
      return NodeSetup.build(builder, store);
    }
  }
}
