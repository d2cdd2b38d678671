package io.pacekeeper.runtime.operation;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** How a thread that was started for a run gets that run. */
class RunThreadsTest {
  private final List<Thread> threads = new CopyOnWriteArrayList<>();

  @AutoClose
  private final SystemTimer timer = new SystemTimer("shop", Duration.ofMinutes(1), Thread::start);

  @AutoClose
  private final RunThreads runs = new RunThreads(timer, this::start, Duration.ofHours(1));

  @Test
  void waitingThreadsBeginTheirRunsWithoutTakingTurnsAtTheLock() throws Exception {
    prepare(20);
    CountDownLatch begun = new CountDownLatch(20);

    synchronized (runs) {
      for (int i = 0; i < 20; i++) {
        var _ = runs.submit(begun::countDown);
      }

      assertThat(begun.await(30, SECONDS)).isTrue();
    }
    assertThat(threads).hasSize(20);
  }

  @Test
  void anInterruptOfAWaitingThreadDoesNotReachItsRun() throws Exception {
    prepare(1);
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();

    threads.get(0).interrupt();
    var _ = runs.submit(() -> interrupted.complete(Thread.interrupted()));

    assertThat(interrupted.get(30, SECONDS)).isFalse();
  }

  @Test
  void waitingThreadsEndWithTheNode() {
    prepare(3);

    runs.close();

    await().atMost(30, SECONDS).until(() -> threads.stream().noneMatch(Thread::isAlive));
  }

  @Test
  void eachRunHappensOnceAlthoughThreadsGiveUpAtThatMoment() throws Exception {
    RunThreads impatient = new RunThreads(timer, this::start, Duration.ZERO);
    AtomicInteger count = new AtomicInteger();

    for (int i = 0; i < 100; i++) {
      impatient.prepare();
      impatient.prepare();
      impatient.submit(count::incrementAndGet).get(30, SECONDS);
    }

    assertThat(count).hasValue(100);
  }

  private void prepare(int count) {
    for (int i = 0; i < count; i++) {
      runs.prepare();
    }
    await()
        .atMost(30, SECONDS)
        .until(() -> threads.stream().filter(RunThreadsTest::waits).count() == count);
  }

  private static boolean waits(Thread thread) {
    return thread.getState() == Thread.State.TIMED_WAITING;
  }

  private void start(Runnable work) {
    Thread thread = new Thread(work);
    threads.add(thread);
    thread.start();
  }
}
