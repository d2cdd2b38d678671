package io.pacekeeper.runtime.lease;

import io.pacekeeper.runtime.log.BackgroundLog;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Ends this JVM promptly. {@link Runtime#halt} alone does not: before it stops the application's
 * threads, it writes class archives, and waits for native agents and for the garbage collector.
 *
 * <p>See {@code docs/decisions/0047-prompt-halt.md}.
 */
final class JvmHalter implements Halter {
  private static final BackgroundLog LOG = new BackgroundLog(JvmHalter.class);

  /** An option from a file of {@code -XX:Flags} has no prefix. */
  private static final Pattern WRITES_ARCHIVE =
      Pattern.compile(
          "(-XX:)?(ArchiveClassesAtExit=.+|\\+AutoCreateSharedArchive|AOTMode=record|AOTCacheOutput=.+)");

  /** With the time for the last words, this fits into the 0.6 s that every lease leaves. */
  private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(350);

  static final JvmHalter INSTANCE = new JvmHalter();

  // These are prepared now, because the heap may be full when they are needed.
  private final Runtime runtime = Runtime.getRuntime();
  private final @Nullable Halter kill = prepare(SelfKill::new);
  private final @Nullable Halter withoutArchive;
  private final Thread backstop = new Thread(this::endSlowHalt, "ha-slow-halt");

  private volatile int status;

  private JvmHalter() {
    backstop.setDaemon(true);
    backstop.setContextClassLoader(null);
    loadShutdown();
    String option = archiveOption();
    withoutArchive = option == null ? null : abruptEnd();
    if (option != null && withoutArchive == null) {
      LOG.warn(
          "with {} this JVM takes seconds to halt, in which a service can run twice: use that"
              + " option only in a training run, or use Java 25 with native access",
          option);
    }
  }

  @Override
  public void halt(int exitStatus) {
    status = exitStatus;
    try {
      // The backstop would stand still while the archive is written, and wake up with the services.
      if (withoutArchive != null) {
        withoutArchive.halt(exitStatus);
      }
      backstop.start();
    } finally {
      runtime.halt(exitStatus);
    }
  }

  /** {@link Runtime#halt} needs this class, which only a shutdown hook would have loaded. */
  private static void loadShutdown() {
    try {
      Class.forName("java.lang.Shutdown");
    } catch (ClassNotFoundException e) {
      LOG.debug("this JVM halts in another way", e);
    }
  }

  /** A halt that goes well stops this thread with all others, so it keeps its exit status. */
  private void endSlowHalt() {
    long until = System.nanoTime() + PATIENCE_NANOS;
    while (System.nanoTime() - until < 0) {
      LockSupport.parkNanos(until - System.nanoTime());
    }
    Halter end = kill == null ? abruptEnd() : kill;
    if (end != null) {
      end.halt(status);
    }
  }

  /** Returns the best way to end this JVM without its help, or null if there is none. */
  private @Nullable Halter abruptEnd() {
    Halter exit = prepare(NativeExit::new);
    if (exit != null) {
      return exit;
    }
    return kill == null ? prepare(BusError::new) : kill;
  }

  private static @Nullable Halter prepare(Callable<Halter> way) {
    try {
      return way.call();
    } catch (Exception | LinkageError e) {
      return null; // It is not for this system or this version of Java.
    }
  }

  private static @Nullable String archiveOption() {
    try {
      List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
      return options.stream().filter(WRITES_ARCHIVE.asMatchPredicate()).findFirst().orElse(null);
    } catch (LinkageError e) {
      LOG.debug("this JVM does not reveal its options", e);
      return null;
    }
  }
}
