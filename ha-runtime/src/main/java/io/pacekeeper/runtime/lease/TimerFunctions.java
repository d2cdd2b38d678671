package io.pacekeeper.runtime.lease;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.SymbolLookup;
import java.lang.invoke.MethodHandle;

/**
 * The functions of the C library that a {@link KernelTimer} calls. Each method returns whether its
 * function has succeeded.
 */
@SuppressWarnings("restricted") // KernelTimer says what to do if native access is denied.
final class TimerFunctions {
  private static final int CLOCK_MONOTONIC = 1;
  private static final int TIMER_ABSTIME = 1;

  private final SymbolLookup symbols;
  private final MethodHandle create;
  private final MethodHandle setTime;
  private final MethodHandle delete;

  TimerFunctions(SymbolLookup libc) {
    // Before glibc 2.34, as in UBI 8, the timers are in a library of their own.
    symbols = libc.or(name -> SymbolLookup.libraryLookup("librt.so.1", Arena.global()).find(name));
    create = function("timer_create", JAVA_INT, ADDRESS, ADDRESS);
    setTime = function("timer_settime", ADDRESS, JAVA_INT, ADDRESS, ADDRESS);
    delete = function("timer_delete", ADDRESS);
  }

  private MethodHandle function(String name, MemoryLayout... parameters) {
    return Linker.nativeLinker()
        .downcallHandle(symbols.findOrThrow(name), FunctionDescriptor.of(JAVA_INT, parameters));
  }

  /**
   * Creates a timer on the clock of {@link System#nanoTime}. {@code CLOCK_BOOTTIME} would end the
   * JVM whenever a laptop wakes up, and still miss a paused virtual machine.
   */
  boolean create(MemorySegment sigevent, MemorySegment id) {
    return call(create, CLOCK_MONOTONIC, sigevent, id);
  }

  /** Sets an absolute time, because a pause before the call would prolong a relative one. */
  boolean setTime(MemorySegment timer, MemorySegment itimerspec) {
    try {
      return (int) setTime.invokeExact(timer, TIMER_ABSTIME, itimerspec, MemorySegment.NULL) == 0;
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  boolean delete(MemorySegment timer) {
    try {
      return (int) delete.invokeExact(timer) == 0;
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  boolean sigaction(int signal, MemorySegment action, MemorySegment oldAction) {
    return call(function("sigaction", JAVA_INT, ADDRESS, ADDRESS), signal, action, oldAction);
  }

  /** Reads which signals are blocked in this thread, which has inherited that from the launcher. */
  boolean blockedSignals(MemorySegment set) {
    return call(
        function("pthread_sigmask", JAVA_INT, ADDRESS, ADDRESS), 0, MemorySegment.NULL, set);
  }

  /** Returns the address of {@code _exit}. */
  long exit() {
    return symbols.findOrThrow("_exit").address();
  }

  private static boolean call(
      MethodHandle function, int first, MemorySegment second, MemorySegment third) {
    try {
      return (int) function.invokeExact(first, second, third) == 0;
    } catch (Throwable e) {
      throw failed(e);
    }
  }

  private static IllegalStateException failed(Throwable cause) {
    return new IllegalStateException("the C library cannot be called", cause);
  }
}
