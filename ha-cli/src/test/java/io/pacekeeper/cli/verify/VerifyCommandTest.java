package io.pacekeeper.cli.verify;

import static io.pacekeeper.cli.advice.Advice.advised;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.cli.Run;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code pk verify} on a real server with ZooKeeper's default list of four-letter words. */
@Tag("slow")
class VerifyCommandTest {
  private final Map<String, String> environment = new HashMap<>();

  @Test
  void anObserverGetsTheFindingsOfAnOpenAndOfAProtectedCluster(@TempDir Path folder)
      throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder)) {
      zooKeeper.start();
      environment.put("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString());
      try (HaNode open = node(zooKeeper, "open").join();
          HaNode shop =
              node(zooKeeper, "shop")
                  .sessionTimeout(Duration.ofSeconds(30))
                  .credentials("shop", "a".toCharArray())
                  .join()) {
        // The DC stores the configuration after the join.
        assertThat(open.awaitActive("ledger", Duration.ofSeconds(30))).isTrue();
        assertThat(shop.awaitActive("ledger", Duration.ofSeconds(30))).isTrue();
        Run text = pk("verify", "--cluster", "open");
        assertThat(text.status()).as(text.err()).isEqualTo(Report.PROBLEMS);
        assertThat(text.out())
            .contains("  * credentials: everybody who can reach", "its session lasts 15s");

        environment.put("PACEKEEPER_CLUSTER", "shop");
        assertThat(pk("verify").status()).as("without credentials").isEqualTo(1);
        environment.put("PACEKEEPER_CREDENTIALS", "shop:a");
        environment.put("PACEKEEPER_NEW_PASSWORD", "a-password-for-ann");
        assertThat(pk("access", "grant", "observer", "ann").err()).isEmpty();
        assertThat(pk("verify").out()).contains("every znode has the access list");
        openTheConfiguration(zooKeeper);
        assertThat(pk("verify").out()).contains("does not match the roles: 1");
        environment.put("PACEKEEPER_CREDENTIALS", "ann:a-password-for-ann");

        List<String> results = new ArrayList<>();
        String manual = Files.readString(Path.of("../docs/pk.md"));
        Run json = pk("verify", "--json");
        for (JsonNode finding : new ObjectMapper().readTree(json.out()).get("findings")) {
          results.add(finding.get("check").asText() + " " + finding.get("result").asText());
          assertThat(manual).contains("`" + finding.get("check").asText() + "`");
        }
        assertThat(results)
            .contains(
                "servers problem",
                "companions problem",
                "monitors problem",
                "connections unchecked",
                "session-timeout ok",
                "tls manual",
                "credentials ok",
                "access-lists unchecked",
                "fencing-devices ok");
        assertThat(json.out())
            .contains(
                "does not allow the command conf", "its session lasts 30s, and its lease 20s");

        environment.put("PACEKEEPER_CREDENTIALS", "shop:a");
        String asAdmin = pk(advised("pk verify", json.out(), "--json")).out();
        assertThat(pk(advised("pk access protect", asAdmin)).err()).isEmpty();
        assertThat(pk("verify").out()).contains("every znode has the access list");
        assertThat(pk(advised("pk property set", asAdmin)).err()).isEmpty();
        assertThat(pk("verify").out()).contains("the end of a lease does not allow a failover");
      }
    }
  }

  private static void openTheConfiguration(EmbeddedZooKeeper server) throws Exception {
    ZooKeeper client = new ZooKeeper(server.connectString(), 30_000, event -> {});
    try {
      client.addAuthInfo("digest", "shop:a".getBytes(StandardCharsets.UTF_8));
      client.setACL("/pacekeeper/shop/config", ZooDefs.Ids.OPEN_ACL_UNSAFE, -1);
    } finally {
      client.close();
    }
  }

  private static ZooKeeperNode.Builder node(EmbeddedZooKeeper zooKeeper, String cluster) {
    return ZooKeeperNode.builder(zooKeeper.connectString())
        .cluster(cluster)
        .node("node1")
        .startupDelay(Duration.ZERO)
        .companion(Companion.OFF)
        .fencingDevice(
            FencingDeviceDefinition.builder("ipmi").build(), target -> FencingResult.succeeded())
        .resource(Resource.whileOpen("ledger", activation -> () -> {}).build());
  }

  private Run pk(String... arguments) {
    return Run.pk(environment, arguments);
  }
}
