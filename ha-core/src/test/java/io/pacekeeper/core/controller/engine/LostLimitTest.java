package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.ClusterProperty;
import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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
  @Tag("slow")
  void aNewJvmWaitsForAnyLimitThatItCanKnow(String name, boolean withPort, String deleted) {
    Map<String, Long> before = peers.running();
    loseConfigAndLeases(deleted.split(" "));
    // Those of older releases have no limit either.
    for (String node : List.of("n1", "n2")) {
      peers.cluster.corrupt(DocumentKey.report(node));
      peers.cluster.corrupt(DocumentKey.orders(node));
    }

    peers.join(name, JoinOptions.DEFAULTS, withPort);
    peers.pass(115);

    assertThat(peers.running()).isEqualTo(before);

    peers.pass(160);

    assertThat(peers.node(name).active).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"n3, REPORT", "n1, ORDERS"})
  void eitherTheOrdersOrTheReportTellTheLimit(String name, DocumentKey.Kind lost) {
    Map<String, Long> before = peers.running();
    loseConfigAndLeases("n1", "n2");
    Stream.of("n1", "n2").forEach(node -> peers.cluster.delete(new DocumentKey(lost, node)));

    peers.join(name, JoinOptions.DEFAULTS, false);
    peers.pass(75);

    assertThat(peers.running()).isEqualTo(before);
    assertThat(peers.cluster.lease("n1").length()).isEqualTo(TinyPeers.LIMIT);
  }

  @Test
  void aLongLeaseWithoutPeersIsWaitedForLikewise() {
    TinyCluster cluster = new TinyCluster();
    ResourceDefinition ledger = TinyPeers.monitored("ledger").build().definition();
    cluster.write(
        DocumentKey.CONFIG,
        ConfigDocument.EMPTY.withOptions(
            ClusterProperty.of("max-lease").set(ClusterOptions.DEFAULTS, "3min")));
    TinyCluster.Node first =
        cluster.add("n1", LeaseOptions.ofLength(Duration.ofMinutes(3)), ledger);
    first.connect();
    cluster.pass(Duration.ofSeconds(5));
    first.disconnect();
    first.expireSession();
    cluster.delete(DocumentKey.CONFIG);
    cluster.delete(DocumentKey.lease("n1"));

    cluster.join("n2", ledger);
    cluster.pass(Duration.ofSeconds(100));

    assertThat(cluster.home("ledger")).isSameAs(first);

    cluster.pass(Duration.ofSeconds(105));

    assertThat(cluster.home("ledger").name).isEqualTo("n2");
  }

  private void loseConfigAndLeases(String... nodes) {
    peers.cutOff("n1", "n2");
    peers.cluster.nodes.put("the former n1", peers.cluster.nodes.remove("n1"));
    peers.cluster.delete(DocumentKey.CONFIG);
    Stream.of(nodes).map(DocumentKey::lease).forEach(peers.cluster::delete);
  }
}
