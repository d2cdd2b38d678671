package io.pacekeeper.spring;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.InstanceOfAssertFactories.THROWABLE;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.testkit.junit.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** What holds for any advice that retries. Each subclass brings the beans of one real library. */
abstract class RetryAdviceContract {
  private static final Duration SHORT_BACKOFF = ofMillis(1);
  private static final Duration LONG_BACKOFF = ofMinutes(10);

  @RegisterExtension final Contexts contexts = new Contexts();
  @AutoClose final TestCluster cluster = TestCluster.inMemory(2);
  final AtomicInteger attempts = new AtomicInteger();

  /** What the advised method does. */
  @FunctionalInterface
  interface Work {
    void run(Activation activation) throws Exception;
  }

  /** Turns the advice on, with at least three attempts and this backoff. */
  abstract void enable(AnnotationConfigApplicationContext context, Duration backoff);

  /** A bean with the hourly job {@code mails}, whose timeout is the property {@code timeout}. */
  abstract Class<?> job();

  /** The same job, which returns a future. */
  abstract Class<?> asynchronousJob();

  /** A bean with the service {@code feed}, whose start has the advice. */
  abstract Class<?> service();

  static CompletableFuture<Boolean> stageOf(Work work, JobRun run) {
    try {
      work.run(run.activation());
      return CompletableFuture.completedFuture(true);
    } catch (Exception e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Starts a cluster, and waits for the first attempt. */
  final void start(Class<?> bean, Duration backoff, String timeout, Work work) {
    Work counted =
        activation -> {
          attempts.incrementAndGet();
          work.run(activation);
        };
    contexts
        .with("timeout=" + timeout, "backoff=" + backoff.toMillis())
        .start(context -> {
          enable(context, backoff);
          context.registerBean(Work.class, () -> counted);
          context.register(bean);
        });
    Resource resource = contexts.resources().get(0);
    cluster.start(node -> node.resource(resource));
    cluster.await(() -> attempts.get() > 0);
  }

  private JobStatus.Run lastRun() {
    cluster.advance(ofSeconds(1));
    return JobStatus.of(cluster.admin().checkpoints("mails").get(0).values())
        .map(JobStatus::last)
        .orElseThrow();
  }

  private void failsTwice(Activation activation) throws IOException {
    if (attempts.get() <= 2) {
      throw new IOException("the provider is busy");
    }
  }

  static void endsPolitely(Activation activation) throws InterruptedException {
    while (true) {
      ((JobRun) activation).throwIfAskedToEnd();
      activation.timer().pause(ofSeconds(1));
    }
  }

  private static void sleeps(Activation activation) throws InterruptedException {
    activation.timer().pause(ofMinutes(10));
  }

  @Test
  void anOrdinaryFailureIsRetried() {
    start(job(), SHORT_BACKOFF, "", this::failsTwice);

    assertThat(lastRun().result()).isEqualTo(Result.SUCCEEDED);
    assertThat(attempts).hasValue(3);
  }

  @Test
  void aFailedStageIsRetried() {
    start(asynchronousJob(), SHORT_BACKOFF, "", this::failsTwice);

    assertThat(lastRun().result()).isEqualTo(Result.SUCCEEDED);
    assertThat(attempts).hasValue(3);
  }

  @Test
  void anOrdinaryFailureIsRetriedDuringAGracePeriod() {
    start(
        job(),
        SHORT_BACKOFF,
        "",
        activation -> {
          activation.timer().pause(ofSeconds(attempts.get() == 1 ? 25 : 0));
          failsTwice(activation);
        });

    cluster.nodes().forEach(cluster::cutOffFromStore);
    cluster.advance(ofSeconds(30));

    assertThat(attempts).hasValue(3);
  }

  @Test
  void anOrdinaryFailureIsRetriedWhileADeploymentWaitsForTheRun() {
    start(
        job(),
        SHORT_BACKOFF,
        "",
        activation -> {
          activation.timer().pause(ofSeconds(5));
          failsTwice(activation);
        });

    cluster.node(cluster.awaitActive("mails")).close();

    assertThat(lastRun().result()).isEqualTo(Result.SUCCEEDED);
  }

  @Test
  void aRunThatADeploymentInterruptsDoesNotBeginAgain() {
    start(job(), SHORT_BACKOFF, "", RetryAdviceContract::sleeps);

    cluster.node(cluster.awaitActive("mails")).close();

    assertThat(lastRun().result()).isEqualTo(Result.INTERRUPTED);
    assertThat(attempts).hasValue(1);
  }

  @Test
  void aRunThatEndsEarlyDoesNotBeginAgain() {
    start(job(), SHORT_BACKOFF, "", RetryAdviceContract::endsPolitely);

    cluster.node(cluster.awaitActive("mails")).close();

    assertThat(lastRun().result()).isEqualTo(Result.INTERRUPTED);
    assertThat(lastRun().toString()).contains("the run was asked to end");
    assertThat(attempts).hasValue(1);
  }

  @Test
  void aTimeoutEndsTheRunDespiteALongBackoff() {
    start(job(), LONG_BACKOFF, "3s", RetryAdviceContract::sleeps);

    cluster.advance(ofSeconds(5));

    assertThat(lastRun().result()).isEqualTo(Result.FAILED);
    assertThat(attempts).hasValue(1);
  }

  @Test
  void aTimeoutEndsTheRunOfAnAsynchronousJob() {
    start(asynchronousJob(), LONG_BACKOFF, "3s", RetryAdviceContract::sleeps);

    cluster.advance(ofSeconds(5));

    assertThat(lastRun().result()).isEqualTo(Result.FAILED);
    assertThat(attempts).hasValue(1);
  }

  @Test
  void aStartIsRetriedAfterAFailure() {
    start(service(), SHORT_BACKOFF, "", this::failsTwice);

    String node = cluster.awaitActive("feed");

    assertThat(cluster.node(node).status().failures()).isEmpty();
  }

  @Test
  void theTestClockWaitsForAnAdvisedStartAfterItsPause() {
    List<Duration> times = new CopyOnWriteArrayList<>();
    start(
        service(),
        SHORT_BACKOFF,
        "",
        activation -> {
          Instant began = activation.timer().now();
          activation.timer().pause(ofSeconds(3));
          worksInRealTime();
          times.add(Duration.between(began, activation.timer().now()));
        });

    cluster.advance(ofMinutes(1));

    assertThat(times).containsExactly(ofSeconds(3));
  }

  @Test
  void theTestClockWaitsForAnAdvisedStartAfterItsInterrupt() {
    List<Duration> times = new CopyOnWriteArrayList<>();
    start(
        service(),
        SHORT_BACKOFF,
        "",
        activation -> {
          try {
            activation.timer().pause(ofMinutes(attempts.get() == 1 ? 10 : 0));
          } catch (InterruptedException e) {
            Instant interrupted = activation.timer().now();
            worksInRealTime();
            times.add(Duration.between(interrupted, activation.timer().now()));
            throw e;
          }
        });

    cluster.advance(ofMinutes(1));

    assertThat(times).containsExactly(Duration.ZERO);
  }

  @Test
  void anAdvisedStartCannotAwaitTheCluster() {
    List<Throwable> refusals = new CopyOnWriteArrayList<>();
    start(
        service(),
        SHORT_BACKOFF,
        "",
        activation -> refusals.add(catchThrowable(() -> cluster.await(() -> true))));

    assertThat(refusals).singleElement(THROWABLE).hasMessageContaining("cannot let time pass");
  }

  private static void worksInRealTime() throws InterruptedException {
    assertThat(new CountDownLatch(1).await(200, TimeUnit.MILLISECONDS)).isFalse();
  }

  @Test
  void aStartThatHasTimedOutDoesNotBeginAgainAndHaltsNothing() {
    start(
        service(),
        LONG_BACKOFF,
        "",
        activation -> activation.timer().pause(ofMinutes(attempts.get() == 1 ? 10 : 0)));

    cluster.advance(ofMinutes(1));

    assertThat(cluster.activeOn("feed")).hasSize(1);
    assertThat(attempts).hasValue(2);
  }
}
