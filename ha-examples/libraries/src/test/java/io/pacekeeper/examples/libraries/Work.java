package io.pacekeeper.examples.libraries;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/** Stands for the work of an application. */
final class Work {
  private Work() {}

  /** Takes this long, and neither notices nor clears an interrupt, like a call of JDBC. */
  static void forMillis(long millis) {
    new CompletableFuture<Boolean>().completeOnTimeout(true, millis, MILLISECONDS).join();
  }

  /** Takes a minute, unless an interrupt ends it. */
  static void untilInterrupted() {
    try {
      assertThat(new CountDownLatch(1).await(60, SECONDS)).isFalse();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
