package io.pacekeeper.runtime.companion;

import io.pacekeeper.api.HaException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses to start a node if a shell has dropped an environment variable that configures it (see
 * {@link LostVariables}). Without {@code spring.profiles.active=staging}, for example, a staging
 * node could join the production cluster.
 *
 * <p>A dropped variable does no harm if the JVM also gets the setting as an argument, as a system
 * property, or as a variable with a name that shells keep. A value in a configuration file does not
 * count, because the variable was meant to override that value.
 */
public final class LostSettings {
  private static final Pattern DECISIVE =
      Pattern.compile(
          "(?i)(management[._-])?pacekeeper[._-].*"
              + "|spring[._-](profiles|config|application[._-]json"
              + "|cloud[._-]config[._-](uri|name|profile|label))([._\\[-].*)?");

  /**
   * Matches properties whose name contains a map key, such as {@code
   * pacekeeper.attributes.rack-id}. An upper-case environment variable cannot set them, because the
   * key would lose its case and hyphens.
   */
  private static final Pattern OF_A_MAP =
      Pattern.compile(
          "(?i)pacekeeper\\.(client|cluster-?properties|attributes|capacity|resources)[.\\[].*");

  private LostSettings() {}

  /**
   * Returns whether a variable configures Pacekeeper, or selects Spring's profile or config files.
   */
  public static boolean matters(String name) {
    return DECISIVE.matcher(name).matches();
  }

  /**
   * Throws a {@link HaException} if a shell has dropped a variable that this JVM needs.
   *
   * @param isMissed decides from a variable's name and value whether the JVM needs it
   */
  public static void requireNone(BiPredicate<String, String> isMissed) {
    Map<String, String> lost = LostVariables.find();
    if (!lost.isEmpty()) {
      requireNone(lost, givenNames(), isMissed);
    }
  }

  static void requireNone(
      Map<String, String> lost, Stream<String> given, BiPredicate<String, String> isMissed) {
    Set<String> arrived = given.map(LostSettings::uniform).collect(Collectors.toSet());
    List<String> missed =
        lost.entrySet().stream()
            .filter(variable -> !arrived.contains(uniform(variable.getKey())))
            .filter(variable -> isMissed.test(variable.getKey(), variable.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    if (!missed.isEmpty()) {
      throw new HaException(
          "a shell has dropped %1$s from the environment, so this node could join another cluster than was meant: to stay in today's cluster, remove %1$s; otherwise end all nodes, and then use %2$s instead, or no other shell than bash"
              .formatted(
                  String.join(", ", missed),
                  missed.stream().map(LostSettings::forShells).collect(Collectors.joining(", "))));
    }
  }

  private static Stream<String> givenNames() {
    Stream<String> arguments =
        Stream.of(System.getProperty("sun.java.command", "").split(" ", -1))
            .filter(argument -> argument.startsWith("--"))
            .map(argument -> argument.split("=", 2)[0]);
    return Stream.concat(
        arguments,
        Stream.concat(
            System.getenv().keySet().stream(),
            System.getProperties().stringPropertyNames().stream()));
  }

  /** Normalizes a property name, so that all the spellings that Spring accepts become equal. */
  private static String uniform(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }

  /**
   * Returns how to pass a property so that no shell drops it. That is normally an upper-case
   * variable, such as {@code SPRING_PROFILES_ACTIVE}. For a property with a map key, it is a
   * command-line argument.
   */
  private static String forShells(String name) {
    if (OF_A_MAP.matcher(name).matches()) {
      return "--" + name;
    }
    return name.replaceAll("[]-]", "").replaceAll("[.\\[]", "_").toUpperCase(Locale.ROOT);
  }
}
