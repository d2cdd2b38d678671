package io.pacekeeper.pacemaker.conformance;

import io.pacekeeper.api.process.ProgramRun;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Pacemaker's own simulator, which {@code ci/crm-simulate} installs; the system property {@code
 * crm_simulate} names another one. It is asked as its authors' tests ask it; what it does not
 * answer in time it answers with nothing.
 */
public final class CrmSimulate implements Decider {
  /** The version whose decisions our engine follows: another one decides differently in places. */
  private static final String VERSION = "3.0.3";

  private static final long LIMIT_SECONDS = Integer.getInteger("crm_simulate.limit", 60);
  private static final Path PROGRAM = program();
  private static final String ABSENCE = findAbsence();

  private final Path folder;
  private final boolean scores;

  /** Keeps the files of each question in a folder. */
  public CrmSimulate(Path folder) {
    this(folder, true);
  }

  /**
   * Keeps the files of each question in a folder.
   *
   * @param scores whether the scores are wanted: they take a second run
   */
  public CrmSimulate(Path folder, boolean scores) {
    this.folder = folder;
    this.scores = scores;
  }

  /** Returns whether there is one to ask. */
  public static boolean installed() {
    return ABSENCE.isEmpty();
  }

  /** Returns a sentence that says why nothing can be compared; empty: it can. */
  public static String absence() {
    return ABSENCE;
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

  @Override
  public Decision decide(String cib, List<String> arguments) {
    try {
      Path input = folder.resolve("input.xml");
      Path dot = folder.resolve("output.dot");
      Files.writeString(input, cib);
      Files.deleteIfExists(dot);
      if (!scores) {
        String both = run(List.of("-x", input.toString(), "-S", "-D", dot.toString()));
        return new Decision(both, Files.exists(dot) ? Files.readString(dot) : "", "");
      }
      List<String> first = new ArrayList<>(List.of("-x", input.toString(), "-S"));
      first.addAll(arguments);
      String summary = run(first);
      List<String> second =
          new ArrayList<>(List.of("-x", input.toString(), "-D", dot.toString(), "-sSQ"));
      second.addAll(arguments);
      String scores = run(second);
      return new Decision(summary, Files.exists(dot) ? Files.readString(dot) : "", scores);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String run(List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(PROGRAM.toString());
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("LC_ALL", "C");
    builder.environment().put("TZ", "UTC");
    builder.environment().put("CIB_shadow_dir", folder.toString());
    File output = folder.resolve("output.txt").toFile();
    builder.redirectOutput(output).redirectError(ProcessBuilder.Redirect.DISCARD);
    Process process = builder.start();
    try {
      if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        return "";
      }
    } catch (InterruptedException e) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while crm_simulate ran", e);
    }
    return Files.readString(output.toPath(), StandardCharsets.UTF_8);
  }
}
