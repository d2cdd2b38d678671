package io.pacekeeper.runtime.lease;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.pacekeeper.api.HaException;
import io.pacekeeper.runtime.companion.ContainerLayout;
import io.pacekeeper.runtime.companion.LaunchMechanism;
import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.util.Arrays;

/**
 * A POSIX timer with which Linux ends this process, whatever the JVM is doing. For example, a
 * garbage collection stops all threads for 30 s, the watchdog thread among them. The timer expires
 * shortly before the lease, and sends SIGKILL.
 *
 * <p>Process 1 of a container ignores that SIGKILL. There the timer sends a real-time signal whose
 * handler is {@code _exit} of the C library, so the signal's number becomes the exit status. A
 * stopped or frozen process 1 runs that handler only when it is thawed.
 *
 * <p>See {@code docs/design/companion.md#the-kernels-timer}.
 */
public final class KernelTimer implements ExitTimer {
  /** The signal, and so the exit status, with which the timer ends process 1. */
  private static final int REAL_TIME_SIGNAL = 47;

  private static final int SIGKILL = 9;

  /** At a thaw, each pending signal catches one waking thread before it runs its own code. */
  private static final int TIMERS_OF_PROCESS_ONE = 8;

  /**
   * The first call of a method handle needs the heap, and so does the 128th, at which the JDK
   * compiles a form for that handle. The heap may be full at a halt, so those calls come first.
   */
  private static final int REHEARSALS = 200;

  // The structures of 64-bit Linux, in bytes. They are the same in glibc and musl.
  private static final int SIGEVENT_SIZE = 64;
  private static final int SIGEVENT_SIGNAL = 8;
  private static final int SIGACTION_SIZE = 152;
  private static final int SIGSET_SIZE = 128;
  private static final int ITIMERSPEC_SIZE = 32;
  private static final int ITIMERSPEC_SECONDS = 16;
  private static final int ITIMERSPEC_NANOS = 24;

  private static final long SIG_DFL = 0;
  private static final long SIG_IGN = 1;
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private static final String REFUSED =
      "Linux refuses the timer: raise ulimit -i, and allow timer_create and timer_settime in the seccomp profile";

  private final TimerFunctions functions;
  private final MemorySegment itimerspec = Arena.ofAuto().allocate(ITIMERSPEC_SIZE, Long.BYTES);
  private MemorySegment[] timers = {};

  private KernelTimer(TimerFunctions functions) {
    this.functions = functions;
  }

  /** Returns whether Java creates the timer without printing a warning. */
  public static boolean hasNativeAccess() {
    return KernelTimer.class.getModule().isNativeAccessEnabled();
  }

  /** Returns the exit status of this process if the timer ends it. */
  public static int exitStatus() {
    return ContainerLayout.isProcessOne() ? REAL_TIME_SIGNAL : 128 + SIGKILL;
  }

  /**
   * Creates a timer without a deadline.
   *
   * @throws HaException with the reason and the remedy, if no timer could end this process
   */
  public static ExitTimer open() {
    if (!LaunchMechanism.isLinux() || ADDRESS.byteSize() != Long.BYTES) {
      throw new HaException("the kernel's timer needs 64-bit Linux: run the node there");
    }
    try {
      return open(Linker.nativeLinker().defaultLookup());
    } catch (HaException e) {
      throw e;
    } catch (IllegalCallerException e) {
      Module module = KernelTimer.class.getModule();
      throw new HaException(
          "native access is denied: start Java with --enable-native-access="
              + (module.isNamed() ? module.getName() : "ALL-UNNAMED"),
          e);
    } catch (RuntimeException | LinkageError e) {
      throw new HaException(
          "the timers of the C library cannot be called (" + e + "): use glibc or musl", e);
    }
  }

  static KernelTimer open(SymbolLookup libc) {
    KernelTimer timer = new KernelTimer(new TimerFunctions(libc));
    try (Arena arena = Arena.ofConfined()) {
      if (ContainerLayout.isProcessOne()) {
        timer.exitOnSignal(arena);
        timer.create(arena, REAL_TIME_SIGNAL, TIMERS_OF_PROCESS_ONE);
      } else {
        timer.create(arena, SIGKILL, 1);
      }
      for (int i = 0; i < REHEARSALS; i++) {
        timer.endAt(Long.MAX_VALUE);
      }
      timer.cancel();
      return timer;
    } catch (RuntimeException | Error e) {
      timer.delete();
      throw e;
    }
  }

  /** Makes {@code _exit} the signal's handler, as another node in this JVM may have done. */
  private void exitOnSignal(Arena arena) {
    MemorySegment blocked = arena.allocate(SIGSET_SIZE, Long.BYTES);
    MemorySegment before = arena.allocate(SIGACTION_SIZE, Long.BYTES);
    require(functions.blockedSignals(blocked));
    require(functions.sigaction(REAL_TIME_SIGNAL, MemorySegment.NULL, before));
    // With a blocked signal, every call would succeed and the process would survive.
    if ((blocked.get(JAVA_LONG, 0) & (1L << (REAL_TIME_SIGNAL - 1))) != 0) {
      throw unusable("the program that has started the JVM has blocked");
    }
    long handler = before.get(JAVA_LONG, 0);
    if (handler != SIG_DFL && handler != SIG_IGN && handler != functions.exit()) {
      throw unusable("other code in the JVM handles");
    }
    MemorySegment action = arena.allocate(SIGACTION_SIZE, Long.BYTES);
    action.set(JAVA_LONG, 0, functions.exit());
    require(functions.sigaction(REAL_TIME_SIGNAL, action, MemorySegment.NULL));
  }

  private static HaException unusable(String whoTakes) {
    return new HaException(
        whoTakes
            + " signal "
            + REAL_TIME_SIGNAL
            + ", which has to end process 1: start the JVM with pk-guard or an init such as tini");
  }

  private void create(Arena arena, int signal, int count) {
    MemorySegment sigevent = arena.allocate(SIGEVENT_SIZE, Long.BYTES);
    sigevent.set(JAVA_INT, SIGEVENT_SIGNAL, signal);
    MemorySegment id = arena.allocate(ADDRESS);
    for (int i = 0; i < count; i++) {
      require(functions.create(sigevent, id));
      timers = Arrays.copyOf(timers, i + 1);
      timers[i] = id.get(ADDRESS, 0);
    }
  }

  @Override
  public void endAt(long nanos) {
    // Linux refuses a negative time, and takes zero for no deadline.
    set(nanos > 0 ? nanos : 1);
  }

  @Override
  public void cancel() {
    set(0);
  }

  private void set(long nanos) {
    itimerspec.set(JAVA_LONG, ITIMERSPEC_SECONDS, nanos / NANOS_PER_SECOND);
    itimerspec.set(JAVA_LONG, ITIMERSPEC_NANOS, nanos % NANOS_PER_SECOND);
    for (MemorySegment timer : timers) {
      require(functions.setTime(timer, itimerspec));
    }
  }

  private static void require(boolean succeeded) {
    if (!succeeded) {
      throw new HaException(REFUSED);
    }
  }

  @Override
  public void close() {
    cancel(); // First, because deleting needs the heap.
    delete();
  }

  /** Timers count against {@code RLIMIT_SIGPENDING}, which all processes of the user share. */
  private void delete() {
    MemorySegment[] own = timers;
    timers = new MemorySegment[0];
    for (MemorySegment timer : own) {
      var _ = functions.delete(timer); // It fails only for a timer that does not exist.
    }
  }
}
