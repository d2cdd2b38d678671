package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The example in one jar, run and killed as its users would. */
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
class FatJarTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * Half of the lease, which would be waited out without a companion. Usually it takes a second.
   */
  private static final Duration SOON = Duration.ofSeconds(10);

  @TempDir Path folder;
  private final List<Process> processes = new ArrayList<>();
  private String database;

  @AfterEach
  void endAll() throws Exception {
    for (Process process : processes) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().waitFor();
    }
  }

  private Process start(Path jar, String servers, String node) throws IOException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + Files.createDirectories(folder.resolve("temporary")),
                "-jar",
                jar.toString(),
                "--server.port=0",
                "--spring.datasource.url=" + database,
                "--pacekeeper.companion-log=" + folder,
                "--pacekeeper.servers=" + servers,
                "--pacekeeper.node=" + node)
            .redirectErrorStream(true)
            .redirectOutput(log(node).toFile())
            .start();
    processes.add(process);
    return process;
  }

  private Path log(String node) {
    return folder.resolve(node + ".log");
  }

  private String output(String node) {
    try {
      return Files.readString(log(node));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void awaitLog(String node, String words) {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(output(node)).contains(words));
  }

  private int bookings(String node) throws SQLException {
    try (Connection connection = DriverManager.getConnection(database);
        PreparedStatement query =
            connection.prepareStatement("select count(*) from booking where node = ?")) {
      query.setString(1, node);
      try (ResultSet result = query.executeQuery()) {
        result.next();
        return result.getInt(1);
      }
    }
  }

  @Test
  void afterAKillTheOtherNodeTakesOverWithoutWaitingForTheLease() throws Exception {
    Path jar = FatJar.make(folder);
    Server h2 = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      database = "jdbc:h2:tcp://127.0.0.1:" + h2.getPort() + "/mem:bank;DB_CLOSE_DELAY=-1";
      server.start();
      Process first = start(jar, server.connectString(), "node1");
      awaitLog("node1", "guards this JVM");
      await().atMost(TIMEOUT).until(() -> bookings("node1") > 0);
      Process second = start(jar, server.connectString(), "node2");
      awaitLog("node2", "guards this JVM");
      awaitLog("node2", "node2 joined");

      first.destroyForcibly();
      long killed = System.nanoTime();
      await()
          .pollInterval(Duration.ofMillis(20))
          .atMost(SOON)
          .untilAsserted(
              () -> assertThat(bookings("node2")).as(() -> output("node2")).isPositive());
      System.out.printf("taken over after %s ms%n", (System.nanoTime() - killed) / 1_000_000);

      second.destroy();
      assertThat(second.waitFor()).as("the status after SIGTERM").isEqualTo(143);
      try (Stream<Path> left = Files.list(folder.resolve("temporary"))) {
        assertThat(left.filter(path -> path.toString().contains("pacekeeper-companion"))).isEmpty();
      }
    } finally {
      h2.stop();
    }
  }
}
