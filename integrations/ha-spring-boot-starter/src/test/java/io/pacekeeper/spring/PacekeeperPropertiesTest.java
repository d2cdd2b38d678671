package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.internal.process.ProgramExecution;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.mock.env.MockEnvironment;

class PacekeeperPropertiesTest {
  private static PacekeeperProperties bind(Map<String, String> properties) {
    return new Binder(new MapConfigurationPropertySource(properties))
        .bindOrCreate("pacekeeper", PacekeeperProperties.class);
  }

  private static HaNode node(PacekeeperProperties properties, MockEnvironment environment) {
    return new NodeFactory(properties, environment, new DefaultListableBeanFactory()).build();
  }

  private static MockEnvironment bank() {
    return new MockEnvironment().withProperty("spring.application.name", "bank");
  }

  @Test
  void editorsKnowEveryProperty() throws Exception {
    try (InputStream file =
        PacekeeperProperties.class.getResourceAsStream(
            "/META-INF/spring-configuration-metadata.json")) {
      String metadata = new String(file.readAllBytes(), StandardCharsets.UTF_8);
      for (RecordComponent component : PacekeeperProperties.class.getRecordComponents()) {
        String name = component.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
        assertThat(metadata).contains("\"pacekeeper." + name + "\"");
      }
    }
  }

  @Test
  void theApplicationNamesTheCluster() {
    PacekeeperProperties defaults = bind(Map.of("pacekeeper.node", "node1"));
    assertThat(node(defaults, bank()).localStatus().cluster()).isEqualTo("bank");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> node(defaults, new MockEnvironment()))
        .withMessageContaining("set pacekeeper.cluster or spring.application.name");
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            node(
                defaults,
                new MockEnvironment().withProperty("spring.application.name", "Order Service")))
        .withMessageContaining("set pacekeeper.cluster");
  }

  @Test
  void thePropertiesOfPeersReachTheBuilderUnlessTheyAreEmpty() {
    Map.of("peer-port", "-1", "peer-bind-address", "a", "peer-address", "a", "outage-limit", "5m")
        .forEach((name, value) -> {
          String key = "pacekeeper." + name;
          assertThatIllegalArgumentException()
              .isThrownBy(() -> node(bind(Map.of("pacekeeper.node", "node1", key, value)), bank()))
              .withMessageStartingWith("the " + name.replace('-', ' '));
          assertThat(node(bind(Map.of("pacekeeper.node", "node1", key, "")), bank()).name())
              .isEqualTo("node1");
        });
  }

  @Test
  void aPasswordNeedsAUserAndIsNotPrinted() {
    PacekeeperProperties properties =
        bind(Map.of("pacekeeper.cluster", "shop", "pacekeeper.password", "secret"));
    assertThat(properties.toString()).doesNotContain("secret");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> node(properties, new MockEnvironment()))
        .withMessageContaining("set both or neither");
  }

  @Test
  void propertiesOfTheClientKeepTheirDots() {
    assertThat(bind(Map.of("pacekeeper.client.zookeeper.client.secure", "true")).client())
        .containsEntry("zookeeper.client.secure", "true");
  }

  /** Prints the name that a node has by default. */
  static final class Unnamed {
    private Unnamed() {}

    public static void main(String[] args) {
      System.out.println("named " + node(bind(Map.of()), bank()).name());
    }
  }

  @Test
  @Tag("slow")
  void aHostNeedsNoAddressToNameItsNode(@TempDir Path folder) throws Exception {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Djdk.net.hosts.file=" + Files.createFile(folder.resolve("hosts")),
            "-cp",
            System.getProperty("java.class.path"),
            Unnamed.class.getName());

    ProgramExecution execution =
        ProgramExecution.of(
            ProgramExecution.builder(command, Map.of("HOSTNAME", "shop-7")),
            "",
            Duration.ofMinutes(2));

    assertThat(execution.out()).as(execution.err()).contains("named shop-7");
  }
}
