package io.pacekeeper.testkit.stops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import java.io.IOException;
import java.io.Writer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How the body of {@code whileRunning} is stopped. The body runs in real time. */
class BodyStopsTest extends StopFixture {
  private final CountDownLatch never = new CountDownLatch(1);
  private final AtomicBoolean begun = new AtomicBoolean();

  @TempDir Path folder;

  /** How a body learns of its end. */
  enum Loop {
    /** The interrupt arrives while the body works, and is still pending when the loop ends. */
    ASKS_AFTER_THE_INTERRUPT,
    ASKS_ALL_THE_TIME,
    REQUIRES_AFTER_THE_INTERRUPT
  }

  /** Runs the body on the first node, and moves the service once the body has begun. */
  private Duration stop(Resource.Body body, Duration timeout) {
    Resource.Body once =
        activation -> {
          if (begun.compareAndSet(false, true)) {
            body.run(activation);
          } else {
            never.await();
          }
        };
    String node = start(Resource.whileRunning(id, once).stopTimeout(timeout));
    await().untilTrue(begun);
    long began = System.nanoTime();
    moveFrom(node);
    return Duration.ofNanos(System.nanoTime() - began);
  }

  private Duration stop(Resource.Body body) {
    return stop(body, Duration.ofSeconds(20));
  }

  /** Like a query, this work neither ends at an interrupt nor clears it. */
  private static void workUntilInterrupted() {
    while (!Thread.currentThread().isInterrupted()) {
      Thread.onSpinWait();
    }
  }

  private static void work(Duration time) {
    for (long began = System.nanoTime(); System.nanoTime() - began < time.toNanos(); ) {
      Thread.onSpinWait();
    }
  }

  private static void loop(Loop how, Activation activation) {
    if (how != Loop.ASKS_ALL_THE_TIME) {
      workUntilInterrupted();
    }
    if (how == Loop.REQUIRES_AFTER_THE_INTERRUPT) {
      activation.requireValid();
    }
    while (activation.isValid()) {
      Thread.onSpinWait();
    }
  }

  /** An interrupt closes the channel, and what is in the buffer is lost. */
  private Writer index() throws IOException {
    return Channels.newWriter(FileChannel.open(folder.resolve("index"), CREATE, APPEND), UTF_8);
  }

  @ParameterizedTest
  @EnumSource
  void aBodyThatWasToldOfTheEndFlushesItsFile(Loop how) {
    stop(activation -> {
      try (Writer out = index()) {
        out.write("entry");
        try {
          loop(how, activation);
        } finally {
          work(Duration.ofMillis(100));
        }
      }
    });

    assertThat(folder.resolve("index")).hasContent("entry");
    assertThat(warnings).isEmpty();
  }

  @Test
  @Tag("slow")
  void aBodyWhoseLastTurnOutlastsTheTimeForItsCleanUpStillFlushesItsFile() {
    stop(activation -> {
      try (Writer out = index()) {
        workUntilInterrupted();
        work(Duration.ofMillis(2_700));
        out.write("entry " + activation.isValid());
        work(Duration.ofMillis(100));
      }
    });

    assertThat(folder.resolve("index")).hasContent("entry false");
  }

  @Test
  void aBlockedBodyIsInterruptedAtOnceAndThatIsNoWarning() {
    assertThat(stop(activation -> never.await())).isLessThan(Duration.ofSeconds(2));
    assertThat(warnings).isEmpty();
  }

  @Test
  void anotherThreadThatAsksTheActivationDoesNotTakeTheInterruptFromTheBody() {
    Duration took =
        stop(activation -> {
          var watching = new Thread(() -> loop(Loop.ASKS_ALL_THE_TIME, activation));
          watching.start();
          never.await();
        });

    assertThat(took).isLessThan(Duration.ofSeconds(2));
  }

  @Test
  @Tag("slow")
  void aCleanUpThatBlocksIsInterruptedAfterTwoAndAHalfSeconds() {
    assertThat(stop(this::blockInTheCleanUp))
        .isBetween(Duration.ofMillis(2_500), Duration.ofMillis(4_900));
  }

  @Test
  void aCleanUpThatBlocksIsInterruptedAfterHalfOfAShortTimeout() {
    assertThat(stop(this::blockInTheCleanUp, Duration.ofMillis(600)))
        .isBetween(Duration.ofMillis(300), Duration.ofMillis(2_400));
    assertThat(warnings).singleElement().asString().contains("is interrupted", "whileOpen");
  }

  private void blockInTheCleanUp(Activation activation) throws InterruptedException {
    loop(Loop.ASKS_AFTER_THE_INTERRUPT, activation);
    never.await();
  }

  @Test
  void aShardThatNoLongerOwnsAKeyKeepsItsInterrupt() {
    var kept = new CompletableFuture<Boolean>();
    Resource.Body body =
        shard -> {
          begun.set(true);
          workUntilInterrupted();
          kept.complete(!shard.owns("acme") && Thread.interrupted());
        };
    cluster.start(node -> node.resource(Resource.whileRunning(id, body).shards(1).build()));
    cluster.await(begun::get);

    cluster.admin().disable(id).apply();
    cluster.await(kept::isDone);

    assertThat(kept).isCompletedWithValue(true);
  }

  @Test
  void aBodyThatHasTakenItsInterruptItselfGetsNoOther() {
    stop(
        activation -> {
          try (Writer out = index()) {
            try {
              never.await();
            } catch (InterruptedException e) {
              out.write("entry " + activation.isValid());
            }
            work(Duration.ofMillis(1_200));
          }
        },
        Duration.ofSeconds(2));

    assertThat(folder.resolve("index")).hasContent("entry false");
  }

  @Test
  void onlyTheFirstAnswerClearsTheInterrupt() {
    var kept = new CompletableFuture<Boolean>();
    stop(
        activation -> {
          loop(Loop.ASKS_AFTER_THE_INTERRUPT, activation);
          workUntilInterrupted();
          kept.complete(!activation.isValid() && Thread.interrupted());
        },
        Duration.ofMillis(200));

    assertThat(kept).succeedsWithin(0, TimeUnit.SECONDS).isEqualTo(true);
  }

  @Test
  void theLogWarnsOfWritesThatTheInterruptHasCost() {
    stop(activation -> {
      try (Writer out = index()) {
        out.write("entry");
        workUntilInterrupted();
      }
    });

    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("threw while it stopped", "ClosedByInterruptException");
  }

  @Test
  void theLogWarnsOfACloseThatFailsBehindAnInterrupt() {
    AutoCloseable full =
        () -> {
          throw new IOException("the disk is full");
        };
    stop(activation -> {
      try (full) {
        never.await();
      }
    });

    assertThat(warnings).singleElement().asString().contains("the disk is full");
  }
}
