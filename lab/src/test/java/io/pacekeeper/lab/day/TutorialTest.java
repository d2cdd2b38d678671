package io.pacekeeper.lab.day;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.programs.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * docs/tutorial.md shows the code of ha-examples, and its commands print what it shows. Maven is
 * left out here: ci/consumers/run builds and tests the project with the page's pom.
 */
class TutorialTest {
  private static final Path ROOT = Path.of("").toAbsolutePath().getParent();
  private static final Path PAGE = ROOT.resolve("docs/tutorial.md");
  private static final String PACKAGE = "io.pacekeeper.examples.tutorial";
  private static final String PORT = "24181";

  private static final Pattern JAVA_FILE =
      Pattern.compile(" as `([^`]+)`:\n\n```java\n(.*?)```", Pattern.DOTALL);

  /** The commands that the page tells its reader to repeat. */
  private static final Pattern ONLY_SHOWS =
      Pattern.compile("(cat|tail|pk status|pk resource explain)\\b.*");

  @Test
  void thePageShowsEveryFileOfTheExampleAsItIsCompiled() throws IOException {
    Map<String, String> compiled = new TreeMap<>();
    for (String sources : List.of("src/main/java/", "src/test/java/")) {
      for (Path file : list(ROOT.resolve("ha-examples/" + sources + PACKAGE.replace('.', '/')))) {
        compiled.put(
            sources + "shop/" + file.getFileName(),
            Files.readString(file).replace(PACKAGE, "shop"));
      }
    }
    compiled.remove("src/main/java/shop/package-info.java");

    assertThat(javaFiles()).isEqualTo(compiled);
  }

  @Test
  @Tag("slow")
  @EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
  void everyStepPrintsWhatThePageShows(@TempDir Path folder) throws Exception {
    for (Map.Entry<String, String> file : javaFiles().entrySet()) {
      Files.createDirectories(folder.resolve(file.getKey()).getParent());
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
    String port = Integer.toString(Ports.reserve());
    List<DayPage.Step> steps =
        DayPage.of(Files.readString(PAGE).replace(PORT, port).lines().toList()).steps();
    assertThat(steps).hasSizeGreaterThan(20);

    try (Terminal terminal = new Terminal(folder, "localhost:" + port)) {
      useTheClassesOfThisBuild(terminal);
      for (DayPage.Step step : steps) {
        if (ONLY_SHOWS.matcher(step.command()).matches()) {
          await()
              .atMost(Duration.ofSeconds(60))
              .pollInterval(Duration.ofMillis(500))
              .untilAsserted(() -> assertShown(step, terminal.run(step.command())));
        } else if (!step.command().equals("mvn test")) {
          Terminal.Result result = terminal.run(step.command());
          assertShown(step, result);
          assertThat(result.status()).as(step.command()).isZero();
        }
      }
    }
  }

  private static void useTheClassesOfThisBuild(Terminal terminal) throws IOException {
    String classPath = " -cp 'target/classes:" + Terminal.classPath() + "' \"$@\"";
    // The logger of this build writes to standard output, where only the services should.
    String noLog = " -Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider";
    Path javac = Path.of(System.getProperty("java.home"), "bin", "javac");
    terminal.program("java", "exec " + Terminal.java(64) + noLog + classPath);
    terminal.program("javac", "exec " + javac + " -J-Xmx256m -proc:none" + classPath);
    terminal.program("mvn", "javac -d target/classes src/main/java/shop/*.java");
  }

  /** Three dots on the page stand for any lines. */
  private static void assertShown(DayPage.Step step, Terminal.Result result) {
    String shown =
        Varying.replaced(step.output()).stream()
            .map(line -> line.equals("...") ? "(.*\n)*" : Pattern.quote(line) + "\n")
            .collect(joining());
    String printed =
        Varying.replaced(result.output()).stream().map(line -> line + "\n").collect(joining());
    assertThat(printed).as("line %s: %s", step.line(), step.command()).matches(shown);
  }

  /** Returns the Java files that the page tells its reader to save, by their paths. */
  private static Map<String, String> javaFiles() throws IOException {
    return JAVA_FILE
        .matcher(Files.readString(PAGE))
        .results()
        .collect(toMap(file -> file.group(1), file -> file.group(2)));
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }
}
