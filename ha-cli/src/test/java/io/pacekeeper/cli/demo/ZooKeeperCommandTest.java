package io.pacekeeper.cli.demo;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.cli.Pk;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ZooKeeper server for development, in a process of its own. */
class ZooKeeperCommandTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final Pattern ADDRESS = Pattern.compile("ZooKeeper runs at 127.0.0.1:(\\d+);");

  @TempDir Path folder;
  private Process server;

  @AfterEach
  void endServer() {
    if (server != null) {
      server.destroyForcibly();
    }
  }

  @Test
  @Tag("slow")
  void itServesUntilItIsInterruptedAndLeavesNothingBehind() throws Exception {
    Path temporary = Files.createDirectory(folder.resolve("tmp"));
    server =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                System.getProperty("java.class.path"),
                Pk.class.getName(),
                "zookeeper",
                "--port",
                "0")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile())
            .start();
    await().atMost(LIMIT).until(() -> address().find());

    Matcher address = address();
    assertThat(address.find()).isTrue();
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(address.group(1)))) {
      assertThat(socket.isConnected()).isTrue();
    }
    server.toHandle().destroy();

    assertThat(server.waitFor(LIMIT.toSeconds(), SECONDS)).isTrue();
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void aPortThatIsTakenIsNamed() {
    try (EmbeddedZooKeeper other = new EmbeddedZooKeeper(folder)) {
      other.start();
      String port = other.connectString().replaceAll(".*:", "");

      PkCall call = PkCall.pk(Map.of(), "zookeeper", "--port", port);

      assertThat(call.status()).isEqualTo(1);
      assertThat(call.err()).contains("port " + port).contains("is in use");
    }
  }

  private Matcher address() throws IOException {
    return ADDRESS.matcher(Files.readString(folder.resolve("output")));
  }
}
