package io.pacekeeper.programs;

import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.api.internal.process.ProgramExecution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Pacemaker's own simulator, which {@code ci/crm-simulate} installs; the system property {@code
 * crm_simulate} names another one.
 */
@ToolApi
public final class CrmSimulate {
  /** The version whose decisions our engine follows: another one decides differently in places. */
  private static final String VERSION = "3.0.3";

  private static final long LIMIT_SECONDS = Integer.getInteger("crm_simulate.limit", 60);
  private static final Path PROGRAM = program();
  private static final String ABSENCE = findAbsence();

  private CrmSimulate() {}

  /** Returns a sentence that says why it cannot be asked; empty: it can. */
  public static String absence() {
    return ABSENCE;
  }

  public static boolean installed() {
    return ABSENCE.isEmpty();
  }

  /** What the program has printed, and its exit status. */
  public record Answer(int status, String text) {}

  /** Runs the program with its files in a folder. Returns nothing if that takes too long. */
  public static Optional<Answer> run(List<String> arguments, Path folder) throws IOException {
    List<String> command = new ArrayList<>(arguments);
    command.add(0, PROGRAM.toString());
    ProcessBuilder builder = new ProcessBuilder(command);
    builder
        .environment()
        .putAll(Map.of("LC_ALL", "C", "TZ", "UTC", "CIB_shadow_dir", folder.toString()));
    Path output = folder.resolve("output.txt");
    Process process =
        builder
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      return process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)
          ? Optional.of(new Answer(process.exitValue(), Files.readString(output)))
          : Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while crm_simulate ran", e);
    } finally {
      process.destroyForcibly();
    }
  }

  /** Returns where the program is expected. */
  public static Path program() {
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
      String text = ProgramExecution.of(program, "", Duration.ofMinutes(1)).out();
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
