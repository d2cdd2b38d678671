package io.pacekeeper.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The archive, unpacked and used as by somebody who has nothing else. */
@DisabledOnOs(OS.WINDOWS)
class ArchiveTest {
  @TempDir private static Path folder;
  private static Path home;

  private record Execution(int status, String output) {}

  @BeforeAll
  static void unpack() throws Exception {
    Execution tar = run("tar", "xzf", System.getProperty("pk.archive"), "-C", folder.toString());
    assertThat(tar).isEqualTo(new Execution(0, ""));
    home = only(folder, "pk-*");
  }

  @Test
  void theScriptRunsByALinkAndTheJarAlone() throws Exception {
    Path link = Files.createSymbolicLink(folder.resolve("linked"), home.resolve("bin/pk"));
    String name = home.getFileName().toString();
    Execution version = run(link.toString(), "--version");

    assertThat(version.status()).isZero();
    assertThat(version.output()).startsWith(name.replaceFirst("-", " ")).hasLineCount(1);
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Path jar = home.resolve("lib").resolve(name + ".jar");
    assertThat(run(java.toString(), "-Xmx128m", "-jar", jar.toString(), "--version"))
        .isEqualTo(version);
  }

  @Test
  void itShowsTheCommitThatTheBuildHasFound() throws Exception {
    String found = Files.readString(Path.of("../ha-cli/target/commit.txt"));
    String version = home.getFileName().toString().replaceFirst("-", " ");

    assertThat(run(home.resolve("bin/pk").toString(), "--version").output())
        .startsWith(version + (found.isBlank() ? "\n" : " (commit " + found.substring(0, 12)));
  }

  @Test
  void pkPafFindsItsScriptsByALink() throws Exception {
    Path link = Files.createSymbolicLink(folder.resolve("pk-paf"), home.resolve("bin/pk-paf"));

    assertThat(run(link.toString(), "--help").output()).startsWith("pk-paf host --hosts");
  }

  @Test
  void bashCompletesCommands() throws Exception {
    String script =
        "source completion/pk; COMP_WORDS=(pk resource expl); COMP_CWORD=2; _complete_pk"
            + " 2>/dev/null; echo ${COMPREPLY[@]}; complete -p pk";

    assertThat(run("bash", "-c", script))
        .isEqualTo(new Execution(0, "explain\ncomplete -o default -F _complete_pk pk\n"));
  }

  @Test
  void itShowsAClusterInAServerThatItStarted() throws Exception {
    String pk = home.resolve("bin/pk").toString();
    Process server = start(pk, "zookeeper", "--port", "0");
    try (BufferedReader lines = server.inputReader()) {
      String address = lines.readLine().replaceFirst("ZooKeeper runs at (.*);.*", "$1");

      Execution setup = run(pk, "--zookeeper", address, "cluster", "setup", "shop", "node1");
      assertThat(setup.output()).endsWith("Cluster shop has been set up.\n");
      Execution status = run(pk, "--zookeeper", address, "status");
      assertThat(status.output()).contains("Cluster name: shop\n", "* node1  OFFLINE");
      assertThat(status.status()).isEqualTo(4);
    } finally {
      server.destroy();
      assertThat(server.waitFor(30, SECONDS)).isTrue();
    }
  }

  @Test
  void aMistakeInTheSettingsOfTlsGetsOneSentence() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Execution status =
          run(
              "env",
              "PACEKEEPER_JAVA_OPTS=-Xmx128m -Dzookeeper.client.secure=true"
                  + " -Dzookeeper.ssl.trustStore.location=missing.p12",
              home.resolve("bin/pk").toString(),
              "status",
              "--timeout=2s",
              "--zookeeper=localhost:" + server.getLocalPort());

      // Neither Java nor Netty may add a warning.
      assertThat(status.output()).startsWith("pk: ").hasLineCount(1);
      assertThat(status.status()).isEqualTo(1);
    }
  }

  private static Path only(Path parent, String names) throws IOException {
    try (DirectoryStream<Path> found = Files.newDirectoryStream(parent, names)) {
      return found.iterator().next();
    }
  }

  private static Process start(String... command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    if (home != null) {
      builder.directory(home.toFile());
    }
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().keySet().removeIf(name -> name.startsWith("PACEKEEPER_"));
    builder.environment().put("PACEKEEPER_ARCHIVES", "");
    builder.environment().put("PACEKEEPER_JAVA_OPTS", "-Xmx128m");
    Process process = builder.start();
    // An interrupt does not end a read from a pipe; the end of the process does.
    CompletableFuture.delayedExecutor(120, SECONDS).execute(process.toHandle()::destroyForcibly);
    return process;
  }

  private static Execution run(String... command) throws Exception {
    Process process = start(command);
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor(60, SECONDS)).isTrue();
    return new Execution(process.exitValue(), output);
  }
}
