package io.pacekeeper.runtime.lease;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** Ends this JVM with {@code _exit} of the C library, which keeps the exit status. */
final class NativeExit implements Halter {
  private final MethodHandle exit;

  /** Throws if that cannot work here, for example because native access is denied. */
  NativeExit() {
    exit = function("_exit");
    // The first call needs memory, so make it now with a harmless function.
    call(function("abs"), 0);
  }

  @Override
  public void halt(int status) {
    call(exit, status);
  }

  private static void call(MethodHandle function, int argument) {
    try {
      function.invokeExact(argument);
    } catch (Throwable e) {
      throw new IllegalStateException("the C library cannot be called", e);
    }
  }

  /** Returns a function of the C library that takes an int. */
  @SuppressWarnings("restricted") // JvmHalter has other ways if native access is denied.
  private static MethodHandle function(String name) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name), FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT));
  }
}
