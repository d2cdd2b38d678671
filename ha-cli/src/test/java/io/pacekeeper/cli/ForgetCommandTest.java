package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that remove what the cluster may have dropped by itself. */
@Tag("slow")
class ForgetCommandTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir Path folder;

  private static Resource resource(String id) {
    return Resource.whileOpen(id, activation -> () -> {}).build();
  }

  @Test
  void theSettingsOfARemovedServiceStayUntilTheyAreForgotten() {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder)) {
      zooKeeper.start();
      Map<String, String> environment = Map.of("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString());
      try (HaNode node =
          ZooKeeperNode.builder(zooKeeper.connectString())
              .cluster("shop")
              .node("node1")
              .companion(Companion.OFF)
              .resource(resource("mail"))
              .resource(resource("search"))
              .join()) {
        await()
            .atMost(TIMEOUT)
            .until(() -> PkCall.pk(environment, "status").status() == ExitStatus.DONE);
        PkCall call = PkCall.pk(environment, "resource", "forget", "search");
        assertThat(call.status()).isEqualTo(ExitStatus.FAILED);
        assertThat(call.err())
            .isEqualTo(
                "pk: search is not forgotten, because node1 has code for it; to stop it, run pk"
                    + " resource disable search\n");

        PkCall.pk(environment, "resource", "disable", "search");
        node.remove("search");
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() ->
                assertThat(PkCall.pk(environment, "status").out())
                    .contains("Dropped Resources:\n  * search: disabled by")
                    .contains("Health: healthy"));
        call = PkCall.pk(environment, "resource", "forget", "search", "search");
        assertThat(call.status()).isEqualTo(ExitStatus.DONE);
        assertThat(call.out()).isEqualTo("search is forgotten\nsearch is not in the cluster\n");

        node.add(resource("search"));
        await()
            .atMost(TIMEOUT)
            .until(() -> PkCall.pk(environment, "status").out().contains("search  Started node1"));
      }
    }
  }

  @Test
  void aGroupIsForgottenWithItsMembersAndWhatWasSetForIt() {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder)) {
      zooKeeper.start();
      Map<String, String> environment = Map.of("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString());
      try (HaNode node =
          ZooKeeperNode.builder(zooKeeper.connectString())
              .cluster("shop")
              .node("node1")
              .companion(Companion.OFF)
              .resource(Resource.whileOpen("mail", activation -> () -> {}).group("post", 1).build())
              .join()) {
        await().atMost(TIMEOUT).until(() -> node.isActive("mail"));
        PkCall.pk(environment, "resource", "ban", "post", "node1");
        assertThat(PkCall.pk(environment, "constraint").out()).contains("cli-ban-post-on-node1");
      }

      assertThat(PkCall.pk(environment, "resource", "forget", "post").out())
          .isEqualTo("mail is forgotten\npost is forgotten\n");
      assertThat(PkCall.pk(environment, "constraint").out()).doesNotContain("post");
    }
  }

  @Test
  void aNodeThatIsGoneAlreadyCanBeDeletedButAnUnknownOneCannot() {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder)) {
      zooKeeper.start();
      Map<String, String> environment = Map.of("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString());
      try (HaNode node =
          ZooKeeperNode.builder(zooKeeper.connectString())
              .cluster("shop")
              .node("pod1")
              .companion(Companion.OFF)
              .startupDelay(Duration.ZERO)
              .resource(resource("mail"))
              .join()) {
        await().atMost(TIMEOUT).until(() -> node.isActive("mail"));
      }
      assertThat(PkCall.pk(environment, "cluster", "node", "delete", "pod1").err()).isEmpty();
      assertThat(PkCall.pk(environment, "history").out())
          .containsOnlyOnce("node delete pod1, via pk cluster node delete");

      PkCall again = PkCall.pk(environment, "cluster", "node", "delete", "pod1");
      assertThat(again.status()).isEqualTo(ExitStatus.DONE);
      assertThat(again.out()).isEqualTo("pod1: already deleted or forgotten\n");
      assertThat(PkCall.pk(environment, "cluster", "node", "delete", "pod2").status())
          .isEqualTo(ExitStatus.FAILED);
    }
  }
}
