package io.pacekeeper.zookeeper.companion;

import io.pacekeeper.store.Credentials;
import io.pacekeeper.store.companion.SystemProperties;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The settings that a node passes to its companion, so that the companion connects to ZooKeeper as
 * the node does.
 *
 * @param node the node's name
 * @param options the cluster's location and connection settings
 */
public record CompanionSettings(String node, ZooKeeperOptions options) {
  private static final String NODE = "node";
  private static final String SERVERS = "servers";
  private static final String CHROOT = "chroot";
  private static final String CLUSTER = "cluster";
  private static final String SESSION_TIMEOUT = "session-timeout";
  private static final String CREDENTIALS = "credentials";
  private static final String IDENTITY = "identity.";
  private static final String PROPERTY = "property.";

  /** Returns the settings as text, with this JVM's system properties for ZooKeeper's client. */
  public SortedMap<String, String> toMap() {
    SortedMap<String, String> map = new TreeMap<>();
    map.put(NODE, node);
    map.put(SERVERS, options.connectString());
    map.put(CHROOT, options.chroot());
    map.put(CLUSTER, options.cluster());
    map.put(SESSION_TIMEOUT, options.sessionTimeout().toString());
    Credentials credentials = options.credentials();
    if (credentials != null) {
      map.put(CREDENTIALS, Base64.getEncoder().encodeToString(credentials.token()));
    }
    int count = 0;
    for (String identity : options.identities()) {
      map.put(IDENTITY + count++, identity);
    }
    options.properties().forEach((name, value) -> map.put(PROPERTY + name, value));
    SystemProperties.addTo(map, List.of("zookeeper.", "jute.", "io.netty.handler.ssl."));
    // The companion lacks the native library of OpenSSL, so it keeps the JDK's TLS.
    map.keySet().removeIf(name -> name.endsWith(".zookeeper.ssl.sslProvider"));
    return map;
  }

  /** Parses the result of {@link #toMap}, and sets its system properties in this JVM. */
  public static CompanionSettings of(SortedMap<String, String> map) {
    ZooKeeperOptions options =
        ZooKeeperOptions.of(required(map, SERVERS), required(map, CLUSTER))
            .withChroot(required(map, CHROOT))
            .withSessionTimeout(Duration.parse(required(map, SESSION_TIMEOUT)))
            .withoutCreating();
    String credentials = map.get(CREDENTIALS);
    if (credentials != null) {
      options =
          options.withCredentials(Credentials.ofToken(Base64.getDecoder().decode(credentials)));
    }
    SystemProperties.setFrom(map);
    List<String> identities = new ArrayList<>();
    for (var entry : map.entrySet()) {
      String name = entry.getKey();
      if (name.startsWith(IDENTITY)) {
        identities.add(entry.getValue());
      } else if (name.startsWith(PROPERTY)) {
        options = options.withProperty(name.substring(PROPERTY.length()), entry.getValue());
      }
    }
    return new CompanionSettings(required(map, NODE), options.withIdentities(identities));
  }

  private static String required(SortedMap<String, String> map, String name) {
    String value = map.get(name);
    if (value == null) {
      throw new IllegalArgumentException("the companion got no value for " + name);
    }
    return value;
  }
}
