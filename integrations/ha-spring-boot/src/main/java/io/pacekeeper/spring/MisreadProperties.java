package io.pacekeeper.spring;

import io.pacekeeper.spring.adapter.AdaptedResources;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;

/**
 * Finds properties that Spring accepts, but probably interprets differently than the user meant.
 */
final class MisreadProperties {
  /**
   * Matches a number below 1000 without a unit. Spring reads it as milliseconds, but the user
   * probably meant seconds.
   */
  private static final Pattern FEW_MILLISECONDS = Pattern.compile("[1-9]\\d{0,2}");

  /**
   * Matches a map key that is not in brackets. Spring removes special characters from such a key.
   */
  private static final Pattern PLAIN_KEY =
      Pattern.compile("(pacekeeper\\.(?:attributes|capacity))\\.([^\\[]+)");

  private static final Pattern DROPPED = Pattern.compile("[^\\w.-]");

  private MisreadProperties() {}

  /**
   * Returns an error message for each duration without a unit that was probably meant as seconds.
   */
  static Set<String> refusals(Environment environment) {
    return new TreeSet<>(bareNumbers(environment).toList());
  }

  /** Returns a warning for each map key that Spring alters when it binds the key. */
  static Set<String> in(Environment environment) {
    Set<String> warnings = new TreeSet<>();
    if (environment instanceof ConfigurableEnvironment sources) {
      changedKeys(sources).forEach(warnings::add);
    }
    return warnings;
  }

  private static Stream<String> bareNumbers(Environment environment) {
    Stream<ConfigurationPropertyName> ofTheNode =
        Stream.of(PacekeeperProperties.class.getRecordComponents())
            .filter(component -> component.getType() == Duration.class)
            .map(component -> DataObjectPropertyName.toDashedForm(component.getName()))
            .map(name -> ConfigurationPropertyName.of("pacekeeper." + name));
    Stream<ConfigurationPropertyName> ofResources =
        StreamSupport.stream(ConfigurationPropertySources.get(environment).spliterator(), false)
            .flatMap(source ->
                source instanceof IterableConfigurationPropertySource names
                    ? names.stream()
                    : Stream.empty())
            .filter(ConfigurationPropertyName.of(AdaptedResources.PROPERTY)::isAncestorOf)
            .filter(name -> name.getLastElement(Form.UNIFORM).endsWith("timeout"));
    Binder settings = Binder.get(environment);
    return Stream.concat(ofTheNode, ofResources)
        .flatMap(key ->
            Stream.of(settings.bind(key, Bindable.of(String.class)).orElseGet(() -> "").strip())
                .filter(FEW_MILLISECONDS.asMatchPredicate())
                .map(number ->
                    "%1$s=%2$s means %2$s milliseconds: to keep that, write %2$sms, or if you meant seconds, write %2$ss"
                        .formatted(key, number)));
  }

  private static Stream<String> changedKeys(ConfigurableEnvironment environment) {
    return environment.getPropertySources().stream()
        .flatMap(source ->
            source instanceof EnumerablePropertySource<?> names
                ? Stream.of(names.getPropertyNames())
                : Stream.empty())
        .map(PLAIN_KEY::matcher)
        .filter(Matcher::matches)
        .filter(key -> DROPPED.matcher(key.group(2)).find())
        .map(key ->
            "Spring reads the key %2$s of %1$s as %3$s: to keep all its characters, write %1$s[%2$s], or in YAML \"[%2$s]\""
                .formatted(
                    key.group(1), key.group(2), DROPPED.matcher(key.group(2)).replaceAll("")));
  }
}
