package io.pacekeeper.runtime.companion;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which of the variables that a shell has dropped stop a node. */
class LostSettingsTest {
  private static void start(String lost, String... given) {
    LostSettings.requireNone(
        Map.of(lost, "swordfish"), Stream.of(given), (name, value) -> LostSettings.matters(name));
  }

  @ParameterizedTest
  @CsvSource({
    "pacekeeper.cluster, PACEKEEPER_CLUSTER",
    "pacekeeper.servers[0], PACEKEEPER_SERVERS_0",
    "PACEKEEPER_CREDENTIALS-FILE, PACEKEEPER_CREDENTIALSFILE",
    "pacekeeper.cluster-properties.batch-limit, --pacekeeper.cluster-properties.batch-limit",
    "pacekeeper.client.zookeeper.ssl.trustStore.type, --pacekeeper.client.zookeeper.ssl.trustStore.type",
    "spring.profiles.active, SPRING_PROFILES_ACTIVE",
    "spring.config.additional-location, SPRING_CONFIG_ADDITIONALLOCATION",
    "spring.application.json, SPRING_APPLICATION_JSON",
    "spring.cloud.config.label, SPRING_CLOUD_CONFIG_LABEL"
  })
  void aDecisiveOneIsRefusedWithoutItsValueUnlessItArrivesInAnotherWay(String lost, String kept) {
    assertThatThrownBy(() -> start(lost, "PATH"))
        .hasMessage(
            "a shell has dropped %1$s from the environment, so this node could join another cluster than was meant: to stay in today's cluster, remove %1$s; otherwise end all nodes, and then use %2$s instead, or no other shell than bash",
            lost, kept);

    start(lost, kept);
    start(lost, "--" + lost);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"server.port", "spring.configurer", "spring.jpa.show-sql", "my.pacekeeper.x"})
  void anyOtherIsNot(String lost) {
    assertThatNoException().isThrownBy(() -> start(lost));
  }
}
