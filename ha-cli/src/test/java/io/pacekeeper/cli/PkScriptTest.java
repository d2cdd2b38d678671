package io.pacekeeper.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The script at the root, with a java and a mvn that only write down how they were called. */
class PkScriptTest {
  private static final Path SCRIPT = Path.of("..", "pk").toAbsolutePath().normalize();

  /** The modules that {@code pk} is made of. */
  private static final List<String> MODULES =
      List.of(
          "ha-api",
          "ha-policy",
          "ha-core",
          "ha-runtime",
          "ha-store",
          "ha-zookeeper/netty",
          "ha-zookeeper",
          "ha-postgresql",
          "ha-jobs",
          "integrations/ha-agents",
          "integrations/ha-pacemaker",
          "integrations/ha-web",
          "integrations/ha-micrometer",
          "ha-cli");

  @TempDir Path folder;
  private final Map<String, String> environment = new TreeMap<>();
  private Path root;

  @BeforeEach
  void layOutATree() throws IOException {
    folder = folder.toRealPath(); // The script resolves links.
    root = Files.createDirectories(folder.resolve("tree with a space"));
    Files.copy(SCRIPT, root.resolve("pk"));
    executable(root.resolve("pk"));
    for (String module : MODULES) {
      Path sources = Files.createDirectories(root.resolve(module + "/src/main/java"));
      old(Files.writeString(sources.resolve("A.java"), "class A {}"));
      old(Files.writeString(root.resolve(module + "/pom.xml"), "<project/>"));
    }
    Files.createDirectories(root.resolve("ha-bom"));
    old(Files.writeString(root.resolve("ha-bom/pom.xml"), "<project/>"));
    old(Files.writeString(root.resolve("pom.xml"), "<project/>"));
    Path home = Files.createDirectories(folder.resolve("jdk/bin")).getParent();
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
    program(home.resolve("bin/java"), "printf '%s\\n' \"java $*\"");
    program(
        folder.resolve("mvn"),
        "echo \"mvn $*\" >> " + calls() + "; mkdir -p ha-cli/target/lib",
        "touch ha-cli/target/ha-cli-0.1.jar ha-cli/target/ha-cli-0.1-sources.jar");
    // Here the jar of the sources comes first.
    environment.put("LC_ALL", "C");
    environment.put("JAVA_HOME", home.toString());
    environment.put("PATH", folder + ":" + System.getenv("PATH"));
  }

  @Test
  void theFirstCallBuildsAndTheSecondDoesNot() throws Exception {
    PkCall first = pk("status", "--json");
    PkCall second = pk("status");

    assertThat(first.err()).startsWith("pk: building Pacekeeper").hasLineCount(1);
    assertThat(first.out())
        .startsWith("java ")
        .contains(" -cp " + root + "/ha-cli/target/ha-cli-0.1.jar:" + root + "/ha-cli/target/lib/*")
        .endsWith(" io.pacekeeper.cli.Pk status --json\n");
    assertThat(second.err()).isEmpty();
    assertThat(second.out()).endsWith(" io.pacekeeper.cli.Pk status\n");
    assertThat(Files.readAllLines(Path.of(calls()))).hasSize(1);
  }

  @Test
  void whatChangedIsBuiltAgain() throws Exception {
    pk("status");
    Files.setLastModifiedTime(
        root.resolve("ha-core/src/main/java/A.java"), FileTime.from(Instant.now().plusSeconds(60)));

    assertThat(pk("status").err()).startsWith("pk: building Pacekeeper");
  }

  @Test
  void aSourceThatWasDeletedIsBuiltAgain() throws Exception {
    pk("status");
    Path sources = root.resolve("ha-core/src/main/java");
    Files.delete(sources.resolve("A.java"));
    Files.setLastModifiedTime(sources, FileTime.from(Instant.now().plusSeconds(60)));

    assertThat(pk("status").err()).startsWith("pk: building Pacekeeper");
  }

