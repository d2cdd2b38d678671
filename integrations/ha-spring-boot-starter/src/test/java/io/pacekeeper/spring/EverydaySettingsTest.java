package io.pacekeeper.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Throwables;
import io.pacekeeper.spring.adapter.DurationNotation;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mock.env.MockEnvironment;

/** Settings as people write them in {@code application.yaml}. */
class EverydaySettingsTest {
  private final MockEnvironment environment =
      new MockEnvironment()
          .withProperty("pacekeeper.cluster", "shop")
          .withProperty("pacekeeper.node", "node1");

  private PacekeeperProperties yaml(String text) throws IOException {
    new YamlPropertySourceLoader()
        .load("file", new ByteArrayResource(text.getBytes(UTF_8)))
        .forEach(environment.getPropertySources()::addLast);
    return bind("pacekeeper", PacekeeperProperties.class);
  }

  private <T> T bind(String name, Class<T> type) {
    return Binder.get(environment)
        .bind(name, Bindable.of(type), new DurationNotation(BindHandler.DEFAULT))
        .get();
  }

  private void build(PacekeeperProperties properties) {
    new NodeFactory(properties, environment, new DefaultListableBeanFactory()).build().close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"[zk1:2181, zk2:2181/prod]", "zk1:2181,zk2:2181/prod"})
  void theServersAreAListOrAText(String servers) throws IOException {
    assertThat(yaml("pacekeeper.servers: " + servers).address())
        .isEqualTo("zk1:2181,zk2:2181/prod");
    assertThat(IgnoredProperties.in(environment)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1min, PT1M", "1h 30min, PT1H30M", "1m, PT1M", "PT20S, PT20S", "20000, PT20S"})
  void aDurationMayBeWrittenAsPkPrintsIt(String text, Duration meant) throws IOException {
    assertThat(yaml("pacekeeper.lease: " + text).lease()).isEqualTo(meant);
    assertThat(MisreadProperties.refusals(environment)).isEmpty();
  }

  @Test
  void theDurationsOfTheApplicationAreLeftToSpring() throws IOException {
    yaml("shop.timeout: 1min");

    assertThatThrownBy(() -> bind("shop.timeout", Duration.class))
        .isInstanceOf(BindException.class);
  }

  @ParameterizedTest
  @CsvSource({"'#health-disk', health-disk", "topology.io/zone_1, topology.iozone_1"})
  void aKeyThatSpringChangesIsWarnedOf(String written, String read) throws IOException {
    assertThat(yaml("pacekeeper:\n  attributes:\n    '%s': a".formatted(written)).attributes())
        .isEqualTo(Map.of(read, "a"));
    assertThat(MisreadProperties.in(environment))
        .singleElement()
        .asString()
        .contains("as " + read + ":", "\"[" + written + "]\"");
  }

  @Test
  void aKeyInBracketsStaysAsItIs() throws IOException {
    assertThat(yaml("pacekeeper:\n  attributes:\n    \"[#health-disk]\": a").attributes())
        .containsOnlyKeys("#health-disk");
    assertThat(MisreadProperties.in(environment)).isEmpty();
  }

  @Test
  void offIsOffAlthoughYamlReadsItAsFalse() throws IOException {
    PacekeeperProperties properties = yaml("pacekeeper.cluster-properties.node-health-heap: off");
    assertThat(properties.clusterProperties()).containsEntry("node-health-heap", "false");

    build(properties);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "servers: 'jdbc:postgresql//db/shop?password=Qz7mark'",
        "servers: 'shop:Qz7mark@zk1:2181'",
        "store: 'postgres://shop:Qz7mark@db/shop'",
        "store: 'jdbc:postgresql://db/shop;password=Qz7mark'",
        "user: 'shop:Qz7mark', password: x"
      })
  void aRefusalShowsNoPassword(String setting) throws IOException {
    PacekeeperProperties properties = yaml("pacekeeper: {" + setting + "}");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> build(properties))
        .satisfies(refusal ->
            assertThat(Throwables.getStackTraceAsString(refusal) + properties)
                .doesNotContain("Qz7mark"));
  }
}
