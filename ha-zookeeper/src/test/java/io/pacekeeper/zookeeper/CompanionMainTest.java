package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.TlsServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Companions of this JVM, in processes of their own. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
@ResourceLock("companions of this JVM")
@Tag("slow")
class CompanionMainTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path folder;
  private final List<String> active = new CopyOnWriteArrayList<>();

  private ZooKeeperNode.Builder builder(String servers) {
    return ZooKeeperNode.builder(servers)
        .cluster("shop")
        .node("node1")
        .startupDelay(Duration.ZERO)
        .companion(Companion.REQUIRED)
        .companionLog(folder)
        .resource(
            Resource.whileOpen(
                    "ledger",
                    activation -> {
                      active.add("ledger");
                      return () -> active.remove("ledger");
                    })
                .build());
  }

  private String log() throws IOException {
    Path log = folder.resolve("companion-shop-node1-" + ProcessHandle.current().pid() + ".log");
    return Files.exists(log) ? Files.readString(log) : "";
  }

  private static Stream<ProcessHandle> companions() {
    return ProcessHandle.current()
        .children()
        .filter(child ->
            child.isAlive() && child.info().commandLine().orElse("").contains("CompanionMain"));
  }

  @Test
  @Tag("thorough")
  void withTlsAndCredentialsItReachesTheClusterAsItsJvmDoes() throws Exception {
    try (TlsServer server = TlsServer.start(folder)) {
      ZooKeeperNode.Builder builder =
          builder(server.connectString()).credentials("ann", "secret".toCharArray());
      server.clientProperties().forEach(builder::property);
      try (HaNode node = builder.join()) {
        await().atMost(TIMEOUT).until(() -> log().contains(" say ready to write to"));
        await().atMost(TIMEOUT).until(() -> active.contains("ledger"));
        String said = companions().findFirst().orElseThrow().info().commandLine().orElse("");
        assertThat(said).doesNotContain("secret");
        assertThat(log()).doesNotContain("permission denied");
        assertThat(node.name()).isEqualTo("node1");
      }
      assertThat(companions()).isEmpty();
    }
  }

  @Test
  void nothingBeginsBeforeACompanionGuardsWhereOneIsRequired() throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      server.start();
      try (HaNode node = builder(server.connectString()).start()) {
        await()
            .pollInterval(Duration.ofMillis(20))
            .atMost(TIMEOUT)
            .until(() -> {
              companions().forEach(ProcessHandle::destroyForcibly);
              return isWithoutCompanion(node);
            });
        assertThat(active).isEmpty();
        await().atMost(TIMEOUT).until(() -> active.contains("ledger"));
        assertThat(companions()).hasSize(1);
      }
      assertThat(companions()).isEmpty();
    }
  }

  private static boolean isWithoutCompanion(HaNode node) {
    try {
      return node.explain("ledger").toString().contains("without the companion that it requires");
    } catch (HaException | IllegalArgumentException e) {
      return false; // It has not joined, or has not declared its resources.
    }
  }

  @Test
  void aLogThatCannotBeWrittenCostsOnlyTheLog() throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      server.start();
      Path file = Files.createFile(folder.resolve("file"));
      try (HaNode node =
          builder(server.connectString())
              .cluster("c".repeat(128))
              .node("n".repeat(128))
              .companionLog(file)
              .join()) {
        await().atMost(TIMEOUT).until(() -> active.contains("ledger"));
        assertThat(node.status().warnings()).isEmpty();
      }
    }
  }

  /** Without TLS nothing has to be trusted, and nothing is read. */
  @Test
  void itReadsWhatJavaTrustsIfAnythingIsSaidOfTls() {
    for (String name :
        List.of(
            "zookeeper.client.secure",
            "zookeeper.ssl.trustStore.location",
            "javax.net.ssl.trustStoreType")) {
      assertThat(CompanionMain.namesTls(Stream.of("zookeeper.sasl.client", name))).isTrue();
    }
    assertThat(CompanionMain.namesTls(Stream.of("zookeeper.sasl.client", "java.version")))
        .isFalse();
  }
}
