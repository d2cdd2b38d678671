package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A task that is interrupted in a pause gets its turn before the test goes on. */
class InterruptedTurnTest {
  /** The task has to wake up just while the test holds the lock, which is rare. */
  private static final int ROUNDS = 20_000;

  @AutoClose
  private final TurnThreads threads =
      new TurnThreads("node1", ofSeconds(30), ofSeconds(30), future -> {});

  @Test
  void theTestWaitsForATaskThatWasInterruptedInAPause() {
    for (int round = 0; round < ROUNDS; round++) {
      CompletableFuture<Thread> task = new CompletableFuture<>();
      AtomicBoolean ended = new AtomicBoolean();
      threads.execute(() -> {
        task.complete(Thread.currentThread());
        try {
          threads.park(new CompletableFuture<>());
        } catch (InterruptedException e) {
          ended.set(true);
        }
      });

      task.join().interrupt();
      threads.awaitInterrupted();

      assertThat(ended).as("the task has ended in round %d", round).isTrue();
    }
  }
}
