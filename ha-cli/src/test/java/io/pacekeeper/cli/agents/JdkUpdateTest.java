package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.pacekeeper.cli.Pk;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code pk host run} on a copy of this JDK, which is removed as an update of its package does. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
@Tag("thorough")
class JdkUpdateTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Path HOME = Path.of(System.getProperty("java.home"));

  /** Java finds its home by the real paths of these. Links are enough for the other files. */
  private static final List<String> COPIED = List.of("java", "libjli.so", "libjvm.so");

  @TempDir Path folder;
  private final List<ProcessHandle> started = new ArrayList<>();

  @AfterEach
  void endProcesses() {
    started.forEach(ProcessHandle::destroyForcibly);
  }

  @ParameterizedTest(name = "the companion is replaced: {0}")
  @ValueSource(booleans = {false, true})
  void theNodeGoesOnRunningAgentsAndItsCompanionStopsWhatItLeaves(boolean replaced)
      throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      Map<String, String> cluster =
          Map.of("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString(), "PACEKEEPER_CLUSTER", "shop");
      Process node = hostRun(copyOfJdk(), cluster);
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(folder.resolve("out")).content().contains("companion: ready to write"));

      MoreFiles.deleteRecursively(folder.resolve("jdk"), RecursiveDeleteOption.ALLOW_INSECURE);

      String[] create =
          "resource create db ocf:test:Db --force op monitor interval=200ms".split(" ");
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() -> assertThat(PkCall.pk(cluster, create).err()).isEmpty());
      await().atMost(TIMEOUT).until(() -> count("actions", "start") == 1);
      await().atMost(TIMEOUT).until(() -> count("actions", "monitor") > 3);
      if (replaced) {
        companion(node).destroyForcibly();
        await().atMost(TIMEOUT).until(() -> count("out", "companion: ready to write") == 2);
      }
      assertThat(count("actions", "stop")).isZero();
      started.add(companion(node));
      node.destroyForcibly();
      String log = "agents/companion-shop-host1-" + node.pid() + ".log";
      await().atMost(TIMEOUT).until(() -> count(log, "the host ") == 1);
      assertThat(folder.resolve(log)).content().contains("the host is clean: incarnation");
      assertThat(count("actions", "stop")).isOne();
    }
  }

  private Path copyOfJdk() throws IOException {
    Path jdk = folder.resolve("jdk");
    try (Stream<Path> files = Files.walk(HOME)) {
      for (Path file : files.toList()) {
        Path copy = jdk.resolve(HOME.relativize(file));
        if (Files.isDirectory(file) && !Files.isSymbolicLink(file)) {
          Files.createDirectory(copy);
        } else if (COPIED.contains(file.getFileName().toString())) {
          Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
        } else {
          Files.createSymbolicLink(copy, file);
        }
      }
    }
    return jdk;
  }

  private Process hostRun(Path jdk, Map<String, String> cluster) throws IOException {
    Path agent = Files.createDirectories(folder.resolve("ocf/resource.d/test")).resolve("Db");
    Files.writeString(
        agent,
        """
        #!/bin/sh
        cd 'FOLDER' && echo "$1" >>actions
        case $1 in
          meta-data) echo '<resource-agent name="Db"><version>1.1</version></resource-agent>' ;;
          start) touch active ;;
          stop) rm -f active ;;
          monitor) [ -e active ] || exit 7 ;;
        esac
        """
            .replace("FOLDER", folder.toString()));
    Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwx------"));
    List<String> command = new ArrayList<>();
    command.add(jdk.resolve("bin/java").toString());
    command.add("-Xmx128m");
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", Pk.class.getName()));
    command.addAll(List.of("host", "run", "--node", "host1", "--no-credentials"));
    command.addAll(List.of("--folder", folder.resolve("agents").toString()));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(cluster);
    builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    builder.environment().put("OCF_ROOT", folder.resolve("ocf").toString());
    builder.environment().put("JAVA_HOME", HOME.toString());
    Process node = builder.redirectOutput(folder.resolve("out").toFile()).start();
    started.add(node.toHandle());
    return node;
  }

  private static ProcessHandle companion(Process node) {
    return node.children()
        .filter(child -> child.info().commandLine().orElse("").contains("-Xmx16m"))
        .findFirst()
        .orElseThrow();
  }

  private long count(String file, String text) throws IOException {
    Path path = folder.resolve(file);
    return Files.exists(path)
        ? Files.readAllLines(path).stream().filter(line -> line.contains(text)).count()
        : 0;
  }
}
