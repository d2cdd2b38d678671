package io.pacekeeper.micrometer;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Prometheus's own tool for rules and metrics. Tests are skipped without it. */
final class Promtool {
  private Promtool() {}

  /** Runs it, and returns what it says. Nothing means that all is well. */
  static String refusals(Path folder, Path input, String... arguments) throws Exception {
    assumeTrue(isInstalled(), "promtool is not installed: apt-get install prometheus");
    Path output = Files.createTempFile(folder, "promtool", ".txt");
    Process process =
        new ProcessBuilder(Stream.concat(Stream.of("promtool"), Stream.of(arguments)).toList())
            .redirectInput(input.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    if (!process.waitFor(60, TimeUnit.SECONDS)) {
      process.destroyForcibly();
      throw new IOException("promtool did not end within a minute");
    }
    return process.exitValue() == 0 ? "" : Files.readString(output);
  }

  private static boolean isInstalled() {
    return List.of(System.getenv("PATH").split(File.pathSeparator)).stream()
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool")));
  }
}
