package io.pacekeeper.cli.demo;

import io.pacekeeper.api.HaException;
import io.pacekeeper.runtime.file.FileProblem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** A folder that is deleted when the command ends. */
final class TemporaryFolder {
  private static final int MAX_ATTEMPTS = 10;

  private TemporaryFolder() {}

  static Path create(String prefix) {
    try {
      return Files.createTempDirectory(prefix);
    } catch (IOException e) {
      throw new HaException("cannot create a temporary folder: " + FileProblem.reason(e), e);
    }
  }

  /** Deletes a folder, and retries if files are created in it in the meantime. */
  static void delete(Path folder) {
    for (int attempt = 1; Files.exists(folder); attempt++) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.deleteIfExists(file);
        }
      } catch (IOException | UncheckedIOException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw new HaException(
              "cannot delete the folder " + folder + ": " + FileProblem.reason(e), e);
        }
      }
    }
  }
}
