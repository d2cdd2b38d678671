package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.document.DocumentKey;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The configuration, which has the outage limit, is lost together with a lease. */
class LostLimitTest {
  private final TinyPeers peers = new TinyPeers(2);

  @ParameterizedTest
  @CsvSource({
    "n3, true, n1",
    "n3, false, n1",
    "n3, true, n1 n2",
    "n1, false, n1",
    "n1, true, n1 n2"
  })
  void aNewJvmWaitsForAnyLimitThatItCanKnow(String name, boolean withPort, String deleted) {
    Map<String, Long> before = peers.running();
    peers.cutOff("n1", "n2");
    peers.cluster.nodes.put("the former n1", peers.cluster.nodes.remove("n1"));
    peers.cluster.delete(DocumentKey.CONFIG);
    Stream.of(deleted.split(" ")).map(DocumentKey::lease).forEach(peers.cluster::delete);

    peers.join(name, JoinOptions.DEFAULTS, withPort);
    peers.pass(115);

    assertThat(peers.running()).isEqualTo(before);

    peers.pass(160);

    assertThat(peers.node(name).active).hasSize(2);
  }
}
