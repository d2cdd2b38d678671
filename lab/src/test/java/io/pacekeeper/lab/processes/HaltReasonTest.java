package io.pacekeeper.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.cli.Pk;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.runtime.lease.Watchdog;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A real JVM halts itself, and its output and {@code pk history} say why. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
class HaltReasonTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path folder;
  private AutoCloseable server = () -> {};

  private record Told(int status, String output, String history) {}

  @AfterEach
  void stopServer() throws Exception {
    server.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"zookeeper", "postgresql"})
  void aStopThatHangsIsNamedWithItsCauseAndItsFrame(String store) throws Exception {
    String cause = "the stop of ledger failed: timed out after 500 ms";
    String place = "the stop of ledger timed out at " + Application.class.getName() + ".flush(";

    Told told = run(store, "hang");

    assertThat(told.status()).isEqualTo(Watchdog.HALT_STATUS);
    assertThat(told.output())
        .contains("cluster=shop this JVM is halted: " + cause, place)
        .doesNotContain("Pacekeeper has halted this JVM");
    assertThat(told.history()).contains("the JVM has halted itself: " + cause + "; " + place);
  }

  @Test
  void theCompanionPrintsTheReasonIfSystemErrBlocks() throws Exception {
    Told told = run("zookeeper", "mute");

    assertThat(told.output())
        .containsPattern("Pacekeeper.* this JVM, process .*the stop of ledger failed");
  }

  /**
   * Full collections may hold up the JVM until the companion speaks for the JVM, or kills it. If
   * the lease ends before the first OutOfMemoryError, the JVM may have no time to measure its heap.
   */
  @ParameterizedTest
  @ValueSource(strings = {"zookeeper", "postgresql"})
  void aJobThatFillsTheHeapEndsItsJvmWithAReason(String store) throws Exception {
    String reason = ".*(memory|its lease is about to expire)";

    Told told = run(store, "leak");

    assertThat(told.output()).containsPattern("(JVM is halted|this JVM, process)" + reason);
    assertThat(told.history())
        .as(told.output())
        .containsPattern("(halted itself|has killed the JVM): " + reason);
  }

  private Told run(String store, String fault) throws Exception {
    String address = start(store);
    try (ChildJvm jvm = ChildJvm.start(folder.resolve("out"), Application.class, address, fault)) {
      await().atMost(TIMEOUT).until(() -> jvm.output().contains("ready to write"));
      ProcessHandle companion = jvm.process().children().findAny().orElseThrow();
      jvm.process().getOutputStream().close();
      int status = ChildJvm.awaitEnd(jvm.process());
      await().atMost(TIMEOUT).until(() -> companion.info().command().isEmpty());
      String history =
          ChildJvm.run(folder, Pk.class, "--store", address, "--cluster", "shop", "history")
              .output();
      return new Told(status, jvm.output(), history);
    }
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

  private static final class BlockedStream extends OutputStream {
    @Override
    public void write(int part) {
      new CompletableFuture<Void>().join();
    }
  }

  /** A node whose fault begins at the end of its standard input. */
  static final class Application {
    private static final Queue<byte[]> CACHE = new ConcurrentLinkedQueue<>();

    private Application() {}

    public static void main(String[] args) throws Exception {
      CompletableFuture<Boolean> leaks = new CompletableFuture<>();
      Job.Body body =
          run -> {
            while (leaks.get()) {
              CACHE.add(new byte[100]);
            }
          };
      HaNode node =
          NodeBuilders.of(args[0], TIMEOUT)
              .cluster("shop")
              .node("node1")
              .companion(Companion.REQUIRED)
              .lease(Duration.ofSeconds(10))
              .startupDelay(Duration.ZERO)
              .warmup(false)
              .resource(
                  Resource.whileOpen("ledger", activation -> Application::flush)
                      .stop(Duration.ofMillis(500), OnFail.FENCE)
                      .build())
              .resource(Job.fixedDelay("import", Duration.ofDays(1), body).build())
              .join();
      node.awaitActive("ledger", TIMEOUT);
      System.in.readAllBytes();
      leaks.complete(args[1].equals("leak"));
      if (args[1].equals("mute")) {
        System.setErr(new PrintStream(new BlockedStream(), true, StandardCharsets.UTF_8));
      }
      if (!args[1].equals("leak")) {
        node.close();
      }
      node.whenClosed().toCompletableFuture().join();
    }

    private static void flush() {
      new CompletableFuture<Void>().join();
    }
  }
}
