package io.pacekeeper.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.StringUtils;

/**
 * The store that the properties name.
 *
 * @param login that of the application's data source, if the store is that database
 */
record ClusterStore(String address, @Nullable DataSourceLogin login) {
  private static final String POSTGRESQL = "jdbc:postgresql:";

  static ClusterStore of(PacekeeperProperties given, BeanFactory beans) {
    String store = Objects.requireNonNullElse(given.store(), "").strip();
    if (store.isEmpty() || store.equalsIgnoreCase("zookeeper")) {
      return new ClusterStore(given.address(), null);
    } else if (!store.startsWith(POSTGRESQL) && !store.equalsIgnoreCase("datasource")) {
      throw new IllegalArgumentException(
          "pacekeeper.store names no store: set it to zookeeper, datasource or jdbc:postgresql://HOST/DATABASE");
    } else if (StringUtils.hasText(given.connectString())
        || StringUtils.hasText(given.standaloneFolder())) {
      throw new IllegalArgumentException(
          "pacekeeper.store and pacekeeper.%s are both set, but a cluster has one store: remove one of them, or make it empty"
              .formatted(
                  StringUtils.hasText(given.connectString()) ? "servers" : "standalone-folder"));
    } else if (store.startsWith(POSTGRESQL)) {
      return new ClusterStore(store, null);
    }
    DataSourceLogin login = DataSourceLogin.in(beans);
    String url = login.url().orElse("");
    if (!url.startsWith(POSTGRESQL)) {
      throw new IllegalArgumentException(
          "pacekeeper.store is datasource, but the DataSource %s: set pacekeeper.store to jdbc:postgresql://HOST/DATABASE, and the login in pacekeeper.user and pacekeeper.password; %s"
              .formatted(
                  url.isEmpty()
                      ? "does not reveal its URL"
                      : "is for " + DataSourceLogin.scheme(url),
                  DataSourceLogin.IN_A_TEST));
    }
    return new ClusterStore(url, login);
  }

  /** Returns the properties that the data source has for its driver now. */
  Map<String, String> borrowed(boolean withLogin) {
    if (login == null) {
      return Map.of();
    }
    return withLogin ? login.properties() : login.propertiesWithoutLogin();
  }

  /** Warns if neither the pool, the URL nor the node's own properties tell how to use TLS. */
  void warnOfHiddenTls(Map<String, String> own) {
    String pool = login == null ? null : login.hidingPool().orElse(null);
    if (pool != null && !address.contains("sslmode=") && !own.containsKey("sslmode")) {
      LoggerFactory.getLogger(ClusterStore.class)
          .warn(
              "The properties of {} cannot be read, so the node's connections may lack its TLS settings: put sslmode and the others into the URL, or set them like pacekeeper.client.sslmode",
              pool);
    }
  }

  /** Returns the address for the page, whose visitors bring their own login. */
  String addressForVisitors() {
    if (login == null) {
      return address;
    }
    String[] parts = address.split("\\?", 2);
    StringJoiner whole = new StringJoiner("&", parts[0] + "?", "");
    login
        .propertiesWithoutLogin()
        .forEach((name, value) -> whole.add(name + "=" + URLEncoder.encode(value, UTF_8)));
    return whole.add(parts.length == 1 ? "" : parts[1]).toString();
  }

  /** Leaves out the address, which may hold a password. */
  @Override
  public String toString() {
    return "ClusterStore";
  }
}
