package io.pacekeeper.spring;

import io.pacekeeper.spring.adapter.AdaptedResources;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Finds the keys that look like the starter's, but that it does not read. It never shows a value,
 * which could be a password.
 */
final class IgnoredProperties {
  private static final List<ConfigurationPropertyName> PREFIXES =
      List.of(name("pacekeeper"), name("management.pacekeeper"));
  private static final Set<Class<?>> NESTED = Set.of(Map.class, List.class);
  private static final List<Key> KEYS = keys();

  /**
   * The environment variables that others read or set, as Spring names them: {@code pk}, the
   * credentials and the agents; and Kubernetes, for each Service whose name begins like ours.
   */
  private static final Pattern OF_OTHERS =
      Pattern.compile(
          "pacekeeper\\.(zookeeper|archives|java\\.opts|new\\.password|credentials|fence\\.agents|env\\..*"
              + "|(.*\\.)?(service\\.(host|port.*)|port(\\[\\d+].*)?))");

  /**
   * The properties whose misspelling is an error, because the node would then join the wrong
   * cluster or create an unprotected one. Each maps to the properties that can supply its setting.
   * If one of those is set correctly, the misspelt key does no harm and is tolerated.
   */
  private static final Map<String, List<String>> DECISIVE =
      Map.of(
          "pacekeeper.cluster", List.of("pacekeeper.cluster"),
          "pacekeeper.chroot", List.of("pacekeeper.chroot"),
          "pacekeeper.credentials-file", List.of("pacekeeper.credentials-file", "pacekeeper.user"));

  /** The similarity below which a key is no misspelling of another one. */
  private static final double SIMILAR = 0.45;

  /**
   * A key that the starter reads.
   *
   * @param nested whether it is a map or a list, so that the keys below it count
   */
  private record Key(ConfigurationPropertyName name, boolean nested) {
    boolean covers(ConfigurationPropertyName other, boolean variable) {
      // A variable may have an underscore for a dash.
      return name.equals(other)
          || (nested && name.isAncestorOf(other))
          || (variable && name.toString().replace('-', '.').equals(other.toString()));
    }
  }

  /** An unknown key, and whether it is an environment variable. */
  private record Unknown(String key, boolean isVariable) {
    Optional<String> nearest() {
      return KEYS.stream()
          .map(known -> known.name().toString())
          // Never suggest a "no-" property for a key without "no", because such a property means
          // the opposite of what the user wrote.
          .filter(known -> !known.contains(".no-") || key.contains(".no"))
          .filter(known -> similarity(key, known) >= SIMILAR)
          .max(Comparator.comparingDouble(known -> similarity(key, known)));
    }

    String describe() {
      return isVariable ? "the environment variable " + variable(key) : "the property " + key;
    }
  }

  private IgnoredProperties() {}

  /**
   * Returns an error message for each unknown key that is probably a misspelling of a property that
   * selects or protects the cluster. Other unknown keys only cause a warning, so that an older
   * version of Pacekeeper can start with the properties of a newer one.
   */
  static Set<String> refusals(Environment environment) {
    Binder settings = Binder.get(environment);
    Set<String> refusals = new TreeSet<>();
    for (Unknown unknown : unknownIn(environment)) {
      String meant = unknown.nearest().orElse("");
      List<String> ways = DECISIVE.get(meant);
      if (ways != null
          && ways.stream().noneMatch(key -> settings.bind(key, String.class).isBound())) {
        refusals.add(
            "%s is unknown, and was probably meant as %s: to stay in today's cluster as it is, %s; otherwise end all nodes, and then rename it to %s"
                .formatted(
                    unknown.describe(),
                    meant,
                    howToStay(meant, environment),
                    unknown.isVariable() ? variable(meant.replace('-', '.')) : meant));
      }
    }
    return refusals;
  }

