package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.runtime.operation.ProxyThread;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A method with Spring's advice works on a proxy, while the thread of its task only waits. */
class ProxyTurnTest {
  @AutoClose
  private final TurnThreads threads =
      new TurnThreads("node1", ofSeconds(30), ofSeconds(30), future -> {});

  @Test
  void theTestWaitsForABusyProxyWhileASaveIsOpen() {
    AtomicBoolean done = new AtomicBoolean();
    Runnable method =
        () -> {
          long end = System.nanoTime() + ofMillis(200).toNanos();
          threads.saveBegins();
          while (System.nanoTime() - end < 0) {
            Thread.onSpinWait();
          }
          done.set(true);
        };

    threads.execute(() -> {
      Thread proxy = new ProxyThread(method, "-advice");
      proxy.start();
      Uninterruptibles.joinUninterruptibly(proxy, ofSeconds(30));
    });

    assertThat(done).isTrue();
  }

  @Test
  void aTaskThatReturnsWhileItsProxyIsPausedIsCountedOutOnce() throws Exception {
    CompletableFuture<Thread> task = new CompletableFuture<>();
    FutureTask<Boolean> pause =
        new FutureTask<>(() -> {
          threads.park(new CompletableFuture<>());
          return true;
        });
    CompletableFuture<Thread> proxy = new CompletableFuture<>();
    threads.execute(() -> {
      task.complete(Thread.currentThread());
      proxy.complete(new ProxyThread(pause, "-advice"));
      proxy.join().start();
      assertThatThrownBy(pause::get).isInstanceOf(InterruptedException.class);
    });
    task.join().interrupt();
    threads.awaitInterrupted();
    proxy.join().interrupt();
    assertThatThrownBy(() -> pause.get(30, SECONDS)).hasCauseInstanceOf(InterruptedException.class);

    // Until the next interrupt, the count of hanging tasks would hide a wrong count.
    threads.interrupted();
    AtomicBoolean done = new AtomicBoolean();
    threads.execute(() -> {
      var _ = Uninterruptibles.awaitUninterruptibly(new CountDownLatch(1), ofMillis(200));
      done.set(true);
    });

    assertThat(done).as("the test has waited for the next task").isTrue();
  }
}
