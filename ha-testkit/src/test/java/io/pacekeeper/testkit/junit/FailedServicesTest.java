package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** What would halt a JVM, or run a service twice, fails a test instead. */
class FailedServicesTest {
  private final AtomicInteger payments = new AtomicInteger();
  private final List<ScheduledExecutorService> timers = new CopyOnWriteArrayList<>();

  private static Resource stoppedBy(AutoCloseable stop) {
    return Resource.whileOpen("ledger", activation -> stop, opened -> true)
        .monitor(Duration.ofSeconds(10), Duration.ofSeconds(10))
        .build();
  }

  @Test
  void aStopThatFailsFailsTheTestWithItsReason() {
    AutoCloseable broken =
        () -> {
          throw new IllegalStateException("the file is locked");
        };
    TestCluster cluster = TestCluster.inMemory(2);
    cluster.start(node -> node.resource(stoppedBy(broken)));
    String first = cluster.awaitActive("ledger");
    assertThatThrownBy(() -> cluster.failMonitor("ledger"))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith(first + " would have halted its JVM: ")
        .hasMessageContaining("the file is locked");
    assertThat(cluster.awaitMove("ledger", first)).isNotEqualTo(first);
    assertThatThrownBy(cluster::close)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("the file is locked");
  }

  @Test
  void aRunThatOutlastsItsNodeFailsTheTestWithItsOwnFrame() {
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    Job job = Job.fixedDelay("import", Duration.ofDays(1), run -> answer.join());
    TestCluster cluster = new TestCluster(1, new MemoryWorld(Duration.ofMillis(50)));
    cluster.start(node -> node.resource(job.build()));
    cluster.await(() -> answer.getNumberOfDependents() > 0);

    assertThatThrownBy(cluster::close)
        .hasMessageContaining("the run of import is at " + getClass().getName())
        .hasMessageContaining("in java.util.concurrent.CompletableFuture.join");
    answer.complete(true);
  }

  @Test
  void aStopThatHangsFailsTheTestWithItsReason() {
    CountDownLatch never = new CountDownLatch(1);
    AutoCloseable hanging =
        () -> {
          while (true) {
            try {
              never.await();
              return;
            } catch (InterruptedException e) {
              // It takes no notice.
            }
          }
        };
    TestCluster cluster = new TestCluster(2, new MemoryWorld(Duration.ofMillis(50)));
    cluster.start(node -> node.resource(stoppedBy(hanging)));
    String first = cluster.awaitActive("ledger");
    assertThatThrownBy(
            () -> {
              cluster.failMonitor("ledger");
              cluster.awaitMove("ledger", first);
            })
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith(first + " would have halted its JVM: ")
        .hasMessageContaining("the stop of ledger timed out at " + getClass().getName());
    never.countDown();
    cluster.close();
  }

  @Test
  void aServiceThatRunsTwiceIsFound() {
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      cluster.start(node ->
          node.resource(
                  Resource.whileOpen("ledger", activation -> () -> {}).cloned(clone -> {}).build())
              .resource(Resource.whileOpen("mail", activation -> () -> {}).build()));
      cluster.await(() -> cluster.activeOn("ledger").size() == 2);
      assertThatThrownBy(cluster::assertAtMostOneActive)
          .isInstanceOf(AssertionError.class)
          .hasMessageContaining("ledger was active on node1 (since ")
          .hasMessageContaining(" at the same time. ledger is a clone");
      assertThatCode(() -> cluster.assertAtMostOneActive("mail")).doesNotThrowAnyException();
    }
  }

  @Test
  void onlyPromotedInstancesCountForAPromotableService() {
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      cluster.start(node -> node.resource(Replica.resource()));
      cluster.await(() -> cluster.activeOn("store").size() == 2);
      cluster.advance(Duration.ofSeconds(10));
      cluster.assertAtMostOneActive();
    }
  }

  @Test
  void aServiceThatGoesOnAfterItsStopIsFound() {
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      cluster.start(node -> node.resource(billing(cluster, false)));
      String first = cluster.awaitActive("billing");
      cluster.await(() -> payments.get() > 0);
      cluster.assertAtMostOneActive();
      cluster.node(first).release("billing");
      cluster.awaitMove("billing", first);
      int before = payments.get();
      cluster.await(() -> payments.get() > before + 10);
      assertThatThrownBy(cluster::assertAtMostOneActive)
          .isInstanceOf(AssertionError.class)
          .hasMessageStartingWith("billing worked on " + first + " at ");
    }
  }

  @Test
  void whatIsLeftOfAKilledNodeDoesNotCount() {
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      cluster.start(node -> node.resource(billing(cluster, true)));
      String first = cluster.awaitActive("billing");
      cluster.await(() -> payments.get() > 0);
      cluster.crash(first);
      cluster.awaitMove("billing", first);
      int before = payments.get();
      cluster.await(() -> payments.get() > before + 10);
      cluster.assertAtMostOneActive();
    }
  }

  @RepeatedTest(5)
  void workAtTheMomentOfAKillDoesNotCount() {
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      Resource.Body busy =
          activation -> {
            while (!Thread.currentThread().isInterrupted()) {
              cluster.expectActive("billing");
              payments.incrementAndGet();
            }
          };
      cluster.start(node -> node.resource(Resource.whileRunning("billing", busy).build()));
      String first = cluster.awaitActive("billing");
      cluster.await(() -> payments.get() > 0);

      cluster.crash(first);

      cluster.assertAtMostOneActive();
    }
  }

  /** Returns a service that pays every millisecond, and may forget to end that. */
  private Resource billing(TestCluster cluster, boolean stops) {
    return Resource.whileOpen(
            "billing",
            activation -> {
              ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
              var _ =
                  timer.scheduleAtFixedRate(
                      () -> {
                        cluster.expectActive("billing");
                        payments.incrementAndGet();
                      },
                      0,
                      1,
                      TimeUnit.MILLISECONDS);
              timers.add(timer);
              return () -> {
                if (stops) {
                  timer.shutdown();
                  timer.awaitTermination(1, TimeUnit.SECONDS);
                }
              };
            })
        .build();
  }

  @AfterEach
  void endTimers() {
    timers.forEach(ExecutorService::shutdownNow);
  }
}
