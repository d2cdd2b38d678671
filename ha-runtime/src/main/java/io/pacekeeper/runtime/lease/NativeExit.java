package io.pacekeeper.runtime.lease;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Array;
import java.util.Optional;

/**
 * Ends this JVM with {@code _exit} of the C library, which keeps the exit status. It uses {@code
 * java.lang.foreign} by reflection, because Java 17 does not have it.
 */
final class NativeExit implements Halter {
  private final MethodHandle exit;

  /** Throws if that cannot work here. */
  NativeExit() throws ReflectiveOperationException {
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
  private static MethodHandle function(String name) throws ReflectiveOperationException {
    Class<?> linkers = type("Linker");
    Object linker = linkers.getMethod("nativeLinker").invoke(null);
    Object library = linkers.getMethod("defaultLookup").invoke(linker);
    Optional<?> address =
        (Optional<?>) type("SymbolLookup").getMethod("find", String.class).invoke(library, name);
    Object parameters = Array.newInstance(type("MemoryLayout"), 1);
    Array.set(parameters, 0, type("ValueLayout").getField("JAVA_INT").get(null));
    Class<?> signatures = type("FunctionDescriptor");
    Object signature =
        signatures.getMethod("ofVoid", parameters.getClass()).invoke(null, parameters);
    Object options = Array.newInstance(type("Linker$Option"), 0);
    return (MethodHandle)
        linkers
            .getMethod("downcallHandle", type("MemorySegment"), signatures, options.getClass())
            .invoke(linker, address.orElseThrow(), signature, options);
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("java.lang.foreign." + name);
  }
}
