package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.resilience4j.retry.RetryConfig;
import io.github.resilience4j.retry.RetryRegistry;
import io.github.resilience4j.retry.annotation.Retry;
import io.github.resilience4j.spring6.fallback.FallbackDecorators;
import io.github.resilience4j.spring6.fallback.FallbackExecutor;
import io.github.resilience4j.spring6.retry.configure.RetryAspect;
import io.github.resilience4j.spring6.retry.configure.RetryConfigurationProperties;
import io.github.resilience4j.spring6.spelresolver.SpelResolver;
import io.github.resilience4j.spring6.timelimiter.configure.TimeLimiterAspect;
import io.github.resilience4j.spring6.timelimiter.configure.TimeLimiterConfigurationProperties;
import io.github.resilience4j.timelimiter.TimeLimiterConfig;
import io.github.resilience4j.timelimiter.TimeLimiterRegistry;
import io.github.resilience4j.timelimiter.annotation.TimeLimiter;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.EnableAspectJAutoProxy;

/** The retries and time limits of Resilience4j, which follows a stage on threads of its own. */
@Tag("slow")
class Resilience4jTest extends RetryAdviceContract {
  @EnableAspectJAutoProxy
  static class WithAspects {}

  static class Mails {
    private final Work work;

    Mails(Work work) {
      this.work = work;
    }

    @Retry(name = "retry")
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

    @Retry(name = "retry")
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

    @Retry(name = "retry")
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

  @HaResource("feed")
  static class AsynchronousFeed {
    private final Work work;

    AsynchronousFeed(Work work) {
      this.work = work;
    }

    @Retry(name = "retry")
    @Start
    public CompletionStage<?> start(Activation activation) throws Exception {
      work.run(activation);
      return CompletableFuture.completedFuture(true);
    }

    @Stop
    public void stop() {}
  }

  @HaResource("feed")
  static class CheckedFeed extends Feed {
    private final AtomicInteger checks = new AtomicInteger();

    CheckedFeed(Work work) {
      super(work);
    }

    @Retry(name = "retry")
    @Monitor(interval = "10s")
    public CompletionStage<Boolean> works() {
      return checks.incrementAndGet() % 2 == 1
          ? CompletableFuture.failedFuture(new IOException("a lost packet"))
          : CompletableFuture.completedFuture(true);
    }
  }

  @HaResource("feed")
  static class LimitedFeed {
    private final Work work;

    LimitedFeed(Work work) {
      this.work = work;
    }

    @Start
    public void start(Activation activation) throws Exception {
      work.run(activation);
    }

    @TimeLimiter(name = "limit")
    @Stop
    public CompletionStage<?> stop() {
      return CompletableFuture.runAsync(
          () -> CLOSED.set(true), CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS));
    }
  }

  @HaResource("feed")
  static class SlowFeed {
    private final Work work;

    SlowFeed(Work work) {
      this.work = work;
    }

    @Retry(name = "retry")
    @TimeLimiter(name = "limit")
    @Start
    public CompletionStage<?> start(Activation activation) throws Exception {
      work.run(activation);
      return CompletableFuture.runAsync(
          () -> {}, CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS));
    }

    @Stop
    public void stop() {}
  }

  private static final AtomicBoolean CLOSED = new AtomicBoolean();

  @Override
  void enable(AnnotationConfigApplicationContext context, Duration backoff) {
    SpelResolver names = (method, arguments, name) -> name;
    var fallbacks = new FallbackExecutor(names, new FallbackDecorators(List.of()));
    var retries = RetryRegistry.of(RetryConfig.custom().waitDuration(backoff).build());
    var limits =
        TimeLimiterRegistry.of(
            TimeLimiterConfig.custom().timeoutDuration(Duration.ofMillis(10)).build());
    context.register(WithAspects.class);
    context.registerBean(
        RetryAspect.class,
        () ->
            new RetryAspect(
                new RetryConfigurationProperties(), retries, null, fallbacks, names, null));
    context.registerBean(
        TimeLimiterAspect.class,
        () ->
            new TimeLimiterAspect(
                limits, new TimeLimiterConfigurationProperties(), null, fallbacks, names, null));
  }

  private void failsAtFirst(Activation activation) throws IOException {
    if (attempts.get() == 1) {
      throw new IOException("no route");
    }
  }

  @Test
  void anAsynchronousStartIsRetried() {
    start(AsynchronousFeed.class, Duration.ofMillis(1), "", this::failsAtFirst);

    String node = cluster.awaitActive("feed");

    assertThat(cluster.node(node).status().failures()).isEmpty();
    assertThat(attempts).hasValue(2);
  }

  @Test
  void aStartThatTimesOutInItsBackoffMovesOnAndHaltsNothing() {
    start(AsynchronousFeed.class, Duration.ofMinutes(10), "", this::failsAtFirst);

    cluster.advance(Duration.ofMinutes(1));

    assertThat(cluster.activeOn("feed")).hasSize(1);
    assertThat(attempts).hasValue(2);
  }

  @Test
  void aRetryAfterATimeLimitOpensNoSecondCopy() {
    start(SlowFeed.class, Duration.ofMillis(1), "", activation -> {});

    cluster.awaitActive("feed");

    assertThat(attempts).hasValue(1);
  }

  @Test
  void anAsynchronousMonitorIsRetried() {
    start(CheckedFeed.class, Duration.ofMillis(1), "", activation -> {});

    cluster.advance(Duration.ofMinutes(1));

    assertThat(cluster.node("node1").status().failures()).isEmpty();
  }

  @Test
  void aTimeLimitDoesNotEndAStopWhoseWorkGoesOn() {
    start(LimitedFeed.class, Duration.ofMillis(1), "", activation -> {});

    cluster.admin().disable("feed").applyAndWait(Duration.ofMinutes(1));

    assertThat(CLOSED).isTrue();
  }
}
