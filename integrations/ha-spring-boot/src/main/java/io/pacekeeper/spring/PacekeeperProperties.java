package io.pacekeeper.spring;

import io.pacekeeper.api.Companion;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.Credentials;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The properties of the application's node. A null value means the default of {@link NodeBuilder}
 * or of the store.
 *
 * @param enabled whether the application has a node
 * @param store {@code zookeeper}, {@code datasource}, or the JDBC URL of a PostgreSQL
 * @param servers the ZooKeeper servers, as {@code host:port,host:port} or a list, and optionally a
 *     path
 * @param standaloneFolder the folder of a node that is a cluster by itself, in place of servers
 * @param cluster the name of the cluster; by default that of the application
 * @param node the name of the node; by default that of the host
 * @param application the name of the application that declares the resources
 * @param applicationVersion the version of its declarations. Not {@code version}, because builds
 *     and images use {@code pacekeeper.version} for the version of the library
 * @param lease the length of the node's lease
 * @param peerPort the UDP port on which nodes keep each other's leases
 * @param peerBindAddress the local address of that port
 * @param peerAddress where other nodes reach that port
 * @param outageLimit how long a node with that port may run without the store
 * @param companion whether the node has a companion
 * @param companionLog the folder in which the companion logs
 * @param drainTimeout how long a leaving node waits until the cluster has moved its services
 * @param readTimeout how long a status waits for the store
 * @param startupDelay how long the first node waits for others before it starts anything
 * @param awaitSetup whether the node waits until an administrator has set up the cluster
 * @param warmup whether the node rehearses failovers in memory after it has joined
 * @param jobThreads how many jobs run at once, whatever the size of the connection pool
 * @param chroot the parent path of all clusters in ZooKeeper
 * @param sessionTimeout how long the store keeps the session of a silent node
 * @param user the name by which the node authenticates
 * @param password its password
 * @param credentialsFile a file that has both, as {@code user:password}
 * @param noCredentials whether the cluster may be open to everybody who reaches ZooKeeper
 * @param attributes the node's attributes, by name
 * @param capacity the node's capacity, by name
 * @param client properties of this node's ZooKeeper client or JDBC driver, by name
 * @param clusterProperties the properties of the cluster that the application declares, by name
 */
