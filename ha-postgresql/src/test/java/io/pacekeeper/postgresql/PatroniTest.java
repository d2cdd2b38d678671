package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.Companion;
import io.pacekeeper.programs.Patroni;
import io.pacekeeper.programs.PostgresServer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Nodes with the default lease under the real Patroni. Nothing is declared. */
@Tag("thorough")
@Timeout(400)
class PatroniTest {
  @Test
  void switchoversAndARestartStopNothingAndAKilledPrimaryLetsNothingRunTwice() throws Exception {
    assumeTrue(
        Patroni.installed(),
        "Patroni is not installed: apt-get install patroni python3-etcd etcd-server");
    try (Patroni patroni = new Patroni();
        Shop shop = new Shop(patroni.url())) {
      for (String node : List.of("a", "b", "c")) {
        shop.join(OnPostgres.node(patroni.url(), node).companion(Companion.REQUIRED));
      }
      shop.nodes.get(0).admin().setProperty("max-lease", "20s").apply();
      shop.hasStoppedAndWithheldNothing();

      for (int i = 0; i < 3; i++) {
        patroni.switchOver();
        shop.hasStoppedAndWithheldNothing();
      }
      patroni.restart();
      shop.hasStoppedAndWithheldNothing();
      assertThat(PostgresServer.query(patroni.url(), "select pacekeeper.timeline()"))
          .containsExactly("00000005");

      patroni.stopReplication();
      shop.chargesEachDueTimeOnce();
      patroni.killPrimary();

      shop.countsItAsARestore();
      shop.chargesEachDueTimeOnce();
      assertThat(OnPostgres.nth(1, shop.activations).fencingToken())
          .isGreaterThan(shop.activations.get(0).fencingToken());
    }
  }
}
