package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.document.PeerEndpoint;
import io.pacekeeper.programs.Ports;
import io.pacekeeper.runtime.file.NodeFiles;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("collecting the garbage of other tests can pause the JVM too long for this lease")
class OutageWithPeersTest {

  private static final Duration LEASE = Duration.ofSeconds(3);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path folder;
  private final AtomicInteger starts = new AtomicInteger();

  @Test
  @Tag("slow")
  void anOutageOfThreeLeasesStopsNothing() {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder, Ports.reserve())) {
      server.start();
      try (HaNode one = join(server, "node1");
          HaNode two = join(server, "node2")) {
        List<HaNode> nodes = List.of(one, two);
        two.leave().toCompletableFuture().join();
        two.join();
        await()
            .atMost(TIMEOUT)
            .during(LEASE.dividedBy(3))
            .until(() ->
                nodes.stream()
                    .allMatch(node ->
                        node.localStatus().survivesOutage()
                            && node.activation("on-" + node.name()).isPresent()));
        List<Activation> active =
            nodes.stream().map(node -> node.activation("on-" + node.name()).orElseThrow()).toList();
        int started = starts.get();

        server.stop();
        Duration left = PeerEndpoint.DEFAULT_LIMIT.minus(LEASE.multipliedBy(7).dividedBy(2));
        for (HaNode node : nodes) {
          await()
              .atMost(TIMEOUT)
              .untilAsserted(() ->
                  assertThat(node.localStatus().peers().remaining())
                      .isBetween(left.minus(TIMEOUT), left));
          assertThat(node.localStatus().state()).isEqualTo(LocalStatus.State.ONLINE);
        }
        server.start();
        await()
            .atMost(TIMEOUT)
            .until(() -> nodes.stream().noneMatch(node -> node.localStatus().runsOnPromises()));

        // A start shows that the DC has decided again.
        two.add(Resource.whileRunning("mailer", this::serve).build());
        await()
            .atMost(TIMEOUT)
            .until(() -> two.activation("mailer").isPresent() && starts.get() > started);
        assertThat(active).allMatch(Activation::isValid);
        assertThat(starts).hasValue(started + 1);
      }
    }
  }

  @Test
  @Tag("thorough")
  @EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
  void aDeathDuringAnOutageIsReportedAfterIt() throws Exception {
    try (EmbeddedZooKeeper server =
        new EmbeddedZooKeeper(folder.resolve("data"), Ports.reserve())) {
      server.start();
      Process jvm =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-cp",
                  System.getProperty("java.class.path"),
                  Doomed.class.getName(),
                  server.connectString(),
                  folder.toString())
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve("output").toFile())
              .start();
      List<ProcessHandle> companions = new ArrayList<>();
      try {
        Path log =
            folder.resolve(
                "companion-%s-%s.log".formatted(NodeFiles.name("shop", "node1"), jvm.pid()));
        await()
            .atMost(TIMEOUT)
            .ignoreExceptions()
            .until(() ->
                Files.readString(log).contains("ready to write")
                    && Files.exists(folder.resolve("joined")));
        jvm.children().forEach(companions::add);
        server.stop();
        jvm.destroyForcibly();

        // Without peers it gives up after two leases.
        await()
            .atMost(TIMEOUT)
            .during(LEASE.multipliedBy(4))
            .until(() -> !Files.readString(log).contains("incarnation"));
        server.start();
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() -> assertThat(Files.readString(log)).contains("is confirmed dead"));
      } finally {
        jvm.children().forEach(companions::add);
        jvm.destroyForcibly();
        companions.forEach(ProcessHandle::destroyForcibly);
      }
    }
  }

  /** A node with a companion. */
  static final class Doomed {
    private Doomed() {}

    public static void main(String[] args) throws Exception {
      HaNode node =
          ZooKeeperNode.builder(args[0])
              .cluster("shop")
              .node("node1")
              .lease(LEASE)
              .peerPort(0)
              .peerBindAddress("127.0.0.1")
              .warmup(false)
              .companionLog(Path.of(args[1]))
              .join();
      Files.createFile(Path.of(args[1], "joined"));
      node.whenClosed().toCompletableFuture().join();
    }
  }

  @Test
  void aStandaloneNodeRefusesAPeerPort() {
    assertThatThrownBy(() -> ZooKeeperNode.standalone(folder).peerPort(0))
        .hasMessage("a standalone node has no peers: remove the peer port");
  }

  @Test
  @Tag("thorough")
  void aJoinOutlastsTheWaitForLostWitnesses() {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder, Ports.reserve())) {
      server.start();
      Function<String, HaNode> impatient =
          name ->
              builder(server, name)
                  .outageLimit(Duration.ofSeconds(15))
                  .joinTimeout(Duration.ofSeconds(10))
                  .drainTimeout(Duration.ofSeconds(1))
                  .join();
      try (HaNode one = impatient.apply("node1");
          HaNode two = impatient.apply("node2")) {
        await()
            .atMost(TIMEOUT)
            .until(() -> one.localStatus().survivesOutage() && two.localStatus().survivesOutage());
        server.stop();
      }
      server.start();
      long begun = System.nanoTime();

      try (HaNode again = impatient.apply("node1")) {
        assertThat(Duration.ofNanos(System.nanoTime() - begun))
            .isGreaterThan(Duration.ofSeconds(15));
        await().atMost(TIMEOUT).until(() -> again.activation("on-node1").isPresent());
      }
    }
  }

  @Test
  @Tag("thorough")
  @EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
  void aCleanStopDuringAnOutageSparesTheNextRunTheLimit() throws IOException {
    assumeTrue(
        Set.of("ext4", "xfs", "btrfs", "tmpfs").contains(Files.getFileStore(folder).type()),
        "the temporary folder is on a local volume");
    try (EmbeddedZooKeeper server =
        new EmbeddedZooKeeper(folder.resolve("data"), Ports.reserve())) {
      server.start();
      Function<String, HaNode> guarded =
          name ->
              builder(server, name)
                  .companion(Companion.REQUIRED)
                  .companionLog(folder)
                  .drainTimeout(Duration.ofSeconds(1))
                  .start();
      try (HaNode one = guarded.apply("node1");
          HaNode two = guarded.apply("node2")) {
        await()
            .atMost(TIMEOUT)
            .until(() -> one.localStatus().survivesOutage() && two.localStatus().survivesOutage());
        server.stop();
      }
      server.start();

      try (HaNode again = guarded.apply("node1")) {
        await().atMost(TIMEOUT).until(() -> again.activation("on-node1").isPresent());
      }
    }
  }

  private HaNode join(EmbeddedZooKeeper server, String name) {
    return builder(server, name).join();
  }

  private ZooKeeperNode.Builder builder(EmbeddedZooKeeper server, String name) {
    return ZooKeeperNode.builder(server.connectString())
        .cluster("shop")
        .node(name)
        .lease(LEASE)
        .sessionTimeout(Duration.ofSeconds(4))
        .peerPort(0)
        .peerBindAddress("127.0.0.1")
        .companion(Companion.OFF)
        .warmup(false)
        .shutdownHook(false)
        .startupDelay(Duration.ZERO)
        .resource(Resource.whileRunning("on-" + name, this::serve).build());
  }

  private void serve() {
    starts.incrementAndGet();
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
