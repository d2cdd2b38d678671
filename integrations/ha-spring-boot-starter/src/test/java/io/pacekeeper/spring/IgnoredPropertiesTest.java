package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

class IgnoredPropertiesTest {
  private final ConfigurableEnvironment environment = new AbstractEnvironment() {};

  private Set<String> withProperties(String... keys) {
    String name = "file " + environment.getPropertySources().size();
    environment.getPropertySources().addLast(new MapPropertySource(name, values(keys)));
    ConfigurationPropertySources.attach(environment);
    return IgnoredProperties.in(environment);
  }

  private Set<String> withVariables(String... names) {
    environment
        .getPropertySources()
        .addLast(new SystemEnvironmentPropertySource("systemEnvironment", values(names)));
    return withProperties();
  }

  private static Map<String, Object> values(String... keys) {
    Map<String, Object> values = new HashMap<>();
    for (String key : keys) {
      values.put(key, "4711");
    }
    return values;
  }

  @ParameterizedTest
  @CsvSource({
    "pacekeeper.leese, pacekeeper.lease",
    "pacekeeper.version, pacekeeper.application-version",
    "pacekeeper.application.version, pacekeeper.application-version",
    "pacekeeper.drain.timeout, pacekeeper.drain-timeout",
    "pacekeeper.pasword, pacekeeper.password",
    "pacekeeper.attribute.zone, pacekeeper.attributes",
    "pacekeeper.cluster-property.fencing, pacekeeper.cluster-properties",
    "pacekeeper.page.enabled, management.pacekeeper.page.enabled",
    "management.pacekeeper.page.host, management.pacekeeper.page.hosts"
  })
  void anUnknownKeyIsNamedOnceWithTheNearestOneAndWithoutItsValue(String key, String nearest) {
    withProperties(key);
    assertThat(withProperties(key))
        .singleElement()
        .asString()
        .contains("the property " + key + " is unknown", "known one is " + nearest + ",")
        .doesNotContain("4711");
  }

  @Test
  void aKeyThatIsLikeNoOtherGetsNoGuess() {
    assertThat(withProperties("pacekeeper.zookeeper"))
        .containsExactly(
            "the property pacekeeper.zookeeper is unknown to Pacekeeper's starter, which ignores it:"
                + " other options need pacekeeper.cluster-properties or a NodeBuilderCustomizer");
  }

  @Test
  void everyKeyThatEditorsOfferIsKnown() throws Exception {
    try (InputStream file =
        PacekeeperProperties.class.getResourceAsStream(
            "/META-INF/spring-configuration-metadata.json")) {
      String[] keys =
          Pattern.compile("\"name\": \"(.+?)\"")
              .matcher(new String(file.readAllBytes(), StandardCharsets.UTF_8))
              .results()
              .map(found -> found.group(1))
              .toArray(String[]::new);
      assertThat(withProperties(keys))
          .singleElement()
          .asString()
          .startsWith("pacekeeper.credentials-file is ignored, because pacekeeper.user is set");
    }
  }

  @Test
  void otherSpellingsAndTheKeysOfMapsAndListsAreKnown() {
    assertThat(
            withProperties(
                "pacekeeper.drainTimeout",
                "pacekeeper.read_timeout",
                "pacekeeper.client.zookeeper.client.secure",
                "pacekeeper.attributes[#health-disk]",
                "management.pacekeeper.page.hosts[0]"))
        .isEmpty();
  }

  @Test
  void variablesOfPkAndOfKubernetesAreLeftAlone() {
    assertThat(
            withVariables(
                "PACEKEEPER_JAVA_OPTS",
                "PACEKEEPER_ZOOKEEPER",
                "PACEKEEPER_CREDENTIALS",
                "PACEKEEPER_CREDENTIALS_FILE",
                "PACEKEEPER_NEW_PASSWORD",
                "PACEKEEPER_FENCE_AGENTS",
                "PACEKEEPER_ENV_https_proxy",
                "PACEKEEPER_SERVICE_HOST",
                "PACEKEEPER_WEB_SERVICE_PORT_HTTP",
                "PACEKEEPER_WEB_PORT",
                "PACEKEEPER_WEB_PORT_80_TCP_ADDR"))
        .isEmpty();
  }

  @Test
  void aVariableForTheAgentsIsNoMisspelling() {
    withVariables("PACEKEEPER_ENV_AWS_SHARED_CREDENTIALS_FILE");

    assertThat(IgnoredProperties.refusals(environment)).isEmpty();
  }

  @Test
  void exactlyTheVariablesThatSpringDoesNotBindAreNamed() {
    Set<String> warnings =
        withVariables(
            "PACEKEEPER_DRAIN_TIMEOUT",
            "PACEKEEPER_READTIMEOUT",
            "PACEKEEPER_APPLICATION_VERSION",
            "PACEKEEPER_ATTRIBUTES_ZONE",
            "PACEKEEPER_CLUSTER_PROPERTIES_FENCING");

    PacekeeperProperties bound =
        Binder.get(environment).bindOrCreate("pacekeeper", PacekeeperProperties.class);
    assertThat(bound.drainTimeout()).isEqualTo(Duration.ofMillis(4711));
    assertThat(bound.readTimeout()).isEqualTo(Duration.ofMillis(4711));
    assertThat(bound.applicationVersion()).isEqualTo(4711);
    assertThat(bound.attributes()).containsOnlyKeys("zone");
    assertThat(bound.clusterProperties()).isEmpty();
    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("the environment variable PACEKEEPER_CLUSTER_PROPERTIES_FENCING is unknown");
  }
}
