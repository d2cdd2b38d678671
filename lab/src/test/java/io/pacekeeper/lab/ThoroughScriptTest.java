package io.pacekeeper.lab;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** How ci/thorough gives each unit its turn, in a tree whose units pass at once. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs the GNU tools")
class ThoroughScriptTest {
  private static final List<String> UNITS =
      List.of("mutants/b", "mutants/c", "mutants/d", "mutants/e", "mutants/f", "mutants/g");

  @TempDir Path root;

  private record Execution(int status, String output) {
    List<String> passed() {
      return output
          .lines()
          .filter(line -> line.contains(": passed"))
          .map(line -> line.substring(0, line.indexOf(':')))
          .toList();
    }
  }

  @BeforeEach
  void layOutATree() throws IOException {
    write("ci/thorough", Files.readString(Path.of("../ci/thorough")));
    for (String program : List.of("ci/install", "ci/jdk", "ci/bounded")) {
      assertThat(write(program, "#!/bin/sh").toFile().setExecutable(true)).isTrue();
    }
    for (String unit : UNITS) {
      write("ci/" + unit + ".patch", "");
    }
  }

  @Test
  void eachUnitIsInOneShareAndStaysThere() throws Exception {
    List<String> first = thorough("--share", "1/2").passed();
    List<String> second = thorough("--share", "2/2").passed();

    assertThat(first).isNotEmpty().doesNotContainAnyElementsOf(second);
    assertThat(first.size() + second.size()).isEqualTo(UNITS.size());
    write("ci/mutants/a.patch", "");
    assertThat(thorough("--share", "1/2").passed()).containsAll(first);
  }

  @Test
  void aUnitThatHasWaitedTooLongFailsTheRun() throws Exception {
    makeTooLong("mutants/b");
    waits("mutants/b", Duration.ofDays(7).plusHours(1));

    Execution execution = thorough("--max-wait", "7");

    assertThat(execution.status()).isEqualTo(1);
    assertThat(execution.output()).contains("OVERDUE: mutants/b ").containsOnlyOnce("OVERDUE");
    assertThat(thorough("--max-wait", "8").status()).isZero();
    assertThat(thorough().status()).isZero();
  }

  @Test
  void aTurnEndsTheWait() throws Exception {
    waits("mutants/b", Duration.ofDays(30));

    assertThat(thorough("--max-wait", "7").status()).isZero();
  }

  @Test
  void aUnitThatHasNeverEndedWaitsFromNowOn() throws Exception {
    makeTooLong("mutants/b");

    assertThat(thorough("--max-wait", "7").status()).isZero();
    assertThat(root.resolve(".thorough/mutants/b.since")).isNotEmptyFile();
  }

  @Test
  void onceLeavesOutTheUnitsThatHavePassed() throws Exception {
    List<String> first = thorough("--share", "1/2").passed();

    assertThat(thorough("--once").passed())
        .hasSize(UNITS.size() - first.size())
        .doesNotContainAnyElementsOf(first);
    assertThat(thorough("--once"))
        .isEqualTo(new Execution(0, "== each unit has passed; delete .thorough to begin anew\n"));
  }

  @Test
  void aShareThatDoesNotExistIsRefused() throws Exception {
    Execution execution = thorough("--share", "3/2");

    assertThat(execution.status()).isEqualTo(2);
    assertThat(execution.output()).contains("I at most N");
  }

  private void makeTooLong(String unit) throws IOException {
    write(".thorough/" + unit, Instant.now().getEpochSecond() + " 9999 cut-off 1");
  }

  private void waits(String unit, Duration time) throws IOException {
    write(
        ".thorough/" + unit + ".since", Long.toString(Instant.now().minus(time).getEpochSecond()));
  }

  private Path write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text + "\n");
  }

  private Execution thorough(String... options) throws Exception {
    List<String> command = new ArrayList<>(List.of("bash", root + "/ci/thorough", "mutants"));
    command.addAll(List.of(options));
    Path log = root.resolve("log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(process.waitFor(1, MINUTES)).isTrue();
      return new Execution(process.exitValue(), Files.readString(log));
    } finally {
      process.destroyForcibly();
    }
  }
}
