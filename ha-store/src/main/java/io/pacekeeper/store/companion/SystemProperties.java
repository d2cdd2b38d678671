package io.pacekeeper.store.companion;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Map;

/** Hands the system properties that affect connections from a node to its companion. */
public final class SystemProperties {
  private static final String SETTING = "system.";
  private static final List<String> OF_JAVA =
      List.of("java.security.", "javax.net.ssl.", "javax.security.", "sun.security.");

  private SystemProperties() {}

  /**
   * Adds system properties of this JVM to a companion's settings: the properties for Java's
   * security and TLS, and the properties with one of these prefixes.
   */
  public static void addTo(Map<String, String> settings, List<String> prefixes) {
    for (String name : System.getProperties().stringPropertyNames()) {
      for (String prefix : Iterables.concat(OF_JAVA, prefixes)) {
        String value = name.startsWith(prefix) ? System.getProperty(name) : null;
        if (value != null) {
          settings.put(SETTING + name, value);
        }
      }
    }
  }

  /**
   * Sets, in the companion's JVM, the system properties that {@link #addTo} has put into the
   * settings.
   */
  public static void setFrom(Map<String, String> settings) {
    for (Map.Entry<String, String> setting : settings.entrySet()) {
      if (setting.getKey().startsWith(SETTING)) {
        System.setProperty(setting.getKey().substring(SETTING.length()), setting.getValue());
      }
    }
  }
}
