package io.pacekeeper.runtime.companion;

import com.sun.management.OperatingSystemMXBean;
import io.pacekeeper.core.lease.DeathReport;
import io.pacekeeper.runtime.log.BackgroundLog;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Gives a node's companion a {@link ClassArchive}. The first start on a host lists the classes, the
 * second has the archive written, and later ones use it. So a container that starts once writes
 * none. Only one thread uses an instance.
 */
final class CompanionArchive implements AutoCloseable {
  private static final BackgroundLog LOG = new BackgroundLog(CompanionArchive.class);

  /** The start needs the processors first. The copies of the jars still have names then. */
  private static final Duration DELAY = Duration.ofSeconds(10);

  private static final long MIN_FREE_BYTES = 512L << 20;

  private final Duration delay;
  private final ThreadFactory threads;
  private final BooleanSupplier hasRoom;
  private @Nullable ArchiveFolder folder;
  private @Nullable Thread writer;

  CompanionArchive() {
    this(
        ArchiveFolder.of(System.getenv()),
        DELAY,
        work -> new Thread(work, "ha-class-archive"),
        CompanionArchive::hasMemoryToSpare);
  }

  CompanionArchive(
      @Nullable ArchiveFolder folder,
      Duration delay,
      ThreadFactory threads,
      BooleanSupplier hasRoom) {
    this.folder = folder;
    this.delay = delay;
    this.threads = threads;
    this.hasRoom = hasRoom;
  }

  /** Returns the options by which the next companion finds its classes. */
  List<String> options(Path java, List<String> classPath) {
    List<String> options =
        new ArrayList<>(List.of("-cp", String.join(File.pathSeparator, classPath)));
    ArchiveFolder place = folder;
    folder = null; // If this companion fails, the archive may be the cause.
    if (place == null || System.getProperty("java.vm.name").contains("OpenJ9")) {
      return options;
    }
    try {
      ClassArchive archive = new ClassArchive(place, java, classPath);
      if (archive.check()) {
        return archive.using();
      } else if (archive.lists(DeathReport.class)) {
        Thread thread = threads.newThread(() -> write(archive));
        thread.setDaemon(true);
        thread.start();
        writer = thread;
      } else {
        options.add(archive.listing());
      }
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      LOG.debug("the companion starts without a class archive: {}", e.toString());
    }
    return options;
  }

  private void write(ClassArchive archive) {
    try {
      TimeUnit.NANOSECONDS.sleep(delay.toNanos());
      if (hasRoom.getAsBoolean()) {
        archive.write();
      }
    } catch (IOException | InterruptedException | RuntimeException | LinkageError e) {
      LOG.debug("the companion's class archive was not written: {}", e.toString());
    }
  }

  /** The writer must push neither a container nor the host over its limit. */
  private static boolean hasMemoryToSpare() {
    try {
      String host = Files.readString(Path.of("/proc/meminfo"));
      return bytes("MemAvailable", host) >= MIN_FREE_BYTES
          && ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean own
          && (own.getTotalMemorySize() >= bytes("MemTotal", host)
              || own.getFreeMemorySize() >= MIN_FREE_BYTES);
    } catch (IOException e) {
      return false;
    }
  }

  private static long bytes(String name, String meminfo) {
    Matcher line = Pattern.compile(name + ": *(\\d+) kB").matcher(meminfo);
    return line.find() ? 1024 * Long.parseLong(line.group(1)) : 0;
  }

  @Override
  public void close() {
    if (writer != null) {
      writer.interrupt();
    }
  }
}
