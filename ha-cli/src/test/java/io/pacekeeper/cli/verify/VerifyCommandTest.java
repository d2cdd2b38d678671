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
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.embedded.ExitHandler;
import org.apache.zookeeper.server.embedded.ZooKeeperServerEmbedded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
      try (HaNode open = node(zooKeeper.connectString(), "open").join();
          HaNode shop =
              node(zooKeeper.connectString(), "shop")
                  .sessionTimeout(Duration.ofSeconds(30))
                  .credentials("shop", "a".toCharArray())
                  .join()) {
        // The DC stores the configuration after the join.
        assertThat(open.awaitActive("ledger", Duration.ofSeconds(30))).isTrue();
        assertThat(shop.awaitActive("ledger", Duration.ofSeconds(30))).isTrue();
        PkCall text = pk("verify", "--cluster", "open");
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
        PkCall json = pk("verify", "--json");
        for (JsonNode finding : new ObjectMapper().readTree(json.out()).get("findings")) {
          results.add(finding.get("check").asText() + " " + finding.get("result").asText());
        }
        assertThat(results)
            .contains(
                "servers problem",
                "companions ok",
                "pauses ok",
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

  @ParameterizedTest
  @CsvSource({
    "4000, grants a session of 4s in place of 15s, set maxSessionTimeout to 15000 on every server",
    "15000, its session lasts 15s, a device waits for the end of the session"
  })
  void aServerThatShortensTheSessionOfANodeWithADeviceIsNamed(
      String maxSessionTimeout, String finding, String rest, @TempDir Path folder)
      throws Exception {
    Properties settings = new Properties();
    settings.putAll(
        Map.of(
            "clientPortAddress",
            "127.0.0.1",
            "clientPort",
            "0",
            "tickTime",
            "200",
            "maxSessionTimeout",
            maxSessionTimeout,
            "admin.enableServer",
            "false",
            "preAllocSize",
            "64"));
    try (ZooKeeperServerEmbedded server =
        ZooKeeperServerEmbedded.builder()
            .baseDir(folder)
            .configuration(settings)
            .exitHandler(ExitHandler.LOG_ONLY)
            .build()) {
      server.start(30_000);
      environment.put("PACEKEEPER_ZOOKEEPER", "127.0.0.1:" + server.getClientPort());
      try (HaNode shop = node("127.0.0.1:" + server.getClientPort(), "shop").join()) {
        assertThat(shop.awaitActive("ledger", Duration.ofSeconds(30))).isTrue();

        assertThat(pk("verify", "--cluster", "shop", "--json").out()).contains(finding, rest);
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

  private static ZooKeeperNode.Builder node(String servers, String cluster) {
    return ZooKeeperNode.builder(servers)
        .cluster(cluster)
        .node("node1")
        .startupDelay(Duration.ZERO)
        .companion(Companion.OFF)
        .fencingDevice(
            FencingDeviceDefinition.builder("ipmi").build(), target -> FencingResult.succeeded())
        .resource(Resource.whileOpen("ledger", activation -> () -> {}).build());
  }

  private PkCall pk(String... arguments) {
    return PkCall.pk(environment, arguments);
  }
}
