package io.pacekeeper.examples.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The application on three nodes in one JVM. Only node2 has data at the beginning. */
@HaCluster(nodes = 3)
@Tag("slow")
class ReplicatedStoreTest {
  private final List<HttpServer> servers = new ArrayList<>();
  private final StorePort port = new StorePort();
  @TempDir Path data;

  @BeforeEach
  void start(TestCluster cluster) throws IOException {
    Files.createDirectories(data.resolve("node2"));
    Files.write(file("node2"), List.of("first"));
    cluster.start(node ->
        node.fencingDevice(
            FencingDeviceDefinition.builder("power").build(), host -> FencingResult.succeeded()));
    cluster.switchOffFencedNodes();
    for (String node : cluster.nodes()) {
      HttpServer server = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
      servers.add(server);
      StoreNode.install(cluster.node(node), server, data.resolve(node));
    }
    cluster.awaitPrimary("store");
    cluster.advance(Duration.ofSeconds(3));
  }

  @AfterEach
  void stop(TestCluster cluster) {
    servers.forEach(server -> server.stop(0));
    cluster.assertAtMostOneActive();
  }

  @Test
  void theCopyWithDataIsPromotedAndTheOthersGetItsEntries(TestCluster cluster) throws IOException {
    assertThat(cluster.awaitPrimary("store")).isEqualTo("node2");

    write(cluster, "node2", "second");

    assertThat(List.of(file("node1"), file("node2"), file("node3")))
        .allSatisfy(copy -> assertThat(copy).hasContent("first\nsecond"));
  }

  @Test
  void aReplicaRefusesWrites(TestCluster cluster) {
    assertThatThrownBy(() -> write(cluster, "node1", "second"))
        .hasMessageContaining("not the primary");
  }

  @Test
  void anEntryHasOneLine(TestCluster cluster) {
    assertThatThrownBy(() -> write(cluster, "node2", "two\nlines"))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(file("node2")).hasContent("first");
  }

  @Test
  void aPrimaryThatIsCutOffIsFencedAndTheTimestampsFollow(TestCluster cluster) throws IOException {
    write(cluster, "node2", "second");

    cluster.cutOff("node2");
    String next = cluster.awaitPrimaryMove("store", "node2");
    cluster.advance(Duration.ofSeconds(70));

    assertThat(cluster.activeOn("timestamps")).containsExactly(next);
    assertThat(file(next)).content().matches("first\\Rsecond\\Rtime .*\\R");
  }

  @Test
  void aPrimaryThatHasLostItsFileIsNotPromotedAgain(TestCluster cluster) throws IOException {
    Files.delete(file("node2"));

    String next = cluster.awaitPrimaryMove("store", "node2");
    write(cluster, next, "second");
    cluster.advance(Duration.ofSeconds(3));

    assertThat(file("node2")).hasContent("first\nsecond");
  }

  @Test
  void aPrimaryWhoseMonitorFailsOnceKeepsItsRole(TestCluster cluster) throws IOException {
    write(cluster, "node2", "second");

    cluster.failMonitor("store", cluster.awaitPrimary("store"));

    write(cluster, "node2", "third");
    assertThat(file("node1")).hasContent("first\nsecond\nthird");
  }

  @Test
  void aReplicaThatCannotWriteFails(TestCluster cluster) throws IOException {
    cluster.admin().standby("node3").apply();
    Files.delete(file("node3"));
    Files.createDirectory(data.resolve("node3/copy"));

    cluster.admin().endStandby("node3").apply();

    cluster.await(() -> !cluster.node("node3").status().failures().isEmpty());
  }

  private Path file(String node) {
    return data.resolve(node).resolve("entries");
  }

  private void write(TestCluster cluster, String node, String entry) throws IOException {
    ActiveInstance replica =
        cluster.node(node).locateAll("store").stream()
            .filter(one -> one.node().equals(node))
            .findAny()
            .orElseThrow();
    port.post(replica, "/entries", entry, Duration.ofSeconds(10));
  }
}
