package io.pacekeeper.spring;

import io.pacekeeper.runtime.companion.LostSettings;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

/**
 * Decides whether to report an environment variable that has not reached the JVM. Some shells drop
 * variables whose names contain a dot. Given the name and value of such a variable, this predicate
 * is true if the variable would have changed a Pacekeeper setting, the Spring profile or the
 * cluster's name.
 */
record MissedVariables(Environment environment) implements BiPredicate<String, String> {
  private static final ConfigurationPropertyName APPLICATION =
      ConfigurationPropertyName.of("spring.application.name");

  @Override
  public boolean test(String name, String value) {
    ConfigurationPropertyName key =
        ConfigurationPropertyName.adapt(name.toLowerCase(Locale.ROOT).replace('_', '.'), '.');
    Binder settings = Binder.get(environment);
    boolean namesTheCluster =
        key.equals(APPLICATION) && !settings.bind("pacekeeper.cluster", String.class).isBound();
    // Compare as lists, because a YAML file may give the servers or profiles as a list.
    List<String> meant = Stream.of(value.split(",", -1)).map(String::strip).toList();
    return (LostSettings.matters(name) || namesTheCluster)
        && !settings
            .bind(key, Bindable.listOf(String.class))
            .map(meant::equals)
            .orElseGet(() -> false);
  }
}
