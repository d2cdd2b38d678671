package io.pacekeeper.runtime.companion;

import io.pacekeeper.runtime.health.CpuThrottling;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The main program of a companion. It reads messages from its JVM on the standard input, answers on
 * the standard output, and watches the JVM until nothing is left to do.
 *
 * <p>See {@code docs/design/companion.md#reporting-a-death}.
 */
public final class CompanionProgram {
  private static final String STANDARD_INPUT = "/proc/self/fd/0";

  /**
   * The signals that the companion ignores. They are often sent to the whole process group, as by
   * Ctrl-C, but are meant for the watched JVM.
   */
  private static final String[] IGNORED_SIGNALS = {"TERM", "INT", "HUP", "TSTP", "TTIN", "TTOU"};

  private static final CompanionWatch.Time TIME =
      new CompanionWatch.Time() {
        @Override
        public long nanos() {
          return System.nanoTime();
        }

        @Override
        public void pause(long nanos) {
          LockSupport.parkNanos(this, nanos);
        }
      };

  private CompanionProgram() {}

  /**
   * Runs the companion, and then halts the companion's JVM.
   *
   * @param reporterFactory creates the {@link DeathReporter} from the settings
   */
  public static void run(
      Function<? super SortedMap<String, String>, ? extends DeathReporter> reporterFactory) {
    int status = 1;
    try {
      // Redirect System.err into the pipe to the watched JVM, which writes these lines to its log.
      // Otherwise the companion's stack traces would bypass that log, and appear on the standard
      // error that both processes share.
      System.setErr(System.out);
      ignoreSignals();
      JarCopies.openAll();
      serve(new PipeFeed(System.in, STANDARD_INPUT, CompanionProgram::fail), reporterFactory);
      status = 0;
    } catch (IOException | RuntimeException | Error e) {
      fail(e);
    } finally {
      end(status);
    }
  }

  private static void end(int status) {
    try {
      System.out.flush();
      JarCopies.deleteOwn();
    } finally {
      Runtime.getRuntime().halt(status);
    }
  }

  /**
   * Reports an error to the watched JVM and ends this companion, so that the JVM starts another
   * companion.
   */
  private static void fail(Throwable e) {
    System.out.println(PipeProtocol.WARN + " " + e);
    end(1);
  }

  private static void serve(
      PipeFeed feed,
      Function<? super SortedMap<String, String>, ? extends DeathReporter> reporterFactory)
      throws IOException {
    SortedMap<String, String> settings = new TreeMap<>();
    WatchedProcess target = null;
    long timeout = -1;
    while (timeout < 0) {
      String line = feed.next(Long.MAX_VALUE);
      if (line == null) {
        return;
      }
      String[] words = line.split(" ");
      switch (words[0]) {
        case PipeProtocol.HELLO -> target = target(words);
        case PipeProtocol.SET ->
            settings.put(PipeProtocol.text(words[1]), PipeProtocol.text(words[2]));
        case PipeProtocol.BEGIN -> timeout = Long.parseLong(words[1]);
        default -> {
          // While reading the settings, ignore any other line. It comes from the companion's own
          // timer, or from a newer version of Pacekeeper.
        }
      }
    }
    if (target == null) {
      throw new IOException("it was not told which process to watch");
    }
    CompanionDeadline deadline = new CompanionDeadline(target, timeout);
    try (ProcessLog log = new ProcessLog(target.pid(), settings.get(CompanionLaunch.LOG))) {
      deadline.start(log::logAndClose);
      long timeoutNanos = timeout;
      Supplier<DeathReporter> factory =
          () ->
              HostCleanup.around(
                  reporterFactory.apply(settings), settings, log, timeoutNanos, deadline::extend);
      try (DeathReporter reporter =
          settings.containsKey(CompanionLaunch.LATE)
              ? new LateReporter(factory, CompanionProgram::runLater)
              : factory.get()) {
        reporter.open(log);
        Supplier<String> throttling = watchCpuLimit(settings.get(CompanionLaunch.LEASE_MILLIS));
        System.out.println(PipeProtocol.READY);
        rehearse(target);
        new CompanionWatch(target, reporter, TIME, System.out::println, log, timeout, throttling)
            .watch(feed);
      }
    }
  }

  private static void runLater(Duration delay, Runnable task) {
    DelayedTask.start(
        delay,
        () -> {
          try {
            task.run();
          } catch (RuntimeException | Error e) {
            fail(e);
          }
        });
  }

  /**
   * Starts watching for CPU throttling, and returns a supplier of the text that describes it. The
   * companion shares the JVM's cgroups, and can read their counters even while the JVM is frozen.
   */
  private static Supplier<String> watchCpuLimit(@Nullable String leaseMillis) {
    if (leaseMillis == null) {
      return () -> "";
    }
    CpuThrottling throttling =
        new CpuThrottling("companion-cpu", Duration.ofMillis(Long.parseLong(leaseMillis)));
    throttling.start();
    return throttling::finding;
  }

  /**
   * Runs the check whether the watched JVM is gone many times, so that the check is fast at a real
   * death. A separate thread does that, so that the JVM's messages are still answered immediately.
   */
  private static void rehearse(WatchedProcess target) {
    Thread.ofPlatform().name("companion-rehearsal").daemon().start(target::rehearse);
  }

  /**
   * Returns the process that the JVM's hello message names, after checking that the process exists
   * and shares the companion's monotonic clock.
   */
  private static WatchedProcess target(String[] words) throws IOException {
    if (Integer.parseInt(words[1]) != PipeProtocol.FORMAT) {
      throw new IOException("it understands format " + PipeProtocol.FORMAT + ", not " + words[1]);
    }
    WatchedProcess target = new WatchedProcess(Long.parseLong(words[2]), Long.parseLong(words[3]));
    String problem = target.problem();
    if (problem != null) {
      throw new IOException(problem);
    }
    if (System.nanoTime() - Long.parseLong(words[4]) < 0) {
      throw new IOException("it does not share a clock with the JVM");
    }
    return target;
  }

  /**
   * Makes the companion ignore the signals that are meant for the watched JVM. Uses {@code
   * sun.misc.Signal}, because the JDK has no public API for signals.
   */
  private static void ignoreSignals() {
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      InvocationHandler nothing = (proxy, method, arguments) -> null;
      Object ignoring =
          Proxy.newProxyInstance(
              CompanionProgram.class.getClassLoader(), new Class<?>[] {handler}, nothing);
      for (String name : IGNORED_SIGNALS) {
        Object one = signal.getConstructor(String.class).newInstance(name);
        signal.getMethod("handle", signal, handler).invoke(null, one, ignoring);
      }
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      System.out.println(
          PipeProtocol.WARN + " signals to the JVM's group will end this companion: " + e);
    }
  }

  /**
   * Sends the companion's log messages to the watched JVM and to the optional log file. Notices of
   * a kill or a halt go to the standard error.
   */
  private static final class ProcessLog implements DeathReporter.Log, AutoCloseable {
    private final @Nullable CompanionLog file;
    private final KillNotice notice;

    ProcessLog(long pid, @Nullable String log) {
      notice = new KillNotice(pid, new FileOutputStream(FileDescriptor.err));
      file = log == null ? null : new CompanionLog(Path.of(log), ProcessLog::warnJvm);
    }

    private static void warnJvm(String sentence) {
      System.out.println(PipeProtocol.WARN + " " + sentence);
    }

    @Override
    public void say(String sentence) {
      write(PipeProtocol.SAY, sentence);
    }

    @Override
    public void warn(String sentence) {
      write(PipeProtocol.WARN, sentence);
    }

    @Override
    public void obstacle(String reason) {
      System.out.println(PipeProtocol.OBSTACLE + " " + PipeProtocol.word(reason));
    }

    @Override
    public void announceKilling(String reason) {
      notice.killing(reason);
    }

    @Override
    public void announceKill(String reason) {
      notice.killed(reason);
    }

    @Override
    public void announceHalt(String reason) {
      notice.halted(reason);
    }

    @Override
    public void announceEnd(String reason) {
      notice.ended(reason);
    }

    @Override
    public void ended() {
      notice.release();
    }

    void logAndClose(String sentence) {
      warn(sentence);
      JarCopies.deleteOwn();
      close();
    }

    private void write(String how, String sentence) {
      String line = sentence.replaceAll("\\s+", " ");
      if (file != null) {
        file.add(Instant.now() + " " + how + " " + line);
      }
      System.out.println(how + " " + line);
    }

    @Override
    public void close() {
      if (file != null) {
        file.close();
      }
      notice.close();
    }
  }
}
