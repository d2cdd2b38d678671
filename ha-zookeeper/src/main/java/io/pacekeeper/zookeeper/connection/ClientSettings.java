package io.pacekeeper.zookeeper.connection;

import java.util.Map;
import org.apache.zookeeper.client.ZKClientConfig;

/**
 * The settings of ZooKeeper's client. To learn the names of its system properties, ZooKeeper before
 * 3.9.6 sets up TLS and reads all certificates of the JDK. That delays a node and its companion, so
 * it is skipped if no such property is set.
 */
final class ClientSettings extends ZKClientConfig {
  ClientSettings(Map<String, String> properties) {
    properties.forEach(this::setProperty);
  }

  @Override
  protected void handleBackwardCompatibility() {
    for (String name : System.getProperties().stringPropertyNames()) {
      if (name.startsWith("zookeeper.") || name.startsWith("jute.") || name.equals(JGSS_NATIVE)) {
        super.handleBackwardCompatibility();
        return;
      }
    }
  }
}