@ConfigurationProperties("pacekeeper")
record PacekeeperProperties(
    @DefaultValue("true") boolean enabled,
    @Nullable String store,
    @Nullable List<String> servers,
    @Nullable String standaloneFolder,
    @Nullable String cluster,
    @Nullable String node,
    @DefaultValue("default") String application,
    @DefaultValue("1") long applicationVersion,
    @Nullable Duration lease,
    @Nullable Integer peerPort,
    @Nullable String peerBindAddress,
    @Nullable String peerAddress,
    @Nullable Duration outageLimit,
    @Nullable Companion companion,
    @Nullable String companionLog,
    @Nullable Duration drainTimeout,
    @Nullable Duration readTimeout,
    @Nullable Duration startupDelay,
    @Nullable Boolean awaitSetup,
    @Nullable Boolean warmup,
    @Nullable Integer jobThreads,
    @Nullable String chroot,
    @Nullable Duration sessionTimeout,
    @Nullable String user,
    @Nullable String password,
    @Nullable String credentialsFile,
    @DefaultValue("false") boolean noCredentials,
    @DefaultValue Map<String, String> attributes,
    @DefaultValue Map<String, Integer> capacity,
    @DefaultValue Map<String, String> client,
    @DefaultValue Map<String, String> clusterProperties) {

  /** The name of the property source of {@link AutoConfigureTestNode}. */
  static final String OF_A_TEST = "pacekeeperTestNode";

  /** Returns whether the node is that of a test, which has none of the secrets of production. */
  static boolean isOfATest(Environment environment) {
    return environment instanceof ConfigurableEnvironment known
        && known.getPropertySources().contains(OF_A_TEST);
  }

  /**
   * Returns the folder of a standalone node, or null. An empty value lets a profile unset either.
   */
  private @Nullable Path folder() {
    if (standaloneFolder == null || standaloneFolder.isBlank()) {
      return null;
    } else if (StringUtils.hasText(connectString())) {
      throw new IllegalArgumentException(
          "pacekeeper.standalone-folder and pacekeeper.servers are both set, but a standalone node would run every service beside that cluster: remove one of them, or make it empty");
    }
    return Path.of(standaloneFolder);
  }

  /** Returns the address of the cluster's store, unless that is a database. */
  String address() {
    Path folder = folder();
    if (folder != null) {
      return "standalone://" + folder;
    }
    return servers == null || (connectString().isBlank() && StringUtils.hasText(store))
        ? "localhost:2181"
        : connectString();
  }

  /** Returns the servers as a comma-separated connect string, which is empty if there are none. */
  String connectString() {
    return servers == null ? "" : String.join(",", servers);
  }

  /** Returns how the node connects to its store. */
  NodeConnection connection(ClusterStore at, Environment environment) {
    if (connectString().contains("://")) {
      throw new IllegalArgumentException(
          "pacekeeper.servers is a URL: write the servers of ZooKeeper as host:port,host:port, or set pacekeeper.store");
    }
    boolean real = !isOfATest(environment);
    Credentials own = real ? credentials() : null;
    return new NodeConnection(
        new StoreSettings(at.address(), chroot, null, own, null, real ? client : Map.of())
            .withNoCredentials(noCredentials),
        sessionTimeout,
        companionLog == null ? null : Path.of(companionLog),
        () -> at.borrowed(own == null));
  }

  /** Sets the options that every store has. */
  void applyTo(NodeBuilder<?> builder, Environment environment) {
    name(builder, cluster == null ? environment.getProperty("spring.application.name") : cluster);
    builder.application(application, applicationVersion);
    set(lease, builder::lease);
    set(companion, builder::companion);

    set(drainTimeout, builder::drainTimeout);
    set(readTimeout, builder::readTimeout);
    set(startupDelay, builder::startupDelay);
    set(awaitSetup, builder::awaitSetup);
    set(warmup, builder::warmup);
    set(jobThreads, builder::jobThreads);

    attributes.forEach(builder::attribute);
    capacity.forEach(builder::capacity);
    clusterProperties.forEach((name, value) -> clusterProperty(builder, name, value));
    if (!isOfATest(environment)) {
      setPeers(builder);
    }
  }

  /**
   * Declares a cluster property. If the value {@code false} is refused, tries {@code off}, because
   * YAML turns an unquoted {@code off} into {@code false}.
   */
  private static void clusterProperty(NodeBuilder<?> builder, String name, String value) {
    try {
      builder.clusterProperty(name, value);
    } catch (IllegalArgumentException refused) {
      if (!value.equals("false")) {
        throw refused;
      }
      builder.clusterProperty(name, "off");
    }
  }

  private void name(NodeBuilder<?> builder, @Nullable String name) {
    if (folder() != null) {
      // Not the name of the host, which changes with the network of a laptop.
      set(name, builder::cluster);
      set(node, builder::node);
    } else if (name == null || name.isBlank()) {
      throw new IllegalArgumentException(
          "the cluster has no name: set pacekeeper.cluster or spring.application.name");
    } else {
      try {
        builder.cluster(name);
      } catch (IllegalArgumentException e) {
        throw cluster != null
            ? e
            : new IllegalArgumentException(
                "spring.application.name cannot name the cluster, so set pacekeeper.cluster: "
                    + e.getMessage(),
                e);
      }
      builder.node(node == null ? host() : node);
    }
  }

  /** Empty values let a standalone profile unset them. */
  private void setPeers(NodeBuilder<?> builder) {
    set(peerPort, builder::peerPort);
    set(StringUtils.hasText(peerBindAddress) ? peerBindAddress : null, builder::peerBindAddress);
    set(StringUtils.hasText(peerAddress) ? peerAddress : null, builder::peerAddress);
    set(outageLimit, builder::outageLimit);
  }

  private @Nullable Credentials credentials() {
    if ((user == null) != (password == null)) {
      throw new IllegalArgumentException(
          "pacekeeper.user and pacekeeper.password belong together: set both or neither");
    }
    if (user != null && password != null) {
      return Credentials.of(user, password.toCharArray());
    }
    // An empty value lets a profile for development unset the file of production.
    if (credentialsFile == null || credentialsFile.isEmpty()) {
      return Credentials.from(System.getenv());
    }
    // A standalone node ignores a missing file, because a development profile inherits this
    // property from production, whose file is not on the developer's machine.
    boolean absent = folder() != null && !Files.isRegularFile(Path.of(credentialsFile));
    return absent ? null : Credentials.read(Path.of(credentialsFile));
  }

  private static <T> void set(@Nullable T value, Consumer<T> option) {
    if (value != null) {
      option.accept(value);
    }
  }

  private static String host() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      // Not before: an image may set the variable to something else, and a node must keep its name.
      String name = System.getenv("HOSTNAME");
      if (name != null && !name.isBlank()) {
        return name;
      }
      throw new IllegalArgumentException(
          "the node has no name, because the host's name does not resolve and HOSTNAME is not set: set pacekeeper.node",
          e);
    }
  }

  /** Omits the password, and also the addresses, because they may contain a password. */
  @Override
  public String toString() {
    return "PacekeeperProperties[cluster=%s, node=%s]".formatted(cluster, node);
  }
}
