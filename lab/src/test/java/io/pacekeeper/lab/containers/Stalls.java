package io.pacekeeper.lab.containers;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Stalls the JVM of {@link ContainedShop} from inside, when the test creates a file. */
final class Stalls {
  /** This file has the seconds for which all threads wait for a safepoint. */
  static final String SAFEPOINT = "safepoint";

  static final String FULL_HEAP = "full-heap";

  private static final long POLL_NANOS = Duration.ofMillis(100).toNanos();

  private static @Nullable Object ballast;

  private Stalls() {}

  static void await(Path folder) {
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          while (!Files.exists(folder.resolve(FULL_HEAP))) {
            if (Files.exists(folder.resolve(SAFEPOINT))) {
              delaySafepoint(folder.resolve(SAFEPOINT));
              return;
            }
            LockSupport.parkNanos(POLL_NANOS);
          }
          keepHeapFull();
        });
  }

  /** A thread in a critical native call reaches no safepoint, so a collection stops all others. */
  @SuppressWarnings("restricted")
  private static void delaySafepoint(Path file) {
    Linker linker = Linker.nativeLinker();
    MethodHandle sleep =
        linker.downcallHandle(
            linker.defaultLookup().findOrThrow("sleep"),
            FunctionDescriptor.ofVoid(JAVA_INT),
            Linker.Option.critical(false));
    try {
      int seconds = Integer.parseInt(Files.readString(file));
      sleep.invokeExact(0);
      Thread.ofPlatform().daemon().start(Stalls::collectSoon);
      sleep.invokeExact(seconds);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  private static void collectSoon() {
    LockSupport.parkNanos(POLL_NANOS);
    System.gc();
  }

  private static void keepHeapFull() {
    for (int size = 1 << 16; ; ) {
      try {
        @Nullable Object[] more = new Object[size];
        more[0] = ballast;
        ballast = more;
      } catch (OutOfMemoryError e) {
        size = size / 4 + 1;
      }
    }
  }
}
