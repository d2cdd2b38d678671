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
 * The companion's log file. A separate thread writes the file, so that a write error or a hanging
 * disk never blocks the companion.
 */
final class CompanionLog implements AutoCloseable {
  /** The most log lines that may wait to be written. Further lines are dropped. */
  private static final int CAPACITY = 1_000;

  /** How long the exiting companion waits for its last log lines to be written. */
  private static final long TIMEOUT_MILLIS = 1_000;

  private final Path file;
  private final Consumer<String> warnings;
  private final Thread writer =
      Thread.ofPlatform().name("companion-log").daemon().unstarted(this::run);

  /** The log lines that wait to be written. An empty value ends the writer thread. */
  private final BlockingQueue<Optional<String>> lines = new ArrayBlockingQueue<>(CAPACITY);

  /**
   * Creates the log and starts its writer thread, which creates the file's folder if the folder is
   * missing.
   *
   * @param warnings receives one sentence if the file cannot be written
   */
  CompanionLog(Path file, Consumer<String> warnings) {
    this.file = file;
    this.warnings = warnings;
    writer.start();
  }

  /** Queues a line for the log file, or drops the line if the queue is full. Never blocks. */
  void add(String line) {
    var _ = lines.offer(Optional.of(line));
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

  /** Ends the writer thread, and waits up to a second for the queued lines to be written. */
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
