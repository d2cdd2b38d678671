package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.runtime.lease.Watchdog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Selector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The JVM of a node shuts down. */
@Tag("slow")
class ShutdownTest {
  @TempDir Path folder;

  @Test
  void aJvmThatShutsDownStopsItsResourcesFirstAndKeepsItsExitStatus() throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(folder, Exiting.class, "hook");

    assertThat(ended.status()).isEqualTo(3);
    assertThat(ended.output()).contains("it starts", "it stops", "node1 left: the JVM is ending");
  }

  /** Spring and CDI close the node in hooks of their own. */
  @Test
  void aNodeThatAnotherHookClosesAlsoSaysThatTheJvmIsEnding() throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(folder, Exiting.class, "another hook");

    assertThat(ended.output()).contains("it stops", "node1 left: the JVM is ending");
  }

  @Test
  void aNodeThatIsClosedBeforeTheEndOfItsJvmNamesTheCall() throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(folder, Exiting.class, "close");

    assertThat(ended.output()).contains("node1 left: close was called");
  }

  @Test
  void aJvmThatShutsDownWithoutThreadsLeftStopsItsResourcesOnTheHook() throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(folder, Exiting.class, "no threads");

    assertThat(ended.status()).isEqualTo(3);
    assertThat(ended.output()).contains("it starts", "it stops", "node1 left");
  }

  @Test
  void theShutdownHookCanBeTurnedOff() throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(folder, Exiting.class, "none");

    assertThat(ended.status()).isEqualTo(3);
    assertThat(ended.output()).contains("it starts").doesNotContain("it stops");
  }

  @Test
  void aResourceThatCannotBeStoppedHaltsTheJvmThatShutsDown() throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(folder, Exiting.class, "hang");

    assertThat(ended.status()).isEqualTo(Watchdog.HALT_STATUS);
    assertThat(ended.output()).contains("this JVM is halted: the stop of ledger failed: timed out");
  }

  /** The hook of a library, such as H2, closes what the stop of a service still needs. */
  @Test
  void aStopThatAnotherHookBreaksLetsTheOtherStopsFinish() throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(folder, HookedLibrary.class);

    assertThat(ended.status()).isEqualTo(Watchdog.HALT_STATUS);
    assertThat(ended.output())
        .containsSubsequence(
            "node1 halts its JVM", "the index is written", "this JVM is halted: the stop of books");
  }

  /** A JVM takes longer to halt while a thread is in native code, as ZooKeeper's client is. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
  void aJvmThatIsHaltedEndsBeforeItsCompanionKillsIt() throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(folder, Exiting.class, "hang", "with a companion");

    assertThat(ended.output()).contains("guards this JVM", "this JVM is halted");
    assertThat(ended.status()).isEqualTo(Watchdog.HALT_STATUS);
  }

  /** A resource cannot be stopped, and the log blocks at the same time. */
  @Test
  void aHookThatHangsWithTheLocksOfTheOutputDoesNotHoldUpTheHalt() throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(folder, Exiting.class, "hang", "with a hook that hangs");

    assertThat(ended.status()).isEqualTo(Watchdog.HALT_STATUS);
    assertThat(ended.output()).contains("a hook hangs");
  }

  /** The shutdown hook does not wait for the callback, which waits for the hook. */
  @ParameterizedTest
  @ValueSource(strings = {"start", "monitor", "stop", "body"})
  void aCallbackThatExitsEndsTheJvmWithItsStatusAfterTheOthersHaveStopped(String callback)
      throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(folder, Exiting.class, "exit in " + callback);

    assertThat(ended.output())
        .contains("it exits in " + callback, "the other stops")
        .contains("a callback of ledger has called System.exit, and everything else has stopped");
    assertThat(ended.status()).isEqualTo(3);
  }

  @Test
  void aTimerTaskThatExitsIsNotWaitedFor() throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(folder, Exiting.class, "exit in task");

    assertThat(ended.status()).isEqualTo(3);
    assertThat(ended.output()).contains("ledger stopped").doesNotContain("still runs");
  }

  /** An exit on a listener's thread stops all resources first. */
  @Test
  void aListenerThatExitsHasItsJvmEndInOrder() throws Exception {
    ChildJvm.Ended ended = ChildJvm.run(folder, Exiting.class, "exit in listener");

    assertThat(ended.status()).isEqualTo(3);
    assertThat(ended.output()).contains("it starts", "it stops");
  }

  /** The main class of a JVM whose index stops only after the stop of its books has failed. */
  static final class HookedLibrary {
    public static void main(String[] args) throws InterruptedException {
      CountDownLatch closed = new CountDownLatch(1);
      CountDownLatch halting = new CountDownLatch(1);
      Runtime.getRuntime().addShutdownHook(new Thread(closed::countDown));
      AutoCloseable books =
          () -> {
            closed.await();
            throw new IllegalStateException("the database is already closed");
          };
      Resource.Opener index =
          activation ->
              () -> {
                halting.await();
                activation.timer().pause(Duration.ofSeconds(1));
                System.out.println("the index is written");
              };
      HaNode node =
          FakeNodeBuilder.on(new FakeStore()::layer)
              .node("node1")
              .warmup(false)
              .shutdownHook(true)
              .listener(event -> {
                if (event instanceof ClusterEvent.Halting) {
                  halting.countDown();
                }
              })
              .resource(Resource.whileOpen("books", activation -> books).build())
              .resource(Resource.whileOpen("index", index).build())
              .join();
      Duration minute = Duration.ofMinutes(1);
      if (node.awaitActive("books", minute) && node.awaitActive("index", minute)) {
        System.exit(3);
      }
    }
  }

  /** The main class of a JVM that shuts down while a resource is active. */
  static final class Exiting {
    public static void main(String[] args) throws InterruptedException {
      String how = args[0];
      FakeStore store = new FakeStore();
      CountDownLatch active = new CountDownLatch(1);
      boolean guarded = List.of(args).contains("with a companion");
      if (guarded) {
        waitInNativeCode();
      } else if (args.length > 1) {
        Runtime.getRuntime().addShutdownHook(new Thread(Exiting::hangWithLocks));
      }
      ThreadShortage shortage = new ThreadShortage(RuntimeNode.class);
      shortage.lasts(false);
      FakeNodeBuilder builder = FakeNodeBuilder.on(store::layer);
      HaNode node =
          (guarded ? builder.withCompanion() : builder)
              .node("node1")
              .warmup(false)
              .shutdownHook(!how.equals("none") && !how.equals("another hook"))
              .listener(event -> exitIf(how.equals("exit in listener"), event))
              .resource(ledger(active, how).stop(Duration.ofMillis(500), OnFail.FENCE).build())
              .resource(
                  Resource.whileOpen(
                          "other", started -> () -> System.out.println("the other stops"))
                      .build())
              .join();
      if (!how.equals("exit in body")) {
        active.await();
      }
      if (how.equals("exit in task") && node.awaitActive("ledger", Duration.ofMinutes(1))) {
        var timer = node.activation("ledger").orElseThrow().timer();
        var _ = timer.schedule(Duration.ZERO, () -> exit("task"));
      }
      if (how.startsWith("exit in")) {
        if (how.equals("exit in stop")) {
          node.close();
        }
        new CountDownLatch(1).await();
      }
      if (how.equals("another hook")) {
        Runtime.getRuntime().addShutdownHook(new Thread(node::close));
      } else if (how.equals("close")) {
        node.close();
      }
      shortage.lasts(how.equals("no threads"));
      if (!node.name().isEmpty()) {
        System.exit(3);
      }
    }

    private static Resource.Builder ledger(CountDownLatch active, String how) {
      if (how.equals("exit in body")) {
        return Resource.whileRunning("ledger", () -> exit("body"));
      }
      return Resource.of("ledger", () -> new PrintingAgent(active, how))
          .monitor(Duration.ofMillis(100), Duration.ofSeconds(20));
    }

    private static void exit(String where) {
      System.out.println("it exits in " + where);
      System.exit(3);
    }

    private static void exitIf(boolean wanted, ClusterEvent event) {
      if (wanted && event instanceof ClusterEvent.ResourceStarted) {
        System.exit(3);
      }
    }

    private static void waitInNativeCode() {
      Thread waiting =
          new Thread(() -> {
            try (Selector selector = Selector.open()) {
              selector.select();
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
      waiting.setDaemon(true);
      waiting.start();
    }

    private static void hangWithLocks() {
      System.out.println("a hook hangs");
      synchronized (System.out) {
        synchronized (System.err) {
          LockSupport.park();
        }
      }
    }
  }

  private record PrintingAgent(CountDownLatch active, String how) implements ResourceAgent {
    @Override
    public void start(Activation activation) {
      System.out.println("it starts");
      active.countDown();
      exitIf("exit in start");
    }

    @Override
    public boolean monitor() {
      exitIf("exit in monitor");
      return true;
    }

    @Override
    public void stop() {
      System.out.println("it stops");
      exitIf("exit in stop");
      while (how.equals("hang")) {
        Thread.onSpinWait();
      }
    }

    private void exitIf(String when) {
      if (how.equals(when)) {
        Exiting.exit(when.substring("exit in ".length()));
      }
    }
  }
}
