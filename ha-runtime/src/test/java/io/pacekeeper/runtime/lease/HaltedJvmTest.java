package io.pacekeeper.runtime.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.programs.ChildJvm;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The guard halts a real JVM. */
class HaltedJvmTest {
  private static final long LEASE_MILLIS = 300;

  @TempDir Path folder;

  @Test
  void aLeaseThatEndsHaltsTheJvmAndSaysWhy() throws Exception {
    ChildJvm.Ended ended = run("wait");

    assertThat(ended.status()).isEqualTo(Watchdog.HALT_STATUS);
    assertThat(ended.output()).contains("cluster=shop this JVM is halted: its lease is about to");
  }

  @Test
  @Tag("slow")
  void theReasonBypassesASystemErrThatCannotWrite() throws Exception {
    // A line of the log has a prefix.
    assertThat(run("closed").output().lines())
        .anyMatch(line -> line.startsWith("cluster=shop this JVM is halted: its lease"));
  }

  @Test
  @Tag("slow")
  void noShutdownHookRuns() throws Exception {
    ChildJvm.Ended ended = run("hook");

    assertThat(ended.status()).isEqualTo(Watchdog.HALT_STATUS);
    assertThat(ended.output()).doesNotContain("the hook ran");
  }

  @Test
  @Tag("slow")
  void aShutdownHookThatHangsDoesNotHoldUpTheHalt() throws Exception {
    ChildJvm.Ended ended = run("exit");

    assertThat(ended.status()).isEqualTo(Watchdog.HALT_STATUS);
    assertThat(ended.output()).contains("the hook ran");
  }

  @Test
  @Tag("slow")
  void aFullPipeDoesNotHoldUpTheHalt() throws Exception {
    assertThat(ChildJvm.runUnread(Halted.class, "flood")).isEqualTo(Watchdog.HALT_STATUS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-XX:+UseSerialGC", "-XX:+UseG1GC", "-XX:+UseParallelGC"})
  @Tag("slow")
  void aHeapWithoutAFreeByteIsNamedAsWellAsTheCause(String collector) throws Exception {
    List<String> flags = List.of("-Xmx32m", "-XX:TieredStopAtLevel=1", collector);

    ChildJvm.Ended ended =
        ChildJvm.run(
            folder.resolve("out"),
            new ProcessBuilder(ChildJvm.command(flags, Full.class.getName())));

    assertThat(ended.status()).isEqualTo(Watchdog.HALT_STATUS);
    assertThat(ended.output())
        .containsPattern(
            "cluster=shop this JVM is halted: its lease .*; it is short of memory: its heap is limited to \\d+ MB");
  }

  private ChildJvm.Ended run(String how) throws Exception {
    return ChildJvm.run(folder, Halted.class, how);
  }

  /** The main class of a JVM whose lease ends when its heap is full. */
  static final class Full {
    private static volatile long nanos;
    private static volatile Object[] kept = {};

    public static void main(String[] args) {
      new LeaseWatchdog("shop", () -> nanos, Halter.jvm(), Duration.ofSeconds(5))
          .set(new Effect.WatchdogDeadlines(1, 1, true, "i1"));
      for (int length = 1 << 16; length > 0; length /= 2) {
        try {
          while (true) {
            Object[] more = new Object[length];
            more[0] = kept;
            kept = more;
          }
        } catch (OutOfMemoryError e) {
          // Smaller ones may fit.
        }
      }
      nanos = 1;
      while (true) {
        LockSupport.park();
      }
    }
  }

  /** The main class of the JVM that is halted because nobody renews its lease. */
  static final class Halted {
    public static void main(String[] args) throws InterruptedException {
      CountDownLatch never = new CountDownLatch(1);
      LeaseWatchdog watchdog =
          new LeaseWatchdog("shop", System::nanoTime, Halter.jvm(), Duration.ofMillis(200));
      if (args[0].equals("closed")) {
        System.setErr(
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));
        System.err.close();
      }
      if (args[0].equals("hook") || args[0].equals("exit")) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> hang(never)));
      }
      long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LEASE_MILLIS);
      watchdog.set(new Effect.WatchdogDeadlines(end, end, true, "i1"));
      if (args[0].equals("exit")) {
        System.exit(0);
      }
      while (args[0].equals("flood")) {
        System.err.println("a line that nobody reads");
      }
      never.await();
    }

    private static void hang(CountDownLatch never) {
      System.out.println("the hook ran");
      try {
        never.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
