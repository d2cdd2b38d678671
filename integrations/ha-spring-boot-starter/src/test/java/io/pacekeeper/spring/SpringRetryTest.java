package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.EnableRetry;
import org.springframework.retry.annotation.Recover;
import org.springframework.retry.annotation.Retryable;

/** The retries of the library Spring Retry. */
@Tag("slow")
class SpringRetryTest extends RetryAdviceContract {
  @EnableRetry
  static class WithRetries {}

  static class Mails {
    private final Work work;

    Mails(Work work) {
      this.work = work;
    }

    @Retryable(backoff = @Backoff(delayExpression = "${backoff}"))
    @HaJob(value = "mails", fixedRate = "1h", timeout = "${timeout}")
    public void send(JobRun run) throws Exception {
      work.run(run.activation());
    }
  }

  static class AsynchronousMails {
    private final Work work;

    AsynchronousMails(Work work) {
      this.work = work;
    }

    @Retryable(backoff = @Backoff(delayExpression = "${backoff}"))
    @HaJob(value = "mails", fixedRate = "1h", timeout = "${timeout}")
    public CompletableFuture<?> send(JobRun run) {
      return stageOf(work, run);
    }
  }

  @HaResource("feed")
  static class Feed {
    private final Work work;

    Feed(Work work) {
      this.work = work;
    }

    @Retryable(backoff = @Backoff(delayExpression = "${backoff}"))
    @Start
    public void start(Activation activation) throws Exception {
      work.run(activation);
    }

    @Stop
    public void stop() {}
  }

  @Override
  Class<?> job() {
    return Mails.class;
  }

  @Override
  Class<?> asynchronousJob() {
    return AsynchronousMails.class;
  }

  @Override
  Class<?> service() {
    return Feed.class;
  }

  @Override
  void enable(AnnotationConfigApplicationContext context, Duration backoff) {
    context.register(WithRetries.class);
  }

  static class RecoveringMails {
    private final Work work;

    RecoveringMails(Work work) {
      this.work = work;
    }

    @Retryable(retryFor = IOException.class)
    @HaJob(value = "mails", fixedRate = "1h")
    public void send(JobRun run) throws Exception {
      work.run(run.activation());
    }

    @Recover
    public void alert(RuntimeException e) {
      RECOVERED_INTERRUPTED.complete(Thread.currentThread().isInterrupted());
    }
  }

  private static final CompletableFuture<Boolean> RECOVERED_INTERRUPTED = new CompletableFuture<>();

  @Test
  void aRunThatEndsPolitelyRecoversWithoutAnInterrupt() {
    start(RecoveringMails.class, Duration.ZERO, "", RetryAdviceContract::endsPolitely);

    cluster.node(cluster.awaitActive("mails")).close();

    assertThat(RECOVERED_INTERRUPTED).isCompletedWithValue(false);
  }
}
