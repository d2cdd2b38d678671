package io.pacekeeper.runtime.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.runtime.lease.Whereabouts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a halt is told of the resources. */
class WhereaboutsTest extends OperationRunnerFixture {
  private final Whereabouts whereabouts = runner.whereabouts();
  private final CompletableFuture<Boolean> answer = new CompletableFuture<>();

  @AfterEach
  void release() {
    answer.complete(true);
  }

  private void query() {
    answer.join();
  }

  private void idle() {
    answer.join();
  }

  private void flush() throws InterruptedException {
    new CountDownLatch(1).await();
  }

  private void refuse() {
    throw new IllegalStateException("the file is locked");
  }

  private void startWithStop(String id, AutoCloseable stop) throws InterruptedException {
    runner.add(Resource.whileOpen(id, activation -> stop).build());
    assertThat(result(start(id, 1))).isNull();
  }

  private void awaitPlace(String resource, String pattern) {
    await()
        .pollInterval(Duration.ofMillis(5))
        .untilAsserted(() -> assertThat(whereabouts.places(resource)).matches(pattern));
  }

  @Test
  void aStopThatHangsComesFirstAmongManyAndSaysWhere() throws Exception {
    for (int i = 1; i <= 6; i++) {
      startWithStop("a" + i, () -> {});
    }
    startWithStop("zebra", this::query);

    run(Operation.STOP, "zebra", 1);

    assertThat(whereabouts.active()).isEqualTo("zebra, a1, a2, a3, a4 and 2 more");
    awaitPlace(
        null,
        "the stop of zebra is at .*Test.query\\(WhereaboutsTest.java:\\d+\\), in java.util.concurrent.CompletableFuture.join");
  }

  @Test
  void aBodyIsShownAndNotTheStopThatWaitsForItNorAnotherShard() throws Exception {
    Resource.Body body =
        activation -> {
          if (activation.instance() == 1) {
            query();
          } else {
            idle();
          }
        };
    runner.add(Resource.whileRunning("feed", body).build());
    for (int i = 0; i < 3; i++) {
      assertThat(result(start("feed:" + i, 1))).isNull();
    }

    run(Operation.STOP, "feed:1", 1);

    awaitPlace("feed:1", "the run of feed:1 is at .*Test.query.*");
    awaitPlace("feed:0", "the run of feed:0 is at .*Test.idle.*");
  }

  @Test
  void aStopThatItsTimeoutHasEndedIsShownWhereItWaited() throws Exception {
    startWithStop("books", this::flush);
    long stop = run(Operation.STOP, "books", 1);
    awaitPlace("books", ".*CountDownLatch.await");

    runner.interrupt(stop);

    assertThat(mailbox.poll(10, TimeUnit.SECONDS)).isNotNull();
    assertThat(whereabouts.places("books")).matches("the stop of books timed out at .*flush.*");
  }

  @Test
  void aStopThatThrewIsShownWhereItDidUntilTheNextOperation() throws Exception {
    startWithStop(
        "books",
        () -> {
          if (!answer.isDone()) {
            refuse();
          }
        });

    assertThat(result(stop("books", 1))).contains("locked");
    assertThat(whereabouts.places("books")).matches("the stop of books threw at .*Test.refuse.*");

    answer.complete(true);
    assertThat(result(stop("books", 1))).isNull();
    assertThat(whereabouts.active() + whereabouts.places(null)).isEmpty();
  }
}
