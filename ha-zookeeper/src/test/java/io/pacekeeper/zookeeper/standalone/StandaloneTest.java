package io.pacekeeper.zookeeper.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StandaloneTest {
  private static final Duration WAIT = Duration.ofSeconds(60);

  /** No test could wait for its end. */
  private static final Duration LEASE = Duration.ofMinutes(30);

  @TempDir Path folder;

  private static Resource service(String id) {
    return Resource.whileRunning(id, _ -> new CountDownLatch(1).await()).checkpoints().build();
  }

  private static ZooKeeperNode.Builder node(Path folder) {
    return ZooKeeperNode.standalone(folder).lease(LEASE).resource(service("ledger"));
  }

  private static long token(HaNode node) throws InterruptedException {
    assertThat(node.awaitActive("ledger", WAIT)).isTrue();
    return node.activation("ledger").orElseThrow().fencingToken();
  }

  private static Checkpoints checkpoints(HaNode node) {
    return node.activation("ledger").orElseThrow().checkpoints();
  }

  /** Prints its token or its refusal, and returns at the end of its input without closing. */
  static final class Application {
    private Application() {}

    public static void main(String[] args) throws Exception {
      try {
        HaNode node = node(Path.of(args[0])).join();
        long token = token(node);
        checkpoints(node).save("last", Long.toString(token));
        System.out.println("result " + token);
        System.in.readAllBytes();
      } catch (HaException e) {
        System.out.println("result " + e.getMessage());
      }
    }
  }

  private final class Jvm implements AutoCloseable {
    private final Path log = folder.resolve("output");
    private final Process process;

    Jvm(String classPath) throws IOException {
      process =
          new ProcessBuilder(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "-cp",
                  classPath,
                  Application.class.getName(),
                  folder.toString())
              .redirectErrorStream(true)
              .redirectOutput(log.toFile())
              .start();
    }

    Jvm() throws IOException {
      this(System.getProperty("java.class.path"));
    }

    String result() throws IOException {
      Pattern line = Pattern.compile("(?m)^result (.*)\\R");
      await().atMost(WAIT).untilAsserted(() -> assertThat(log).content().containsPattern(line));
      return line.matcher(Files.readString(log)).results().findFirst().orElseThrow().group(1);
    }

    @Override
    public void close() {
      process.destroyForcibly().onExit().join();
    }
  }

  @Test
  @Tag("slow")
  void tokensAndCheckpointsOutliveRestartsAndOldFilesGo() throws Exception {
    List<Long> tokens = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      try (HaNode node = node(folder).resource(service("release" + i)).join()) {
        tokens.add(token(node));
        assertThat(checkpoints(node).all()).hasSize(i);
        checkpoints(node).save("start" + i, "done");
        node.leave().toCompletableFuture().join();
        node.join();
        tokens.add(token(node));
        await().atMost(WAIT).untilAsserted(() -> assertThat(node.status().problems()).isEmpty());
        assertThat(node.awaitActive("release" + i, WAIT)).isTrue();
      }
    }

    assertThat(tokens).isSorted().doesNotHaveDuplicates();
    assertThat(folder.resolve("zookeeper/version-2").toFile().list()).hasSizeLessThanOrEqualTo(5);
  }

  @Test
  @Tag("slow")
  void aKilledJvmIsFollowedAtOnceAndALivingOneIsNot() throws Exception {
    long first;
    try (Jvm jvm = new Jvm()) {
      first = Long.parseLong(jvm.result());
      assertThat(jvm.log).content().containsPattern("WARN .* runs STANDALONE");
      assertThatThrownBy(() -> node(folder).join().close())
          .hasMessageContaining("is in use by another JVM (pid " + jvm.process.pid() + ")");
    }
    assertThatThrownBy(() -> StandaloneFolder.address(folder))
        .hasMessageContaining("no standalone node runs");

    try (HaNode node = node(folder).join()) {
      assertThat(token(node)).isGreaterThan(first);
      assertThat(checkpoints(node).get("last")).contains(Long.toString(first));
      // This refusal must not cost the JVM its lock.
      assertThatThrownBy(() -> node(folder).join())
          .hasMessageContaining("another node of this JVM");
      try (Jvm jvm = new Jvm()) {
        assertThat(jvm.result()).contains("is in use by another JVM");
      }
    }
  }

  @Test
  @Tag("thorough")
  void tokensGrowOverManyKillsAndANewName() throws Exception {
    List<Long> tokens = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      try (Jvm jvm = new Jvm()) {
        tokens.add(Long.parseLong(jvm.result()));
      }
    }
    try (HaNode node = node(folder).node("renamed").join()) {
      tokens.add(token(node));
    }
    assertThat(tokens).isSorted().doesNotHaveDuplicates();
  }

  @Test
  @Tag("thorough")
  void theServerKeepsNoJvmAlive() throws Exception {
    try (Jvm jvm = new Jvm()) {
      assertThat(jvm.result()).containsOnlyDigits();
      jvm.process.getOutputStream().close();
      assertThat(jvm.process.onExit()).succeedsWithin(WAIT);
    }
  }

  @Test
  @Tag("thorough")
  void anExcludedLibraryIsNamed() throws Exception {
    String library = "snappy-java";
    try (Jvm jvm = new Jvm(System.getProperty("java.class.path").replace(library, "absent"))) {
      assertThat(jvm.result()).contains(library, "do not exclude");
    }
  }

  @Test
  @Tag("slow")
  void theLockEndsNoLeaseOfAnotherJvm() {
    DocumentKey key = DocumentKey.lease("guest");
    LeaseDocument held = new LeaseDocument(LeaseDocument.State.HELD, "other", LEASE, Duration.ZERO);
    try (HaNode node = ZooKeeperNode.standalone(folder).join();
        ClusterClient client = tool()) {
      client.write(Transaction.of(new Transaction.Create(key, held)));
    }
    try (HaNode node = ZooKeeperNode.standalone(folder).join();
        ClusterClient client = tool()) {
      assertThat(client.read(key).as(LeaseDocument.class).state().isOver()).isFalse();
    }
  }

  private ClusterClient tool() {
    return new StoreSettings("standalone://" + folder, null, null, null, WAIT, Map.of()).connect();
  }

  @Test
  @Tag("slow")
  void toolsAndChangesReachItOnlyWhileItRuns() throws Exception {
    ZooKeeperNode.Builder builder = node(folder);
    try (HaNode node = builder.join()) {
      token(node);
      node.admin().disable("ledger").applyAndWait(WAIT);
      assertThatThrownBy(() -> builder.node("second").join())
          .hasMessageContaining("another node of this JVM");
      try (ClusterClient client = tool()) {
        assertThat(client.status().toText()).contains("ledger", "local", "disabled");
      }
    }
    assertThatThrownBy(this::tool).hasMessageContaining("no standalone node runs in " + folder);
  }

  @Test
  void aServerThatCannotStartFailsTheStartAndFreesTheFolder() throws Exception {
    Path log = Files.createDirectories(folder.resolve("zookeeper/version-2")).resolve("log.1");
    Files.writeString(log, "this is no transaction log");
    for (Path bad : List.of(folder, log)) {
      assertThatThrownBy(() -> node(bad).start())
          .isInstanceOf(HaException.class)
          .hasMessageContaining("the standalone folder " + bad + " cannot be used");
    }
    assertThatThrownBy(() -> node(folder).property("zookeeper.client.secure", "true").start())
        .hasMessageContaining("neither TLS nor logins");
    StandaloneFolder.lock(folder).close();
  }

  @Test
  void theServerIsOnLoopbackAndAvoidsABusyPort() throws Exception {
    try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        FolderServer server = FolderServer.start(folder, busy.getLocalPort(), () -> {})) {
      assertThat(server.address().getAddress().isLoopbackAddress()).isTrue();
      assertThat(server.address().getPort()).isNotEqualTo(busy.getLocalPort());
    }
  }

  @Test
  @Tag("slow")
  void fortyMegabytesOfWritesLeaveLittleAndLoseNothing() throws Exception {
    try (FolderServer server = FolderServer.start(folder, 0, () -> {});
        ZooKeeper client = client("127.0.0.1:" + server.address().getPort())) {
      write(client, 80);
      await()
          .atMost(WAIT)
          .until(() ->
              Stream.of(folder.resolve("version-2").toFile().listFiles())
                      .mapToLong(File::length)
                      .sum()
                  < 25 << 20);
    }
    try (FolderServer server = FolderServer.start(folder, 0, () -> {})) {
      assertThat(server.getZKDatabase().getNode("/large").stat.getVersion()).isEqualTo(80);
    }
  }

  @Test
  @Tag("thorough")
  void aNodeEndsWhenItsServerCannotWrite() throws Exception {
    try (HaNode node = ZooKeeperNode.standalone(folder).join();
        ZooKeeper client = client(StandaloneFolder.address(folder))) {
      Files.move(folder.resolve("zookeeper"), folder.resolve("moved"));
      assertThatThrownBy(() -> write(client, 20)).isInstanceOf(KeeperException.class);
      assertThatThrownBy(() -> node.whenClosed().toCompletableFuture().get(1, TimeUnit.MINUTES))
          .hasMessageContaining("its standalone server has failed");
    }
  }

  private static ZooKeeper client(String address) throws IOException {
    return new ZooKeeper(address, 60_000, event -> {});
  }

  private static void write(ZooKeeper client, int times) throws Exception {
    client.create("/large", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    for (int i = 0; i < times; i++) {
      client.setData("/large", new byte[500_000], i);
    }
  }
}
