package com.example.waiting;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ServiceTimer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Waits of an application. They are in a package of their own, because a node ignores its own. */
public final class Waits {
  private Waits() {}

  /** Lets the time of the test pass until an interrupt, which then hits the given wait. */
  public static void afterTheInterrupt(ServiceTimer timer, Duration atMost, Runnable waits) {
    try {
      timer.pause(atMost);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      waits.run();
    }
  }

  public static void forAFuture() {
    try {
      new CompletableFuture<Boolean>().get();
    } catch (InterruptedException | ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  public static void briefly() throws Exception {
    new CompletableFuture<Boolean>().get(1, TimeUnit.MILLISECONDS);
  }

  public static void forALatch() {
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Begins a task that ignores the interrupt of a stop. The next one is from the end of its JVM.
   */
  public static AutoCloseable inATaskForEver(Activation activation) {
    var _ =
        activation
            .timer()
            .schedule(
                Duration.ZERO,
                () -> {
                  for (int interrupts = 0; interrupts < 2; ) {
                    try {
                      activation.timer().pause(Duration.ofDays(1));
                    } catch (InterruptedException e) {
                      interrupts++;
                    }
                  }
                });
    return () -> {};
  }
}
