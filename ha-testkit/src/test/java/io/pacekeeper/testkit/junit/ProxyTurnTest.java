package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.runtime.operation.ProxyThread;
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

    threads.execute(
        () -> {
          Thread proxy = new ProxyThread(method, "-advice");
          proxy.start();
          Uninterruptibles.joinUninterruptibly(proxy, ofSeconds(30));
        });

    assertThat(done).isTrue();
  }
}
