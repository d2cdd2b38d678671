package io.pacekeeper.runtime;

import io.pacekeeper.core.scheduler.SchedulerDecision;
import io.pacekeeper.runtime.file.FileProblem;
import io.pacekeeper.runtime.file.NodeFiles;
import io.pacekeeper.runtime.log.BackgroundLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Saves the newest runs of the scheduler in a numbered series of files. When the series is full,
 * the oldest file is overwritten, as with Pacemaker's {@code pe-input} files. The numbers continue
 * after a restart.
 *
 * <p>A separate thread writes the files. If it is too slow, the oldest waiting runs are dropped.
 * Failures are logged and have no other effect.
 */
final class SchedulerInputFiles implements Consumer<SchedulerDecision>, AutoCloseable {
  private static final BackgroundLog LOG = new BackgroundLog(SchedulerInputFiles.class);

  /** The default number of files. */
  static final int DEFAULT_MAX = 100;

  /** The length of the queue. */
  static final int CAPACITY = 16;

  private static final long KEEP_IDLE_SECONDS = 5;

  /** How long {@link #close} waits for the last files. */
  private static final long TIMEOUT_MILLIS = 2_000;

  private static final String SUFFIX = ".json";

  private final String cluster;
  private final Path folder;
  private final String prefix;
  private final int max;
  private final Function<? super SavedInput, byte[]> format;
  private final AtomicLong dropped = new AtomicLong();
  private final ThreadPoolExecutor writer;

  /** Only the writer's thread uses this field and those below. */
  private @Nullable SchedulerDecision last;

  private int next = -1;
  private boolean failing;

  /**
   * Creates a series, or continues an existing one.
   *
   * @param max the most files
   * @param format converts a run to the content of a file
   */
  SchedulerInputFiles(
      String cluster,
      String node,
      Path folder,
      int max,
      Function<? super SavedInput, byte[]> format) {
    this.cluster = cluster;
    this.folder = folder;
    this.prefix = NodeFiles.name(cluster, node) + "-input";
    this.max = max;
    this.format = format;
    this.writer =
        new ThreadPoolExecutor(
            1,
            1,
            KEEP_IDLE_SECONDS,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(CAPACITY),
            Thread.ofPlatform().name("ha-" + cluster + "-inputs").daemon().factory(),
            this::makeRoom);
    writer.allowCoreThreadTimeOut(true);
  }

  /** Queues a run. Never blocks. */
  @Override
  public void accept(SchedulerDecision decision) {
    try {
      writer.execute(() -> write(decision));
    } catch (OutOfMemoryError noThread) {
      // The caller is the controller, which must go on.
      LOG.debug("cluster={} there is no thread to save a scheduler input", cluster, noThread);
    }
  }

  private void makeRoom(Runnable task, ThreadPoolExecutor executor) {
    if (executor.isShutdown()) {
      return;
    }
    if (executor.getQueue().poll() != null) {
      dropped.incrementAndGet();
    }
    executor.execute(task);
  }

  private void write(SchedulerDecision decision) {
    long count = dropped.getAndSet(0);
    if (count > 0) {
      LOG.warn(
          "cluster={} {} scheduler inputs were not saved because {} is too slow",
          cluster,
          count,
          folder);
    }
    if (!decision.isNewsAfter(last)) {
      return;
    }
    try {
      byte[] bytes = format.apply(new SavedInput(cluster, RuntimeSettings.version(), decision));
      NodeFiles.createFolder(folder);
      if (next < 0) {
        next = begin();
      }
      int number = next;
      next = (number + 1) % max;
      replace(prefix + ".last", Integer.toString(next).getBytes(StandardCharsets.US_ASCII));
      replace(prefix + "-" + number + SUFFIX, bytes);
      last = decision;
      failing = false;
    } catch (IOException | RuntimeException e) {
      if (!failing) {
        failing = true;
        LOG.warn(
            "cluster={} scheduler inputs cannot be saved in {}: {}",
            cluster,
            folder,
            FileProblem.reason(e));
      }
    }
  }

  /** Returns the next number, and deletes the files beyond the limit if that was lowered. */
  private int begin() throws IOException {
    int highest = -1;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, prefix + "-*" + SUFFIX)) {
      for (Path file : files) {
        int number = number(String.valueOf(file.getFileName()));
        if (number >= max) {
          Files.deleteIfExists(file);
        } else {
          highest = Math.max(highest, number);
        }
      }
    }
    Path noted = folder.resolve(prefix + ".last");
    if (Files.exists(noted)) {
      try {
        int number = Integer.parseInt(Files.readString(noted).strip());
        return number < 0 ? 0 : number % max;
      } catch (NumberFormatException garbage) {
        // Use the numbers of the files instead.
      }
    }
    return (highest + 1) % max;
  }

  /** Returns the number of a file, or -1 if it does not belong to the series. */
  private int number(String name) {
    try {
      return Integer.parseInt(name.substring(prefix.length() + 1, name.length() - SUFFIX.length()));
    } catch (NumberFormatException other) {
      return -1;
    }
  }

  /** Writes a file atomically. Only the application's user can read it. */
  private void replace(String name, byte[] bytes) throws IOException {
    Path draft = folder.resolve("." + name + ".new");
    Files.deleteIfExists(draft);
    if (Files.getFileStore(folder).supportsFileAttributeView("posix")) {
      Files.createFile(
          draft,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }
    Files.write(draft, bytes);
    Path file = folder.resolve(name);
    try {
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (AtomicMoveNotSupportedException e) {
      Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
    }
  }

  /** Accepts no more runs, and waits up to two seconds for the last files. */
  @Override
  public void close() {
    writer.shutdown();
    try {
      if (!writer.awaitTermination(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
        LOG.warn(
            "cluster={} the last scheduler inputs were not saved because {} is too slow",
            cluster,
            folder);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
