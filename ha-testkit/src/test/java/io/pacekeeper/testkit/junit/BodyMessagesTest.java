package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What the log and the status say of code that hands its work to other threads. */
@Isolated
class BodyMessagesTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(1);
  @AutoClose private final Warnings warnings = new Warnings();

  /** Like the annotation of Micronaut, whose generated subclass overrides the method. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Async {}

  public static class Reports {
    @Async
    @HaJob(value = "report", fixedRate = "1h")
    public void report() {}

    @Async
    @HaJob(value = "export", fixedRate = "1h")
    public CompletionStage<?> export() {
      return CompletableFuture.completedStage(true);
    }
  }

  @HaResource("feed")
  public static class Feed {
    @Start
    public void start() {}

    @Async
    @Stop
    public void stop() {}
  }

  private void stopABodyThatThrows(Function<InterruptedException, RuntimeException> wrapping) {
    Runnable body =
        () -> {
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            throw wrapping.apply(e);
          }
        };
    cluster.start(node -> node.resource(Resource.whileRunning("feed", body).build()));
    cluster.node(cluster.awaitActive("feed")).close();
  }

  @Test
  void aBodyThatWrapsItsInterruptHasLostNothing() {
    stopABodyThatThrows(IllegalStateException::new);

    assertThat(warnings.containing("its last writes may be lost")).isEmpty();
  }

  @Test
  void aFlushThatTheInterruptHasEndedIsStillReported() {
    stopABodyThatThrows(interrupt -> new UncheckedIOException(new IOException("flush", interrupt)));

    assertThat(warnings.containing("its last writes may be lost")).hasSize(1);
  }

  @Test
  void aBodyThatReturnsIsToldOfWhileOpenAndNoMonitorIsBlamed() {
    AtomicBoolean first = new AtomicBoolean(true);
    Resource.Body subscribes =
        activation -> {
          if (!first.getAndSet(false)) {
            new CountDownLatch(1).await();
          }
        };
    cluster.start(node -> node.resource(Resource.whileRunning("feed", subscribes).build()));
    cluster.await(() -> !cluster.node("node1").status().failures().isEmpty());
    cluster.advance(ofSeconds(10));

    assertThat(cluster.node("node1").status().diagnosis().orElseThrow().cause())
        .contains("feed has failed on node1: it returned before it was stopped", "use whileOpen")
        .doesNotContain("monitor");
  }

  @Test
  void aJobThatAFrameworkRunsOnAnotherThreadIsRefused() {
    Reports intercepted =
        new Reports() {
          @Override
          public void report() {}
        };

    assertThatThrownBy(() -> Job.annotated(intercepted))
        .hasMessageContainingAll("Reports.report returns before it has run", "remove @Async");
  }

  @Test
  void aJobWithAsyncIsAcceptedWithAStageOrWithoutAFramework() {
    Reports intercepted =
        new Reports() {
          @Override
          public CompletionStage<?> export() {
            return CompletableFuture.completedStage(false);
          }
        };

    assertThat(Job.annotated(intercepted)).hasSize(2);
    assertThat(Job.annotated(new Reports())).hasSize(2);
  }

  @Test
  void anOperationThatAFrameworkRunsOnAnotherThreadIsRefused() {
    Feed intercepted =
        new Feed() {
          @Override
          public void stop() {}
        };

    assertThatThrownBy(() -> cluster.start(node -> node.resource(intercepted)))
        .hasMessageContaining("Feed.stop returns before it has run");
  }
}
