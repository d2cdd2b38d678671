package io.pacekeeper.examples;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No server starts here, so nothing connects to these addresses. */
class EmbeddedEnsembleNamesTest {
  @TempDir Path folder;

  @Test
  void anOwnNameOnLoopbackIsRefusedIfAnotherServerIsElsewhere() {
    List<String> servers = List.of("127.0.0.1:2191", "localhost:2181", "192.0.2.3:2181");

    assertThatThrownBy(() -> EmbeddedEnsemble.server(servers, 2, folder))
        .hasMessageContainingAll(
            "localhost resolves to a loopback address", "192.0.2.3 cannot reach", "/etc/hosts");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost:2181,localhost:2191,127.0.1.1:2201",
        "192.0.2.1:2181,192.0.2.2:2181,192.0.2.3:2181"
      })
  void serversThatAreAllOnLoopbackOrAllOnANetworkAreAccepted(String servers) {
    assertThatCode(() -> EmbeddedEnsemble.server(List.of(servers.split(",")), 1, folder).close())
        .doesNotThrowAnyException();
  }
}
