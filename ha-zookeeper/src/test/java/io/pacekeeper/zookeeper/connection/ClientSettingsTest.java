package io.pacekeeper.zookeeper.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.Properties;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.common.ZKConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("replaces the system properties")
class ClientSettingsTest {
  private final Properties before = System.getProperties();

  @BeforeEach
  void nothingIsSetForZooKeeper() {
    Properties plain = new Properties();
    before.stringPropertyNames().stream()
        .filter(name -> !name.matches("(zookeeper|jute)\\..*"))
        .forEach(name -> plain.setProperty(name, before.getProperty(name)));
    System.setProperties(plain);
  }

  @AfterEach
  void restore() {
    System.setProperties(before);
  }

  /** Asks ZooKeeper for its names, so that a new version cannot add one unnoticed. */
  @Test
  void eachSystemPropertyThatZooKeeperReadsHasItsEffectAlone() throws ReflectiveOperationException {
    Field known = ZKConfig.class.getDeclaredField("properties");
    known.setAccessible(true);
    Map<?, ?> defaults = (Map<?, ?>) known.get(new ZKClientConfig());
    assertThat(defaults.values()).containsOnlyNulls();

    for (Object key : defaults.keySet()) {
      String name = (String) key;
      System.setProperty(name, "1");
      assertThat(new ClientSettings(Map.of()).getProperty(name)).as(name).isEqualTo("1");
      assertThat(new ClientSettings(Map.of(name, "2")).getProperty(name)).as(name).isEqualTo("2");
      System.clearProperty(name);
    }
  }
}
