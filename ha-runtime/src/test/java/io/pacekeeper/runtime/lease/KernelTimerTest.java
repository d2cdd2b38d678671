package io.pacekeeper.runtime.lease;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaException;
import io.pacekeeper.programs.ChildJvm;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Linux ends a real JVM at the timer's deadline, or the timer says why it could not. */
@Tag("slow")
@EnabledOnOs(value = OS.LINUX, disabledReason = "the timer needs Linux")
class KernelTimerTest {
  private static final int KILLED = 137;
  private static final int KILLED_AS_PROCESS_ONE = 47;

  @TempDir Path folder;

  private ChildJvm.Ended run(String wrapper, String options, String how) throws Exception {
    return TimedJvms.run(folder, wrapper, options, Application.class, how);
  }

  private static void assertEnded(ChildJvm.Ended ended, int status, String... words) {
    assertThat(ended.status()).as(ended.output()).isEqualTo(status);
    assertThat(ended.output()).contains(words);
  }

  @Test
  void oneTimerOnTheMonotonicClockKillsTheJvmAtAnAbsoluteTime() throws Exception {
    assertEnded(run("", "", "expire"), KILLED, "clocks [1]");
  }

  @Test
  void processOneHasEightTimersAndExitsWithTheNumberOfTheirSignal() throws Exception {
    assertEnded(
        run(TimedJvms.container(), "", "expire"),
        KILLED_AS_PROCESS_ONE,
        "clocks [1, 1, 1, 1, 1, 1, 1, 1]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancel", "close"})
  void aDeadlineCanBeTakenBack(String how) throws Exception {
    assertEnded(run("", "", how), 0, "has survived");
  }

  @Test
  void aSecondNodeOfProcessOneSharesTheHandlerAndOutlivesTheFirst() throws Exception {
    assertEnded(run(TimedJvms.container(), "", "second"), KILLED_AS_PROCESS_ONE, "clocks");
  }

  @Test
  void theTimersMayBeInLibrtAsBeforeGlibc234() throws Exception {
    assertEnded(run("", "", "librt"), KILLED, "clocks [1]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-XX:+UseSerialGC", "-XX:+UseG1GC"})
  void itCanBeSetAgainAndAgainInAFullHeap(String collector) throws Exception {
    assertEnded(run("", collector, "full"), KILLED, "clocks [1]");
  }

  @Test
  void itEndsAHaltThatHangs() throws Exception {
    assertEnded(run(TimedJvms.container(), "", "halt"), KILLED_AS_PROCESS_ONE, "a stop failed");
  }

  @Test
  void aSignalThatTheLauncherHasBlockedIsRefused() throws Exception {
    assertEnded(
        run(TimedJvms.container() + " env --block-signal=47", "", "expire"),
        0,
        "refused: the program that has started the JVM has blocked signal 47",
        "pk-guard");
  }

  @Test
  void theAdvisedInitGetsAroundABlockedSignal() throws Exception {
    Path script = Path.of("../pk-guard").toAbsolutePath();
    String wrapper = TimedJvms.container() + " env --block-signal=47 bash " + script + " --";

    assertEnded(run(wrapper, "", "expire"), KILLED, "clocks [1]");
  }

  @Test
  void anIgnoredSignalHasNoHandlerToKeep() throws Exception {
    assertEnded(
        run(TimedJvms.container() + " env --ignore-signal=47", "", "expire"),
        KILLED_AS_PROCESS_ONE,
        "clocks");
  }

  @Test
  void theHandlerOfOtherCodeIsNotReplaced() throws Exception {
    assertEnded(
        run(TimedJvms.container(), "", "handled"),
        0,
        "refused: other code in the JVM handles signal 47");
  }

  @Test
  void aLimitOnPendingSignalsIsNamed() throws Exception {
    assertEnded(run("prlimit --sigpending=0", "", "expire"), 0, "refused: Linux", "ulimit -i");
  }

  @Test
  void deniedNativeAccessIsNamedWithAnOptionThatAllowsIt() throws Exception {
    String deny = "--illegal-native-access=deny";
    ChildJvm.Ended denied = run("", deny, "expire");
    assertEnded(denied, 0, "refused: native access is denied: start Java with --");

    String advised = denied.output().substring(denied.output().lastIndexOf(' ')).strip();
    assertEnded(run("", deny + " " + advised, "expire"), KILLED, "clocks [1]");
  }

  static final class Application {
    private static final long SOON = Duration.ofMillis(300).toNanos();
    private static final long HOUR = Duration.ofHours(1).toNanos();

    private static @Nullable Object ballast;

    private Application() {}

    public static void main(String[] args) throws Throwable {
      String how = args[0];
      ExitTimer timer;
      try {
        timer = open(how);
      } catch (HaException e) {
        System.out.println("refused: " + e.getMessage());
        return;
      }
      System.out.println("clocks " + TimedJvms.clocksOfTimers());
      switch (how) {
        case "cancel", "close" -> {
          Runnable takeBack = how.equals("cancel") ? timer::cancel : timer::close;
          timer.endAt(System.nanoTime() + 3 * SOON);
          takeBack.run();
          pass(5 * SOON);
        }
        case "halt" -> {
          var watchdog =
              new LeaseWatchdog("shop", System::nanoTime, _ -> {}, Duration.ofSeconds(1));
          watchdog.use(timer);
          watchdog.halt("a stop failed");
          pass(30 * SOON);
        }
        case "full" -> {
          pass(1); // Its first call needs the heap.
          fillHeap();
          for (int i = 0; i < 1_000; i++) {
            timer.endAt(System.nanoTime() + HOUR);
          }
          expire(timer);
        }
        default -> expire(timer);
      }
      System.out.println("has survived");
    }

    private static ExitTimer open(String how) throws Throwable {
      SymbolLookup libc = Linker.nativeLinker().defaultLookup();
      if (how.equals("librt")) {
        return KernelTimer.open(
            name -> name.startsWith("timer_") ? Optional.empty() : libc.find(name));
      } else if (how.equals("second")) {
        try (var _ = KernelTimer.open()) {
          return KernelTimer.open();
        }
      } else if (how.equals("handled")) {
        handleSignal(libc);
      }
      return KernelTimer.open();
    }

    @SuppressWarnings("restricted") // It stands for a native library.
    private static void handleSignal(SymbolLookup libc) throws Throwable {
      Linker.nativeLinker()
          .downcallHandle(libc.findOrThrow("signal"), FunctionDescriptor.ofVoid(JAVA_INT, ADDRESS))
          .invokeExact(47, libc.findOrThrow("abs"));
    }

    private static void expire(ExitTimer timer) {
      timer.endAt(System.nanoTime() + SOON);
      pass(30 * SOON);
    }

    private static void pass(long nanos) {
      for (long end = System.nanoTime() + nanos; System.nanoTime() - end < 0; ) {
        LockSupport.parkNanos(end - System.nanoTime());
      }
      LockSupport.parkNanos(1);
    }

    private static void fillHeap() {
      for (int size = 1 << 16; size > 0; ) {
        try {
          @Nullable Object[] more = new Object[size];
          more[0] = ballast;
          ballast = more;
        } catch (OutOfMemoryError e) {
          size /= 4;
        }
      }
    }
  }
}
