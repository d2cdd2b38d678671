package io.pacekeeper.core.cib;

import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cluster properties that applications declare in code. A declared value takes the place of the
 * default, so a value that an administrator has set stays.
 */
public final class DeclaredProperties {
  private static final String MAX_LEASE = "max-lease";

  private DeclaredProperties() {}

  /**
   * Returns a value as the cluster writes it.
   *
   * @throws IllegalArgumentException if the property is unknown, or code cannot give it this value
   */
  public static String checked(String name, String value) {
    ClusterProperty property = ClusterProperty.of(name);
    ClusterOptions options = property.set(ClusterOptions.DEFAULTS, value);
    if (lowersMaxLease(ClusterOptions.DEFAULTS, options)) {
      throw new IllegalArgumentException(
          "code can only raise max-lease, because a node does not know the leases of all others:"
              + " use pk property set "
              + MAX_LEASE
              + "="
              + value);
    }
    return property.value(options);
  }

  /** Returns the declared values, by name. If applications differ, the first by name wins. */
  public static SortedMap<String, String> of(ConfigDocument config) {
    TreeMap<String, String> declared = new TreeMap<>();
    config.applications().values().forEach(one -> one.properties().forEach(declared::putIfAbsent));
    return declared;
  }

  /** Returns the values that administrators have set, by name. No release changes them. */
  public static SortedMap<String, String> ofAdministrators(ConfigDocument config) {
    SortedMap<String, String> declared = of(config);
    SortedMap<String, String> set = recorded(config);
    for (ClusterProperty property : ClusterProperty.byName().values()) {
      String value = property.value(config.options());
      if (!value.equals(orDefault(declared, property))) {
        set.put(property.name(), value);
      }
    }
    return set;
  }

  /**
   * Returns a configuration in which an administrator has set a property.
   *
   * @throws IllegalArgumentException if the property is unknown, or cannot have this value
   */
  public static ConfigDocument set(ConfigDocument config, String name, String value) {
    ClusterProperty property = ClusterProperty.of(name);
    ClusterOptions options = property.set(config.options(), value);
    SortedMap<String, String> recorded = recorded(config);
    recorded.put(name, property.value(options));
    return config.withOptions(options, recorded);
  }

  /**
   * Returns a configuration in which a property follows the code, or else has its default.
   *
   * @throws IllegalArgumentException if the property is unknown
   */
  public static ConfigDocument unset(ConfigDocument config, String name) {
    ClusterProperty property = ClusterProperty.of(name);
    SortedMap<String, String> recorded = recorded(config);
    recorded.remove(name);
    return config.withOptions(
        property.set(config.options(), orDefault(of(config), property)), recorded);
  }

  /** Returns a configuration with other declarations, and the options that follow from them. */
  public static ConfigDocument apply(
      ConfigDocument config, SortedMap<String, Application> applications) {
    ConfigDocument next = config.withApplications(applications);
    SortedMap<String, String> declared = of(next);
    if (declared.isEmpty() && of(config).isEmpty() && config.properties().isEmpty()) {
      return next; // Avoids loading ClusterProperty, which delays the first start.
    }
    SortedMap<String, String> set = ofAdministrators(config);
    SortedMap<String, String> recorded = recorded(config);
    if (declared.containsKey(MAX_LEASE) && !recorded.containsKey(MAX_LEASE)) {
      set.remove(MAX_LEASE); // The DC may have raised it, and code may raise it further.
    }
    ClusterOptions options = config.options();
    for (ClusterProperty property : ClusterProperty.byName().values()) {
      String wanted = orDefault(declared, property);
      String own = set.get(property.name());
      if (own == null && !wanted.equals(property.value(options))) {
        options = changed(options, property, wanted);
      } else if (wanted.equals(own) && !property.name().equals(MAX_LEASE)) {
        // An older tool has set it, and from now on the value no longer shows that. Only max-lease
        // may also have been raised by code.
        recorded.put(property.name(), wanted);
      }
    }
    return next.withOptions(options, recorded);
  }

  /** Leaves out what an older tool has changed since. Properties of newer versions stay. */
  private static SortedMap<String, String> recorded(ConfigDocument config) {
    SortedMap<String, String> recorded = new TreeMap<>(config.properties());
    for (ClusterProperty property : ClusterProperty.byName().values()) {
      if (!property.value(config.options()).equals(recorded.get(property.name()))) {
        recorded.remove(property.name());
      }
    }
    return recorded;
  }

  private static String orDefault(SortedMap<String, String> declared, ClusterProperty property) {
    return declared.getOrDefault(property.name(), property.defaultValue());
  }

  private static ClusterOptions changed(
      ClusterOptions options, ClusterProperty property, String value) {
    try {
      ClusterOptions changed = property.set(options, value);
      return lowersMaxLease(options, changed) ? options : changed;
    } catch (IllegalArgumentException ofANewerVersion) {
      return options;
    }
  }

  private static boolean lowersMaxLease(ClusterOptions before, ClusterOptions after) {
    return after.maxLease().compareTo(before.maxLease()) < 0;
  }
}
