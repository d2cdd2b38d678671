package io.pacekeeper.benchmarks.failover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Waiting for something that has to come. */
public final class Waits {
  private static final Duration MAX_WAIT = Duration.ofSeconds(90);
  private static final long LOOK_EVERY_MILLIS = 20;

  private static final Duration MAX_WARM_UP = Duration.ofSeconds(20);

  /** JVMs are idle if they use so much processor time in so many looks, which take 2.5 seconds. */
  private static final long IDLE_MILLIS = 700;

  private static final int IDLE_LOOKS = 5;

  private Waits() {}

  /**
   * Returns when a condition holds.
   *
   * @param what what is waited for, to be named if it does not come
   */
  public static void await(String what, Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + MAX_WAIT.toNanos();
    while (!condition.call()) {
      if (System.nanoTime() - end >= 0) {
        throw new IllegalStateException(
            "waited " + MAX_WAIT.toSeconds() + " s in vain for " + what);
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MILLIS);
    }
  }

  /** Leaves the processors to what is measured. Reading the evidence would compete with it. */
  static void keepStill() throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(500);
  }

  /** Keeps still until a file has stopped growing. */
  static void keepStill(Path evidence) throws IOException, InterruptedException {
    long end = System.nanoTime() + MAX_WAIT.toNanos();
    long size;
    do {
      size = Files.size(evidence);
      TimeUnit.SECONDS.sleep(1);
    } while (Files.size(evidence) != size && System.nanoTime() - end < 0);
  }

  /** Waits until the JVMs have warmed up and compiled their code, which takes both processors. */
  public static void awaitIdleJvms() throws Exception {
    Deque<Long> used = new ArrayDeque<>();
    long end = System.nanoTime() + MAX_WARM_UP.toNanos();
    await(
        "idle JVMs",
        () -> {
          keepStill();
          used.add(
              ProcessHandle.current()
                  .descendants()
                  .flatMap(jvm -> jvm.info().totalCpuDuration().stream())
                  .mapToLong(Duration::toMillis)
                  .sum());
          return System.nanoTime() - end >= 0
              || (used.size() > IDLE_LOOKS && used.getLast() - used.removeFirst() < IDLE_MILLIS);
        });
  }
}
