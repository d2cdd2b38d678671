package io.pacekeeper.runtime.companion;

import io.pacekeeper.runtime.file.FileProblem;
import io.pacekeeper.runtime.file.NodeFiles;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;

/**
 * The companion's log file. A thread of its own writes it, so that a file that cannot be written,
 * or a disk that hangs, never holds up the companion.
 */
final class CompanionLog implements AutoCloseable {
  /** The length of the queue. Lines that do not fit are dropped. */
  private static final int CAPACITY = 1_000;

  /** How long the last lines may delay the end of the companion. */
  private static final long TIMEOUT_MILLIS = 1_000;

  private final Path file;
  private final Consumer<String> warnings;
  private final Thread writer = new Thread(this::run, "companion-log");

  /** The waiting lines. An empty value ends the thread. */
  private final BlockingQueue<Optional<String>> lines = new ArrayBlockingQueue<>(CAPACITY);

  /**
   * Creates a log, and the folder of its file if there is none.
   *
   * @param warnings receives one sentence if the file cannot be written
   */
  CompanionLog(Path file, Consumer<String> warnings) {
    this.file = file;
    this.warnings = warnings;
    writer.setDaemon(true);
    writer.start();
  }

  /** Adds a line if there is room for it. Never blocks. */
  void add(String line) {
    boolean unused = lines.offer(Optional.of(line));
  }

  private void run() {
    try {
      Path folder = file.toAbsolutePath().getParent();
      if (folder != null) {
        NodeFiles.createFolder(folder);
      }
      try (Writer out =
          Files.newBufferedWriter(
              file, StandardCharsets.UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
        for (Optional<String> line = lines.take(); line.isPresent(); line = lines.take()) {
          out.write(line.get() + System.lineSeparator());
          out.flush();
        }
      }
    } catch (IOException | RuntimeException e) {
      warnings.accept(
          "it guards without its log, which cannot be written: " + FileProblem.reason(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Writes the waiting lines if that does not take long. */
  @Override
  public void close() {
    if (lines.offer(Optional.empty())) {
      try {
        writer.join(TIMEOUT_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