  @Test
  void aBuildThatFailsSaysWhereItsOutputIs() throws Exception {
    program(folder.resolve("mvn"), "echo '[INFO] Scanning'; echo '[ERROR] no such thing'; exit 1");

    PkCall call = pk("status");

    assertThat(call.status()).isEqualTo(1);
    assertThat(call.err())
        .contains("[ERROR] no such thing\n")
        .endsWith("pk: the build failed: see " + root + "/ha-cli/target/pk-build.log\n");
    assertThat(call.out()).isEmpty();
    assertThat(pk("status").status()).as("it is not taken for built").isEqualTo(1);
  }

  @Test
  void aJavaThatIsTooOldIsNamed() throws Exception {
    Path home = Path.of(environment.get("JAVA_HOME"));
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"1.8.0_402\"\n");

    PkCall call = pk("status");

    assertThat(call.err())
        .isEqualTo(
            "pk: " + home + "/bin/java is version 1.8.0_402: Pacekeeper needs 25 or newer\n");
    assertThat(call.status()).isEqualTo(1);
  }

  @Test
  void withoutALocaleTheJvmGetsOneWithUtf8() throws Exception {
    program(folder.resolve("jdk/bin/java"), "echo \"$LC_ALL\"");

    assertThat(pk("status").out()).isEqualTo("C.UTF-8\n");
  }

  @Test
  void aMissingJavaIsNamed() throws Exception {
    environment.put("JAVA_HOME", folder.resolve("nothing").toString());

    assertThat(pk("status").err())
        .startsWith("pk: JAVA_HOME is " + folder + "/nothing, but has no bin/java")
        .hasLineCount(1);
  }

  @Test
  void itMayBeCalledFromAnywhereByALink() throws Exception {
    Path link = Files.createSymbolicLink(folder.resolve("pk-link"), root.resolve("pk"));

    PkCall call = run(link, "status");

    assertThat(call.status()).isZero();
    assertThat(call.out()).contains(root + "/ha-cli/target/lib/*");
  }

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
  @Tag("slow")
  void aRealJvmStartsWhateverOptionsTheApplicationHas(String variable) throws Exception {
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    // This makes the JVM start and end before it looks for the classes, which this tree lacks.
    environment.put("PACEKEEPER_JAVA_OPTS", "--version");
    environment.put(
        variable, "-XX:+UseG1GC -javaagent:/app/agent.jar -Djava.system.class.loader=app.Loader");

    PkCall call = pk("status");

    assertThat(call.status()).as(call.out() + call.err()).isZero();
    assertThat(call.err()).doesNotContain("Picked up");
  }

  @Test
  void propertiesForConnectionsAreKeptAndStayOffTheCommandLine() throws Exception {
    program(folder.resolve("jdk/bin/java"), "printf '%s\\n' \"$JAVA_TOOL_OPTIONS\" \"$*\"");
    String password = "-Dzookeeper.ssl.keyStore.password='a \"b\" * $HOME'";
    String store = "\"-Djavax.net.ssl.trustStore=/my keys\"";
    environment.put(
        "JAVA_TOOL_OPTIONS",
        String.join(" ", " -Xmx8g\n", password, "-Dnote='x -Dzookeeper.a=b'", store, "-Dopen='"));

    List<String> lines = pk("status").out().lines().toList();

    assertThat(lines.get(0)).isEqualTo(password + " " + store);
    assertThat(lines.get(1)).doesNotContain("password");
  }

  @Test
  void theVersionOfAJavaWithoutAReleaseFileIsFoundBelowItsNotes() throws Exception {
    Files.delete(folder.resolve("jdk/release"));
    program(
        folder.resolve("jdk/bin/java"),
        "echo 'Picked up JAVA_TOOL_OPTIONS: -Dzookeeper.a=\"1\"' >&2",
        "echo 'openjdk version \"25.0.1\" 2025-10-21' >&2");

    assertThat(pk("status").status()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
  void theCommandOfGuardGetsTheOptionsOfTheApplication(String variable) throws Exception {
    environment.put(variable, "-XX:+UseG1GC  -Dname='a b'");

    PkCall call = run(SCRIPT, "guard", "--", "printenv", variable);

    assertThat(call.out()).isEqualTo("-XX:+UseG1GC  -Dname='a b'\n");
  }

  @Test
  void guardRunsACommandWithoutAnyBuildAndEndsAsItDid() throws Exception {
    Path guard = Path.of("..", "pk-guard").toAbsolutePath().normalize();
    Files.copy(guard, root.resolve("pk-guard"));
    executable(root.resolve("pk-guard"));

    PkCall call = pk("guard", "--", "sh", "-c", "echo \"$1 $2\"; exit 7", "sh", "a b", "c");
    assertThat(call.out()).isEqualTo("a b c\n");
    assertThat(call.status()).isEqualTo(7);
    assertThat(pk("guard", "sh", "-c", "kill -9 $$").status()).isEqualTo(137);
    assertThat(Path.of(calls())).doesNotExist();

    PkCall nothing = pk("guard", "--");
    assertThat(nothing.status()).isEqualTo(2);
    assertThat(nothing.err())
        .isEqualTo(
            "pk-guard: missing command; write for example: bash pk-guard -- java -jar app.jar\n");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "containers need Linux")
  void guardHandsOnVariablesWithDotsAndHyphens() throws Exception {
    Files.copy(Path.of("..", "pk-guard"), root.resolve("pk-guard"));
    executable(root.resolve("pk-guard"));
    environment.put("shop.cluster-name", "prod");

    assertThat(pk("guard", "env").out()).contains("shop.cluster-name=prod");
  }

  @ParameterizedTest
  @CsvSource({"TERM,143", "HUP,129", "USR1,138"})
  @Tag("slow")
  @EnabledOnOs(value = OS.LINUX, disabledReason = "it needs /proc")
  void guardHandsOnSignals(String signal, int status) throws Exception {
    assumeThat(isIgnored(status - 128))
        .as("%s is ignored here, as under nohup, and no shell can change that", signal)
        .isFalse();
    Path guard = Path.of("..", "pk-guard").toAbsolutePath().normalize();
    Path begun = folder.resolve("begun");
    Process process =
        new ProcessBuilder(guard.toString(), "sh", "-c", "> " + begun + "; exec sleep 60").start();
    await().until(() -> Files.exists(begun));
    assertThat(process.isAlive()).as("its id is still its own").isTrue();
    new ProcessBuilder("sh", "-c", "kill -" + signal + " " + process.pid()).start().waitFor();

    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(process.exitValue()).isEqualTo(status);
  }

  /** Returns whether this JVM ignores a signal, and so whatever it starts. */
  private static boolean isIgnored(int signal) throws IOException {
    String mask =
        Files.readAllLines(Path.of("/proc/self/status")).stream()
            .filter(line -> line.startsWith("SigIgn:"))
            .map(line -> line.substring("SigIgn:".length()).trim())
            .findFirst()
            .orElse("0");
    return (Long.parseUnsignedLong(mask, 16) >> (signal - 1) & 1) != 0;
  }

  private PkCall pk(String... arguments) throws Exception {
    return run(root.resolve("pk"), arguments);
  }

  private PkCall run(Path script, String... arguments) throws Exception {
    String[] command = new String[arguments.length + 2];
    command[0] = "bash";
    command[1] = script.toString();
    System.arraycopy(arguments, 0, command, 2, arguments.length);
    Path out = folder.resolve("out");
    Path err = folder.resolve("err");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectOutput(out.toFile())
            .redirectError(err.toFile());
    builder.environment().putAll(environment);
    Process process = builder.start();
    assertThat(process.waitFor(30, SECONDS)).isTrue();
    return new PkCall(
        process.exitValue(), Files.readString(out, UTF_8), Files.readString(err, UTF_8));
  }

  private String calls() {
    return folder.resolve("calls").toString();
  }

  private static void program(Path file, String... lines) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + String.join("\n", lines) + "\n");
    executable(file);
  }

  private static void executable(Path file) throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static void old(Path file) throws IOException {
    FileTime time = FileTime.from(Instant.now().minusSeconds(3600));
    Files.setLastModifiedTime(file, time);
    Files.setLastModifiedTime(file.getParent(), time);
  }
}
