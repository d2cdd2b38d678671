package io.pacekeeper.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.cli.Pk;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real JVM that is paused, or short of CPU, names that as the cause. */
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs the signals and cgroups of Linux")
class OwnFaultTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String LIMIT = "; its CPU limit of 0.5 cores has throttled it in ";

  @TempDir Path folder;
  private AutoCloseable server = () -> {};
  private @Nullable Path cgroup;

  @AfterEach
  void cleanUp() throws Exception {
    server.close();
    Path group = cgroup;
    if (group != null) {
      await().atMost(TIMEOUT).ignoreExceptions().until(() -> Files.deleteIfExists(group));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"zookeeper", "postgresql"})
  void aPausedDcNamesItsPauseAndDoesNotBlameItsPeer(String store) throws Exception {
    String address = start(store);
    try (ChildJvm dc = node(List.of(), address, "node1", "idle");
        ChildJvm peer = node(List.of(), address, "node2", "idle")) {
      awaitLine(dc, "node2 is online");

      ChildJvm.signal(dc.process(), "STOP");
      await().pollDelay(Duration.ofMillis(14_500)).atMost(TIMEOUT).until(() -> true);
      ChildJvm.signal(dc.process(), "CONT");
      awaitLine(dc, "stops the resources");

      assertThat(dc.output())
          .containsPattern("this JVM did not run for 1\\d\\.\\d s: look for")
          .containsPattern("stops the resources.*because this JVM did not run for");
      assertThat(dc.output() + peer.output() + history(address))
          .doesNotContain("node2 has not renewed");
    }
  }

  @Test
  void aJvmThatHaltsItselfForItsLeaseNamesItsCpuLimit() throws Exception {
    try (ChildJvm jvm = node(underACpuLimit(), start("zookeeper"), "node1", "busy")) {
      server.close();
      server = () -> {};

      awaitLine(jvm, "(JVM is halted|this JVM, process).*" + LIMIT);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"zookeeper", "postgresql"})
  void aCompanionThatKillsItsJvmNamesTheCpuLimit(String store) throws Exception {
    String address = start(store);
    try (ChildJvm jvm = node(underACpuLimit(), address, "node1", "busy")) {
      await().pollDelay(Duration.ofSeconds(10)).atMost(TIMEOUT).until(() -> true);

      ChildJvm.signal(jvm.process(), "STOP");

      awaitLine(jvm, "has killed this JVM.*it was paused or hung.*" + LIMIT);
      await().atMost(TIMEOUT).untilAsserted(() -> assertThat(history(address)).contains(LIMIT));
    }
  }

  private String history(String address) throws Exception {
    return ChildJvm.run(folder, Pk.class, "--store", address, "--cluster", "shop", "history")
        .output();
  }

  private static void awaitLine(ChildJvm jvm, String pattern) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(jvm.output()).containsPattern(pattern));
  }

  private ChildJvm node(List<String> by, String address, String name, String load)
      throws IOException {
    ChildJvm jvm =
        ChildJvm.startBy(by, folder.resolve(name), Application.class, address, name, load);
    try {
      awaitLine(jvm, "(?s)ready to write.*READY|READY.*ready to write");
      return jvm;
    } catch (RuntimeException e) {
      jvm.close();
      throw e;
    }
  }

  /** Returns a command that runs its arguments in a new cgroup with half a core. */
  private List<String> underACpuLimit() throws IOException {
    boolean version1 = Files.exists(Path.of("/sys/fs/cgroup/cpu/cpu.cfs_quota_us"));
    Path parent = Path.of(version1 ? "/sys/fs/cgroup/cpu" : "/sys/fs/cgroup");
    assumeTrue(Files.isWritable(parent), "no cgroup can be made here");
    Path group = Files.createDirectory(parent.resolve("pk-test-" + folder.getFileName()));
    cgroup = group;
    Path quota = group.resolve(version1 ? "cpu.cfs_quota_us" : "cpu.max");
    assumeTrue(Files.exists(quota), "no cgroup can be made here with a CPU limit");
    Files.writeString(quota, "50000");
    return List.of("sh", "-c", "echo $$ >\"$0/cgroup.procs\" && exec \"$@\"", group.toString());
  }

  private String start(String store) throws Exception {
    if (store.equals("zookeeper")) {
      EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
      server = zooKeeper;
      zooKeeper.start();
      return zooKeeper.connectString();
    }
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    PostgresServer postgres = new PostgresServer();
    server = postgres;
    String database = postgres.newDatabase();
    return postgres.url(database, database);
  }

  /** A node with the default lease. A busy one uses a whole core, and its service never stops. */
  static final class Application {
    private Application() {}

    public static void main(String[] args) throws Exception {
      boolean busy = args[2].equals("busy");
      CountDownLatch mayStop = new CountDownLatch(busy ? 1 : 0);
      HaNode node =
          NodeBuilders.of(args[0], TIMEOUT)
              .cluster("shop")
              .node(args[1])
              .companion(Companion.REQUIRED)
              .startupDelay(Duration.ZERO)
              .warmup(false)
              .resource(Resource.whileOpen("ledger", activation -> mayStop::await).build())
              .join();
      if (args[1].equals("node1")) {
        node.awaitActive("ledger", TIMEOUT);
      }
      System.out.println("READY");
      if (busy) {
        while (true) {
          Thread.onSpinWait();
        }
      }
      node.whenClosed().toCompletableFuture().join();
    }
  }
}
