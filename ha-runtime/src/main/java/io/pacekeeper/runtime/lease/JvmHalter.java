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
 * Ends this JVM promptly, so that its services are gone before its lease expires and another node
 * starts them. {@link Runtime#halt} alone can be too slow: before stopping the application's
 * threads, the JVM writes class archives, and waits for native agents and for the garbage
 * collector.
 *
 * <p>Normally this class calls {@code Runtime.halt}, which gives the exit status 79 that scripts
 * rely on, and needs no native access. If the halt takes more than 350 ms, a watchdog thread sends
 * SIGKILL to the process (status 137).
 *
 * <p>That is not enough in two cases:
 *
 * <ul>
 *   <li>The JVM would write a class archive, as with {@code -XX:ArchiveClassesAtExit}. The write
 *       would pause the watchdog thread too, so this class does not call {@code Runtime.halt}
 *       first.
 *   <li>The halt is slow, and the JVM cannot send itself SIGKILL, because it is process 1 or runs
 *       outside Linux.
 * </ul>
 *
 * <p>In these cases, the first available of these ways ends the process:
 *
 * <ol>
 *   <li>A native exit (status 79), unless native access is denied. Java prints a warning unless it
 *       has {@code --enable-native-access=ALL-UNNAMED}.
 *   <li>SIGKILL (status 137), on Linux unless the JVM is process 1.
 *   <li>A deliberate SIGBUS (status 135), for process 1 of a container. It needs a writable {@code
 *       java.io.tmpdir} and the module {@code jdk.unsupported}.
 *   <li>{@code Runtime.halt}, however long it takes. Without a timer, a service can then run twice.
 * </ol>
 *
 * <p>If all that takes too long, the node's {@link KernelTimer} ends the process, if it has one.
 *
 * <p>See {@code docs/design/companion.md#halting-in-time}.
 */
final class JvmHalter implements Halter {
  private static final BackgroundLog LOG = new BackgroundLog(JvmHalter.class);

  /**
   * Matches the JVM options that make the JVM write a class archive at exit. The prefix {@code
   * -XX:} is optional, because an option from a {@code -XX:Flags} file has no prefix.
   */
  private static final Pattern WRITES_ARCHIVE =
      Pattern.compile(
          "(-XX:)?(ArchiveClassesAtExit=.+|\\+AutoCreateSharedArchive|AOTMode=record|AOTCacheOutput=.+)");

  /**
   * How long {@link Runtime#halt} may take before the process is killed. Other nodes allow at least
   * 0.6 s for a halt before they take over, and reporting the halt's reason uses part of that time.
   */
  private static final long HALT_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(350);

  static final JvmHalter INSTANCE = new JvmHalter();

  // The means of halting are created in advance, because the heap may be full at the time of a
  // halt.
  private final Runtime runtime = Runtime.getRuntime();
  private final @Nullable Halter kill = prepare(SelfKill::new);
  private final @Nullable Halter withoutArchive;
  private final Thread watchdog = new Thread(this::endSlowHalt, "ha-slow-halt");

  private volatile int status;

  private JvmHalter() {
    watchdog.setDaemon(true);
    watchdog.setContextClassLoader(null);
    loadShutdown();
    String option = archiveOption();
    withoutArchive = option == null ? null : abruptEnd();
    if (option != null && withoutArchive == null) {
      LOG.warn(
          "with {} this JVM takes seconds to halt, in which a service can run twice: use that"
              + " option only in a training run, or allow native access with"
              + " --enable-native-access=ALL-UNNAMED",
          option);
    }
  }

  @Override
  public void halt(int exitStatus) {
    status = exitStatus;
    try {
      // Bypass Runtime.halt if it would write a class data archive (CDS), which can take seconds.
      // The watchdog could not cut that short, because all threads pause during the write. After
      // the write, the services' threads could run again although the lease has expired.
      if (withoutArchive != null) {
        withoutArchive.halt(exitStatus);
      }
      watchdog.start();
    } finally {
      runtime.halt(exitStatus);
    }
  }

  /**
   * Loads {@code java.lang.Shutdown} in advance. {@link Runtime#halt} needs that class, and a JVM
   * without shutdown hooks would otherwise load the class only during the halt.
   */
  private static void loadShutdown() {
    try {
      Class.forName("java.lang.Shutdown");
    } catch (ClassNotFoundException e) {
      LOG.debug("this JVM halts in another way", e);
    }
  }

  /**
   * Runs on the watchdog thread, and kills the process if {@link Runtime#halt} has not ended the
   * JVM in time. A prompt halt stops this thread first, so the JVM keeps its exit status.
   */
  private void endSlowHalt() {
    long until = System.nanoTime() + HALT_TIMEOUT_NANOS;
    while (System.nanoTime() - until < 0) {
      LockSupport.parkNanos(until - System.nanoTime());
    }
    Halter end = kill == null ? abruptEnd() : kill;
    if (end != null) {
      end.halt(status);
    }
  }

  /**
   * Returns the best available way to end the process without {@link Runtime#halt}: a native exit,
   * else SIGKILL, else SIGBUS. Returns null if none is available.
   */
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
      // This way of ending the JVM is not available on this system or with these options.
      return null;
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
