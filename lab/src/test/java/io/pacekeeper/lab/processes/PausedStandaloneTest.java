package io.pacekeeper.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.standalone.StandaloneFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The JVM of a standalone node is paused for longer than its lease, session and timeouts. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "it needs the signals and the clock of Linux")
class PausedStandaloneTest {
  private static final Duration LEASE = Duration.ofSeconds(10);
  private static final Duration PAUSE = Duration.ofSeconds(12);
  private static final Duration WAIT = Duration.ofSeconds(60);

  @TempDir Path folder;
  private Process jvm;

  @AfterEach
  void kill() {
    jvm.destroyForcibly().onExit().join();
  }

  @Test
  @Tag("slow")
  void aRunAndAStartGoOnWhereTheyWere() throws Exception {
    launch("starting");
    pause(PAUSE);
    assertUndisturbed();
  }

  @Test
  @Tag("thorough")
  void aStopThatWaitsForARunGoesOnWaiting() throws Exception {
    launch("closing");
    pause(PAUSE);
    assertUndisturbed();
  }

  @Test
  @Tag("thorough")
  void aDebuggerMayGoStepByStep() throws Exception {
    launch("running");
    for (int step = 0; step < 8; step++) {
      pause(Duration.ofSeconds(4));
    }
    assertUndisturbed();
  }

  @Test
  @Tag("thorough")
  void aSecondMemberThatHasLeftChangesNothing() throws Exception {
    launch("running");
    guest().join().close();
    pause(PAUSE);
    assertUndisturbed();
  }

  @Test
  @Tag("thorough")
  void withASecondMemberItIsHalted() throws Exception {
    launch("running");
    try (HaNode guest = guest().join()) {
      pause(PAUSE);
      assertHalted();
    }
  }

  @Test
  @Tag("thorough")
  void withoutItsFolderItIsHalted() throws Exception {
    launch("running");
    Files.move(folder.resolve("state"), folder.resolve("gone"));
    pause(PAUSE);
    assertHalted();
  }

  @Test
  @Tag("thorough")
  void itIsHaltedAtOnceIfAnotherJvmTakesItsNameAfterThePause() throws Exception {
    launch("running");
    pause(PAUSE);
    DocumentKey key = DocumentKey.lease("local");
    LeaseDocument taken = new LeaseDocument(LeaseDocument.State.HELD, "twin", LEASE, Duration.ZERO);
    String store = "standalone://" + folder.resolve("state");
    try (ClusterClient twin =
        new StoreSettings(store, null, null, null, LEASE, Map.of()).connect()) {
      // A renewal may come between the read and the write, and the halt before the answer.
      await()
          .atMost(LEASE.dividedBy(2))
          .ignoreExceptions()
          .until(() -> {
            if (output().contains("is halted")) {
              return true;
            }
            twin.write(Transaction.of(Transaction.write(key, twin.read(key), taken)));
            return jvm.waitFor(1, TimeUnit.SECONDS);
          });
    }
    assertHalted();
  }

  private ZooKeeperNode.Builder guest() {
    return ZooKeeperNode.builder(StandaloneFolder.address(folder.resolve("state")))
        .cluster("standalone")
        .node("guest")
        .lease(LEASE)
        .companion(Companion.OFF)
        .warmup(false)
        .drainTimeout(Duration.ofSeconds(1));
  }

  private void launch(String state) throws IOException {
    jvm =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName(),
                folder.resolve("state").toString(),
                state)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile())
            .start();
    await()
        .atMost(WAIT)
        .untilAsserted(() -> assertThat(output()).contains("is now running", "is now " + state));
  }

  private String output() throws IOException {
    return Files.readString(folder.resolve("output"));
  }

  private void pause(Duration time) throws InterruptedException {
    assertThat(Signals.send("STOP", List.of(jvm.toHandle()))).isTrue();
    assertThat(jvm.waitFor(time.toMillis(), TimeUnit.MILLISECONDS)).isFalse();
    assertThat(Signals.send("CONT", List.of(jvm.toHandle()))).isTrue();
  }

  private void assertUndisturbed() throws IOException {
    jvm.getOutputStream().close();
    assertThat(jvm.onExit()).succeedsWithin(WAIT);
    assertThat(jvm.exitValue()).as(output()).isZero();
    assertThat(output())
        .containsOnlyOnce("is now running")
        .containsOnlyOnce("is now starting")
        .contains("the run has finished");
  }

  private void assertHalted() throws IOException {
    assertThat(jvm.onExit()).succeedsWithin(WAIT);
    assertThat(jvm.exitValue()).isEqualTo(79);
    assertThat(output()).contains("this JVM is halted: its lease");
  }

  /** Its work waits for the end of its input. */
  static final class Application {
    private final CountDownLatch running = new CountDownLatch(1);
    private final CountDownLatch finished = new CountDownLatch(1);
    private final String state;

    private Application(String state) {
      this.state = state;
    }

    public static void main(String[] args) throws InterruptedException {
      new Application(args[1]).live(Path.of(args[0]));
    }

    private void live(Path folder) throws InterruptedException {
      try (HaNode node =
          ZooKeeperNode.standalone(folder)
              .lease(LEASE)
              .sessionTimeout(Duration.ofSeconds(3))
              .resource(Resource.whileOpen("ledger", this::open).startTimeout(LEASE).build())
              .resource(
                  Job.fixedDelay("report", Duration.ofSeconds(1), this::run)
                      .stopTimeout(LEASE)
                      .resource(job -> job.checkpoints())
                      .build())
              .join()) {
        running.await();
        if (!state.equals("closing")) {
          finished.await();
          await().atMost(WAIT).ignoreExceptions().until(() -> node.status().problems().isEmpty());
        }
      }
    }

    private AutoCloseable open(Activation activation) throws InterruptedException {
      System.out.println("is now starting");
      if (state.equals("starting")) {
        finished.await();
      }
      activation.requireValid();
      return () -> {};
    }

    private void run(JobRun run) throws IOException {
      if (finished.getCount() == 0) {
        return;
      }
      System.out.println("is now running");
      running.countDown();
      if (state.equals("closing")) {
        await().atMost(WAIT).until(run::isAskedToEnd);
        System.out.println("is now closing");
      }
      System.in.readAllBytes();
      run.activation().checkpoints().save("after", "the pause");
      run.activation().requireValid();
      System.out.println("the run has finished");
      finished.countDown();
    }
  }
}
