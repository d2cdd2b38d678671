package io.pacekeeper.store;

import java.time.Duration;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings for connecting to a cluster. A null value selects the store's default.
 *
 * @param address ZooKeeper's servers as {@code host:port,host:port}, a JDBC URL, or {@code
 *     scheme://...} for another store
 * @param chroot the path in the store that holds the clusters
 * @param cluster the cluster's name; can be null if there is only one cluster
 * @param credentials the user and password
 * @param timeout how long connecting and each request may take
 * @param properties options of the store's client library
 * @param noCredentials whether the user has agreed to a cluster without credentials, which
 *     everybody can access
 */
public record StoreSettings(
    String address,
    @Nullable String chroot,
    @Nullable String cluster,
    @Nullable Credentials credentials,
    @Nullable Duration timeout,
    Map<String, String> properties,
    boolean noCredentials) {
  private static final Pattern SCHEME =
      Pattern.compile("(?is)\\s*(jdbc:[a-z][\\w-]*|[a-z][a-z0-9]*(?=://)).*");
  private static final String DEFAULT_SCHEME = "zookeeper";

  public StoreSettings {
    properties = Map.copyOf(properties);
  }

  public StoreSettings(
      String address,
      @Nullable String chroot,
      @Nullable String cluster,
      @Nullable Credentials credentials,
      @Nullable Duration timeout,
      Map<String, String> properties) {
    this(address, chroot, cluster, credentials, timeout, properties, /* noCredentials= */ false);
  }

  /**
   * Returns a copy with {@code noCredentials} set to {@code accepted}.
   *
   * @throws IllegalArgumentException if {@code accepted} is true, but the store always needs
   *     credentials
   */
  public StoreSettings withNoCredentials(boolean accepted) {
    if (accepted && !provider().hasOpenClusters()) {
      throw new IllegalArgumentException(
          "no-credentials is only for ZooKeeper, because a cluster in this store is never open: leave it out");
    }
    return new StoreSettings(address, chroot, cluster, credentials, timeout, properties, accepted);
  }

  /** Returns a copy with these credentials. */
  public StoreSettings with(Credentials other) {
    return new StoreSettings(address, chroot, cluster, other, timeout, properties, noCredentials);
  }

  /**
   * Returns the store that the address names.
   *
   * @throws IllegalArgumentException if its module is not on the class path
   */
  public StoreProvider provider() {
    Matcher named = SCHEME.matcher(address);
    String scheme = named.matches() ? named.group(1) : DEFAULT_SCHEME;
    for (StoreProvider provider :
        ServiceLoader.load(StoreProvider.class, StoreProvider.class.getClassLoader())) {
      if (provider.scheme().equals(scheme)) {
        return provider;
      }
    }
    if (scheme.equals("jdbc:postgresql")) {
      throw new IllegalArgumentException(
          "the store PostgreSQL was not found: add io.pacekeeper:ha-postgresql, and keep its META-INF/services if you merge jars");
    }
    if (scheme.equals("standalone")) {
      throw new IllegalArgumentException(
          "a standalone node, and so the node of a test, needs io.pacekeeper:ha-zookeeper: add it");
    }
    throw new IllegalArgumentException(
        !scheme.equals(DEFAULT_SCHEME)
            ? "there is no store of the kind '%s': for ZooKeeper, write the servers as host:port,host:port; for PostgreSQL, jdbc:postgresql://host:port/database"
                .formatted(scheme)
            : "the store ZooKeeper was not found: name another, as with pacekeeper.store=datasource, or add io.pacekeeper:ha-zookeeper and keep its META-INF/services if you merge jars");
  }

  /** Connects to the cluster. See {@link StoreProvider#connect}. */
  public ClusterClient connect() {
    return provider().connect(this, false);
  }

  /** Leaves out the address and the properties, which may hold a password. */
  @Override
  public String toString() {
    return "StoreSettings[cluster=" + cluster + "]";
  }
}