  /**
   * Returns advice on how to fix a misspelt key without moving the node to another cluster. The key
   * is ignored, so the usual advice is to remove it. For the cluster's name, the advice is to set
   * the current name explicitly. That name comes from {@code spring.application.name}, which may
   * contain a placeholder for the misspelt key, and so could change if the key were removed.
   */
  private static String howToStay(String meant, Environment environment) {
    String today = environment.getProperty("spring.application.name");
    return meant.equals("pacekeeper.cluster") && today != null
        ? "set " + meant + "=" + today
        : "remove it";
  }

  /** Returns a warning for each such key. */
  static Set<String> in(Environment environment) {
    Set<String> warnings = new TreeSet<>();
    unknownIn(environment).forEach(unknown -> warnings.add(warning(unknown)));
    Binder settings = Binder.get(environment);
    if (Stream.of("pacekeeper.user", "pacekeeper.credentials-file")
        .allMatch(key -> !settings.bind(key, String.class).orElse("").isEmpty())) {
      warnings.add(
          "pacekeeper.credentials-file is ignored, because pacekeeper.user is set: remove one of them");
    }
    return warnings;
  }

  private static List<Unknown> unknownIn(Environment environment) {
    List<Unknown> found = new ArrayList<>();
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names) {
        boolean variables = source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource;
        names.stream()
            .filter(name -> isIgnored(name, variables))
            .forEach(name -> found.add(new Unknown(name.toString(), variables)));
      }
    }
    return found;
  }

  private static boolean isIgnored(ConfigurationPropertyName name, boolean variable) {
    return PREFIXES.stream().anyMatch(prefix -> prefix.isAncestorOf(name))
        && KEYS.stream().noneMatch(key -> key.covers(name, variable))
        && !(variable && OF_OTHERS.matcher(name.toString()).matches());
  }

  private static String warning(Unknown unknown) {
    String nearest =
        unknown.nearest().map(known -> "the nearest known one is " + known + ", and ").orElse("");
    return "%s is unknown to Pacekeeper's starter, which ignores it: %sother options need pacekeeper.cluster-properties or a NodeBuilderCustomizer"
        .formatted(unknown.describe(), nearest);
  }

  private static String variable(String key) {
    return key.replace("]", "").replaceAll("[.\\[]", "_").toUpperCase(Locale.ROOT);
  }

  /** Returns the share of pairs of letters that two keys have in common, from 0 to 1. */
  private static double similarity(String one, String other) {
    Set<String> first = pairs(one);
    Set<String> second = pairs(other);
    return 2.0 * first.stream().filter(second::contains).count() / (first.size() + second.size());
  }

  /** Leaves out the prefixes, which all keys share. Blanks mark where words begin and end. */
  private static Set<String> pairs(String key) {
    String words = (key.replaceAll("management|pacekeeper", "") + " ").replaceAll("[^a-z]+", " ");
    Set<String> pairs = new HashSet<>();
    for (int i = 0; i + 2 <= words.length(); i++) {
      pairs.add(words.substring(i, i + 2));
    }
    return pairs;
  }

  private static List<Key> keys() {
    List<Key> keys = new ArrayList<>();
    for (RecordComponent component : PacekeeperProperties.class.getRecordComponents()) {
      String dashed = DataObjectPropertyName.toDashedForm(component.getName());
      keys.add(new Key(name("pacekeeper." + dashed), NESTED.contains(component.getType())));
    }
    keys.add(new Key(name(AdaptedResources.PROPERTY), true));
    keys.add(new Key(name(PageConfiguration.PREFIX + "enabled"), false));
    keys.add(new Key(name(PageConfiguration.PREFIX + "allow-changes"), false));
    keys.add(new Key(name(PageConfiguration.PREFIX + "hosts"), true));
    keys.add(new Key(name(PageConfiguration.PREFIX + "trusted-proxies"), true));
    return List.copyOf(keys);
  }

  private static ConfigurationPropertyName name(String key) {
    return ConfigurationPropertyName.of(key);
  }
}
