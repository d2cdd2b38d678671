package io.pacekeeper.runtime.operation;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class SystemTimerTest {
  private final AtomicInteger missing = new AtomicInteger();
  private final List<Thread> threads = new CopyOnWriteArrayList<>();

  @AutoClose
  private final SystemTimer timer =
      new SystemTimer(
          "shop",
          Duration.ofMinutes(1),
          thread -> {
            if (missing.getAndDecrement() > 0) {
              throw new OutOfMemoryError("no thread");
            }
            threads.add(thread);
            thread.start();
          });

  @Test
  void waitingTasksShareOneThreadAndEndWithTheNode() throws Exception {
    List<Future<?>> tasks = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      tasks.add(timer.schedule(Duration.ofHours(1), () -> {}));
    }

    timer.close();

    assertThat(tasks).allMatch(Future::isCancelled);
    assertThat(threads).hasSize(1);
    threads.get(0).join(30_000);
    assertThat(threads).noneMatch(Thread::isAlive);
  }

  @Test
  void aTaskWithoutAThreadIsRefusedOrRunsLater() throws Exception {
    missing.set(1);
    assertThatThrownBy(() -> timer.schedule(Duration.ZERO, () -> {}).get())
        .isInstanceOf(OutOfMemoryError.class);
    Future<?> later = timer.schedule(Duration.ofHours(1), () -> {});
    missing.set(1);

    timer.schedule(Duration.ofMillis(5), () -> {}).get(30, SECONDS);

    assertThat(later.isDone()).isFalse();
  }

  @Test
  void aRunGetsTheClassLoaderButNoThreadLocalsEvenIfThreadsAreShort() throws Exception {
    ThreadLocal<String> tenant = new InheritableThreadLocal<>();
    ClassLoader application = new ClassLoader() {};
    FutureTask<Future<?>> first =
        new FutureTask<>(() -> {
          tenant.set("inherited");
          return timer.schedule(Duration.ZERO, () -> {});
        });
    Thread caller = new Thread(first);
    caller.setContextClassLoader(application);
    caller.start();
    first.get(30, SECONDS).get(30, SECONDS);

    for (int run = 0; run < 2; run++) {
      missing.set(2 * run);
      timer
          .runs()
          .submit(() -> {
            assertThat(tenant.get()).isNull();
            assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(application);
            assertThat(timer.threads().isCurrent()).isTrue();
            tenant.set("forgotten");
          })
          .get(30, SECONDS);
    }
  }

  @Test
  void aRunTakesTheThreadThatWasStartedForIt() throws Exception {
    CompletableFuture<Thread> used = new CompletableFuture<>();

    timer.runs().prepare();
    timer.runs().submit(() -> used.complete(Thread.currentThread())).get(30, SECONDS);

    assertThat(threadsOfRuns()).containsExactly(used.join());
  }

  @Test
  void aThreadWhoseRunIsLateEndsAndIsReplaced() throws Exception {
    timer.runs().prepare();
    await()
        .atMost(30, SECONDS)
        .until(() ->
            threadsOfRuns().stream()
                .anyMatch(thread -> thread.getState() == Thread.State.TERMINATED));

    timer.runs().submit(() -> {}).get(30, SECONDS);

    assertThat(threadsOfRuns()).hasSize(2);
  }

  @Test
  void runsThatBeginTogetherDoNotWaitForEachOther() throws Exception {
    Phaser all = new Phaser(50);
    for (int i = 0; i < 20; i++) {
      timer.runs().prepare();
    }

    for (int i = 0; i < 50; i++) {
      var _ = timer.runs().submit(all::arriveAndAwaitAdvance);
    }

    assertThat(all.awaitAdvanceInterruptibly(0, 30, SECONDS)).isEqualTo(1);
  }

  @Test
  void aRunBeginsWhateverTheFirstStartOfItsThreadThrows() throws Exception {
    AtomicInteger starts = new AtomicInteger();
    RunThreads runs =
        new RunThreads(
            timer,
            task -> {
              if (starts.incrementAndGet() == 1) {
                throw new IllegalStateException("no thread");
              }
              timer.threads().startAlone(task);
            },
            RunThreads.KEEP_UNUSED);

    runs.submit(() -> {}).get(30, SECONDS);

    assertThat(starts).hasValue(2);
  }

  private List<Thread> threadsOfRuns() {
    return threads.stream().filter(thread -> thread.getName().endsWith("-run")).toList();
  }

  @Test
  void longStopsDoNotNeedTheThreadsOfOtherOperations() throws Exception {
    Effect.RunOperation stop =
        new Effect.RunOperation(
            1,
            Operation.STOP,
            "job",
            new Effect.Grant(Role.STARTED, 1, true),
            "",
            new Callback.LongStop(Duration.ofMinutes(1)),
            null,
            OperationDefinition.DEFAULT_TIMEOUT);
    CompletableFuture<Boolean> second = new CompletableFuture<>();
    try (OperationThreads one = new OperationThreads("shop", 1, Duration.ofMinutes(1))) {
      one.of(stop).execute(second::join);
      one.of(stop).execute(() -> second.complete(one.isCurrent()));

      assertThat(second.get(30, SECONDS)).isTrue();
    }
  }
}
