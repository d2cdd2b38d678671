package io.pacekeeper.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.process.ProgramRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Pacemaker's own simulator, which {@code ci/crm-simulate} installs; the system property {@code
 * crm_simulate} names another one.
 */
final class CrmSimulate {
  private static final String VERSION = "3.0.3";
  private static final Path PROGRAM = program();
  private static final String ABSENCE = findAbsence();

  private CrmSimulate() {}

  /** Returns a sentence that says why it cannot be asked; empty: it can. */
  static String absence() {
    return ABSENCE;
  }

  /** Asks about a cluster, with files in a folder. */
  static PacemakerDecision decide(String cib, Path folder)
      throws IOException, InterruptedException {
    Path input = Files.writeString(folder.resolve("cib.xml"), cib);
    Path output = folder.resolve("output.txt");
    ProcessBuilder builder =
        new ProcessBuilder(PROGRAM.toString(), "--xml-file", input.toString(), "--show-scores");
    builder.environment().put("LC_ALL", "C");
    builder.environment().put("TZ", "UTC");
    builder.environment().put("CIB_shadow_dir", folder.toString());
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("crm_simulate ends").isTrue();
    } finally {
      process.destroyForcibly();
    }
    int exit = process.exitValue();
    String text = Files.readString(output);
    assertThat(exit).as("exit status of crm_simulate, which said%n%s", text).isZero();
    return PacemakerDecision.read(text);
  }

  private static Path program() {
    String named = System.getProperty("crm_simulate");
    if (named != null) {
      return Path.of(named);
    }
    String cache = System.getenv("XDG_CACHE_HOME");
    Path caches =
        cache == null || cache.isEmpty()
            ? Path.of(System.getenv().getOrDefault("HOME", ""), ".cache")
            : Path.of(cache);
    return caches.resolve("pacekeeper/pacemaker-" + VERSION + "/crm_simulate");
  }

  private static String findAbsence() {
    if (!Files.isExecutable(PROGRAM)) {
      return "There is no " + PROGRAM + " to compare with; ci/crm-simulate installs it.";
    }
    try {
      ProcessBuilder program = new ProcessBuilder(PROGRAM.toString(), "--version");
      String text = ProgramRun.of(program, "", Duration.ofMinutes(1)).out();
      String version = text.lines().findFirst().orElse("of no version");
      return version.equals("Pacemaker " + VERSION)
          ? ""
          : PROGRAM + " is " + version + "; only Pacemaker " + VERSION + " is compared with.";
    } catch (IOException e) {
      return PROGRAM + " cannot be run: " + e.getMessage();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
