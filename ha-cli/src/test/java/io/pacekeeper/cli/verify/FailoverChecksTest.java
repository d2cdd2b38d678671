package io.pacekeeper.cli.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class FailoverChecksTest {
  @TempDir Path folder;

  @Test
  void aSingleNodeIsAProblemUntilASecondOneJoins() {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder)) {
      zooKeeper.start();
      String store = zooKeeper.connectString();
      try (HaNode one = join(store, "one")) {
        assertThat(verify(store))
            .containsSubsequence(
                "Problems:", "failover (one): it is the only node", "start a second node", "Not");

        try (HaNode two = join(store, "two")) {
          assertThat(verify(store)).contains("companions (one, two)").doesNotContain("failover (");
        }
        assertThat(verify(store)).contains("failover (one)");
      }
    }
  }

  @Test
  void aStandaloneNodeIsMeantToBeAlone() {
    try (HaNode alone = ZooKeeperNode.standalone(folder).join()) {
      assertThat(verify("standalone://" + folder))
          .contains("the node is standalone", "companions (")
          .doesNotContain("failover (");
    }
  }

  private static HaNode join(String store, String name) {
    return ZooKeeperNode.builder(store)
        .cluster("shop")
        .node(name)
        .startupDelay(Duration.ZERO)
        .companion(Companion.OFF)
        .join();
  }

  private static String verify(String store) {
    return PkCall.pk(Map.of("PACEKEEPER_STORE", store), "verify").out();
  }
}
