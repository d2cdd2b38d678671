package io.pacekeeper.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.cli.Pk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The demonstration as a user runs it: in a process of its own. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
@Isolated("nine JVMs with a short lease need the processors")
class DemoTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final Duration AT_ONCE = Duration.ofSeconds(8);

  /** The script runs pk and writes its class archive with this option. */
  private static final String NATIVE_ACCESS = "--enable-native-access=ALL-UNNAMED";

  private static final Pattern RESULT =
      Pattern.compile(
          "^RESULT (\\w+) resource=(\\w+) from=(node[1-4]) to=(node[1-4]) gap_ms=(\\d+)$",
          Pattern.MULTILINE);

  @TempDir Path folder;
  private Process demo;
  private List<ProcessHandle> nodes = List.of();
  private List<ProcessHandle> companions = List.of();

  @AfterEach
  void endDemo() {
    if (demo != null) {
      demo.destroyForcibly();
    }
    nodes.forEach(ProcessHandle::destroyForcibly);
  }

  @Test
  @Tag("slow")
  void itShowsEachStepAndLeavesNothingBehind() throws Exception {
    start();
    awaitNodes();
    assertThat(nodes)
        .as("Java logs an error in a node whose options differ from those of the archive")
        .allMatch(node -> node.info().commandLine().orElseThrow().contains(NATIVE_ACCESS));

    assertThat(demo.waitFor(LIMIT.toSeconds(), SECONDS)).as("ended by itself").isTrue();

    String output = output();
    assertThat(demo.exitValue()).as(output).isZero();
    List<MatchResult> results = RESULT.matcher(output).results().toList();
    assertThat(results)
        .extracting(result -> result.group(1))
        .containsExactly("kill9", "leave", "standby", "unstandby", "sick", "fence");
    Map<String, String> homes =
        DemoService.ALL.stream().collect(Collectors.toMap(DemoService::id, DemoService::home));
    for (MatchResult result : results) {
      boolean comesHome = result.group(1).equals("unstandby");
      assertThat(result.group(comesHome ? 4 : 3)).isEqualTo(homes.get(result.group(2)));
      assertThat(result.group(3)).isNotEqualTo(result.group(4));
    }
    assertThat(Long.parseLong(results.get(0).group(5)))
        .as("a crash is not waited out: its companion saw it")
        .isLessThan(DemoOptions.DEFAULT_LEASE.toMillis() * 3 / 4);
    assertThat(output)
        .containsOnlyOnce("Cluster Summary:")
        .doesNotContain("NOT guarded", "The lease ended before");
    assertThat(output.lines().filter(line -> line.startsWith("  node4  ")))
        .as("a table at each step")
        .hasSameSizeAs(results);
    assertThat(output.lines().filter(line -> !line.startsWith("... waiting"))).hasSizeLessThan(80);
    assertThat(nodes).noneMatch(ProcessHandle::isAlive);
    await()
        .atMost(AT_ONCE)
        .untilAsserted(() -> assertThat(companions).noneMatch(ProcessHandle::isAlive));
    assertNothingIsLeft();
  }

  @Test
  @Tag("thorough")
  void itCleansUpWhenItIsInterrupted() throws Exception {
    start();
    awaitNodes();

    demo.toHandle().destroy();

    assertThat(demo.waitFor(LIMIT.toSeconds(), SECONDS)).isTrue();
    assertThat(demo.exitValue()).isNotZero();
    assertThat(nodes).noneMatch(ProcessHandle::isAlive);
    await()
        .atMost(AT_ONCE)
        .untilAsserted(() -> assertThat(companions).noneMatch(ProcessHandle::isAlive));
    assertNothingIsLeft();
    assertThat(output()).doesNotContain("Exception", "unexpectedly");
  }

  @Test
  @Tag("thorough")
  void itsNodesDoNotOutliveIt() throws Exception {
    start();
    awaitNodes();

    demo.destroyForcibly();

    // Without ZooKeeper they would give up by themselves, but not so soon.
    await()
        .atMost(AT_ONCE)
        .untilAsserted(() -> assertThat(nodes).noneMatch(ProcessHandle::isAlive));
    // They try to write down that their JVMs are dead, and give up after two leases.
    await()
        .atMost(LIMIT)
        .untilAsserted(() -> assertThat(companions).noneMatch(ProcessHandle::isAlive));
  }

  @Test
  @Tag("thorough")
  void aFrozenNodeDoesNotOutliveIt() throws Exception {
    start();
    awaitNodes();
    await().atMost(LIMIT).until(() -> output().contains("== fence"));

    demo.destroyForcibly();

    await()
        .atMost(AT_ONCE)
        .untilAsserted(() -> assertThat(nodes).noneMatch(ProcessHandle::isAlive));
  }

  private void start(String... options) throws IOException {
    Files.createDirectories(folder.resolve("tmp"));
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                NATIVE_ACCESS,
                "-Djava.io.tmpdir=" + folder.resolve("tmp"),
                "-cp",
                System.getProperty("java.class.path"),
                Pk.class.getName(),
                "demo"));
    command.addAll(List.of(options));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile());
    // As in an application's container. A node that got this would have two collectors.
    builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:+UseParallelGC");
    demo = builder.start();
  }

  private String output() throws IOException {
    return Files.readString(folder.resolve("output"), UTF_8);
  }

  /** Waits until there are four nodes, and notes their processes. */
  private void awaitNodes() {
    await().atMost(LIMIT).until(() -> demo.children().count() == DemoService.NODES.size());
    nodes = demo.children().toList();
    await().atMost(LIMIT).until(() -> demo.descendants().count() == 2L * DemoService.NODES.size());
    companions = demo.descendants().filter(process -> !nodes.contains(process)).toList();
  }

  private void assertNothingIsLeft() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("tmp"))) {
      assertThat(files).isEmpty();
    }
  }
}
