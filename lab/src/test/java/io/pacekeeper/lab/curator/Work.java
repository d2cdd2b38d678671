package io.pacekeeper.lab.curator;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.time.Duration.ofMillis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The leader's work. It holds a lock of the kernel, which also ends with a killed JVM, and writes
 * to a journal who has begun, or that somebody else was still at work.
 */
class Work {
  private static final Duration LAST_BATCH = ofMillis(300);

  private final Path folder;
  private final String name;
  private FileChannel lock;

  Work(Path folder, String name) {
    this.folder = folder;
    this.name = name;
  }

  static List<String> journal(Path folder) throws IOException {
    Path file = folder.resolve("journal");
    return Files.exists(file) ? Files.readAllLines(file) : List.of();
  }

  synchronized void start() {
    try {
      lock = FileChannel.open(folder.resolve("lock"), CREATE, APPEND);
      Files.writeString(
          folder.resolve("journal"), (tryLock() ? name : "OVERLAP") + "\n", CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean tryLock() throws IOException {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException inThisJvm) {
      return false;
    }
  }

  synchronized void stop() {
    if (lock != null && lock.isOpen()) {
      Executor afterBatch =
          CompletableFuture.delayedExecutor(LAST_BATCH.toNanos(), TimeUnit.NANOSECONDS);
      CompletableFuture.runAsync(this::unlock, afterBatch).join();
    }
  }

  private void unlock() {
    try {
      lock.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
