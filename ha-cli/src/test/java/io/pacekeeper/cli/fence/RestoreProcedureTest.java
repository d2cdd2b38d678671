package io.pacekeeper.cli.fence;

import static io.pacekeeper.cli.advice.Advice.advised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.programs.Ports;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the manual's procedure for a restore on both stores. The backup is taken while the node
 * runs. The wait for lost leases would be longer than any wait of a test.
 */
@Tag("slow")
class RestoreProcedureTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private interface Step {
    void run() throws Exception;
  }

  @TempDir Path folder;
  private final List<Long> tokens = new CopyOnWriteArrayList<>();
  private final List<Instant> dueTimes = new CopyOnWriteArrayList<>();
  private String address;
  private Supplier<NodeBuilder<?>> builder;
  private HaNode node;

  @AfterEach
  void closeNode() {
    if (node != null) {
      node.close();
    }
  }

  @Test
  void onZooKeeper() throws Exception {
    Path data = folder.resolve("data");
    Path backup = folder.resolve("backup");
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(data, Ports.reserve())) {
      server.start();
      address = server.connectString();
      builder = () -> ZooKeeperNode.builder(address);
      loseWrites(
          () -> copy(data, backup),
          () -> {
            server.stop();
            Files.move(data, folder.resolve("lost"));
            Files.move(backup, data);
            server.start();
          });

      followTheManual();
    }
  }

  @Test
  void onPostgreSql() throws Exception {
    try (PostgresServer _ = restoredDump()) {
      followTheManual();
    }
  }

  @Test
  void onPostgreSqlOnlyTheConfirmationSkipsTheWait() throws Exception {
    try (PostgresServer _ = restoredDump()) {
      done("token", "raise");
      startNode();

      await().atMost(TIMEOUT).until(() -> pk("status").out().contains("the store went back"));
      assertThat(tokens).hasSize(2);
      node.close();
    }
  }

  private PostgresServer restoredDump() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    PostgresServer server = new PostgresServer();
    try {
      String name = server.newDatabase();
      String database = "--dbname=postgresql://postgres@" + server.address() + "/" + name;
      address = server.url(name, name);
      builder = () -> PostgresNode.builder(address);
      loseWrites(
          () -> server.run("pg_dump", database, "--format=custom", "--file=dump"),
          () -> {
            server.query("drop database " + name + " with (force)");
            server.query("create database %1$s owner %1$s".formatted(name));
            server.run("pg_restore", database, "--single-transaction", "dump");
          });
      return server;
    } catch (Exception | AssertionError e) {
      server.close();
      throw e;
    }
  }

  /** After the backup, a second JVM gets a token and runs the job. No node runs in the end. */
  private void loseWrites(Step backUp, Step restore) throws Exception {
    startNode();
    awaitWork(1);
    done("property", "set", "max-lease=10m");
    backUp.run();
    node.close();
    startNode();
    awaitWork(2);
    node.close();
    restore.run();
  }

  private void followTheManual() throws IOException {
    String procedure =
        Files.readString(Path.of("../docs/backups.md"))
            .replaceFirst("(?s).*?\n## Restore after a disaster(.*?)\n###.*", "$1");
    List<String> commands =
        procedure.lines().map(String::strip).filter(line -> line.startsWith("pk ")).toList();
    assertThat(commands).isNotEmpty();

    commands.forEach(command -> done(advised("pk ", command)));
    done(advised("pk fence confirm", procedure.replace("`", "\""), "node1"));
    startNode();

    awaitWork(3);
    assertThat(tokens).isSorted().doesNotHaveDuplicates();
    assertThat(dueTimes).doesNotHaveDuplicates();
    assertThat(pk("status").out()).contains("job mail withholds").doesNotContain("went back");
    node.close();
  }

  private void startNode() {
    node =
        builder
            .get()
            .cluster("shop")
            .node("node1")
            .lease(Duration.ofSeconds(20))
            .startupDelay(Duration.ZERO)
            .companion(Companion.OFF)
            .warmup(false)
            .resource(
                Resource.whileOpen(
                        "ledger",
                        activation -> {
                          tokens.add(activation.fencingToken());
                          return () -> {};
                        })
                    .build())
            .resource(
                Job.fixedRate("mail", Duration.ofSeconds(1), run -> dueTimes.add(run.dueTime()))
                    .catchUp(1000)
                    .build())
            .join();
  }

  private void awaitWork(int starts) {
    int before = dueTimes.size();
    await().atMost(TIMEOUT).until(() -> tokens.size() == starts && dueTimes.size() > before + 1);
  }

  private PkCall pk(String... arguments) {
    return PkCall.pk(Map.of("PACEKEEPER_STORE", address), arguments);
  }

  private void done(String... arguments) {
    assertThat(pk(arguments).err()).as(String.join(" ", arguments)).isEmpty();
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)));
      }
    }
  }
}
