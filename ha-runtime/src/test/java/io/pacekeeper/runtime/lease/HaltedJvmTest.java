package io.pacekeeper.runtime.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.programs.ChildJvm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The guard halts a real JVM. */
class HaltedJvmTest {
  private static final long LEASE_MILLIS = 300;

  @TempDir Path folder;

  @Test
  void aLeaseThatEndsHaltsTheJvmAndSaysWhy() throws Exception {
    ChildJvm.Ended ended = run("wait");

    assertThat(ended.status()).isEqualTo(HaltGuard.HALT_STATUS);
    assertThat(ended.output()).contains("cluster=shop this JVM is halted: its lease is about to");
  }

  @Test
  @Tag("slow")
  void noShutdownHookRuns() throws Exception {
    ChildJvm.Ended ended = run("hook");

    assertThat(ended.status()).isEqualTo(HaltGuard.HALT_STATUS);
    assertThat(ended.output()).doesNotContain("the hook ran");
  }

  @Test
  @Tag("slow")
  void aShutdownHookThatHangsDoesNotHoldUpTheHalt() throws Exception {
    ChildJvm.Ended ended = run("exit");

    assertThat(ended.status()).isEqualTo(HaltGuard.HALT_STATUS);
    assertThat(ended.output()).contains("the hook ran");
  }

  @Test
  @Tag("slow")
  void aFullPipeDoesNotHoldUpTheHalt() throws Exception {
    assertThat(ChildJvm.runUnread(Halted.class, "flood")).isEqualTo(HaltGuard.HALT_STATUS);
  }

  private ChildJvm.Ended run(String how) throws Exception {
    return ChildJvm.run(folder, Halted.class, how);
  }

  /** The main class of the JVM that is halted because nobody renews its lease. */
  static final class Halted {
    public static void main(String[] args) throws InterruptedException {
      CountDownLatch never = new CountDownLatch(1);
      LeaseGuard guard =
          new LeaseGuard("shop", System::nanoTime, Halter.jvm(), Duration.ofMillis(200));
      if (!args[0].equals("wait") && !args[0].equals("flood")) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> hang(never)));
      }
      long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LEASE_MILLIS);
      guard.set(new Effect.Guard(end, end, true, "i1"));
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
