package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;

/** The retries of Spring's own {@code @Retryable}. */
class RetryableTest extends RetryAdviceContract {
  @EnableResilientMethods
  static class WithRetries {}

  static class Mails {
    private final Work work;

    Mails(Work work) {
      this.work = work;
    }

    @Retryable(delayString = "${backoff}")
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

    @Retryable(delayString = "${backoff}")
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

    @Retryable(delayString = "${backoff}")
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

  static class StagedMails {
    @Retryable
    @HaJob(value = "mails", fixedRate = "1h")
    public CompletionStage<?> send() {
      return CompletableFuture.completedStage(true);
    }
  }

  @Test
  void aResultThatSpringWouldGiveToReactorIsRefused() {
    assertThat(contexts.refusal(WithRetries.class, StagedMails.class))
        .contains("@Retryable", "CompletionStage: declare CompletableFuture");
  }

  /** Gives the job advice of the application's own, whose name does not say that it retries. */
  static class OwnAdvice {
    @Bean
    Object mails(Work work) {
      ProxyFactory proxy = new ProxyFactory(new PlainMails(work));
      proxy.addAdvice(new Stubborn());
      return proxy.getProxy();
    }
  }

  static class PlainMails {
    private final Work work;

    PlainMails(Work work) {
      this.work = work;
    }

    @HaJob(value = "mails", fixedRate = "1h", timeout = "3s")
    public void send(JobRun run) throws Exception {
      work.run(run.activation());
    }
  }

  private static final class Stubborn implements MethodInterceptor {
    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
      try {
        return ((ProxyMethodInvocation) call).invocableClone().proceed();
      } catch (Exception e) {
        return call.proceed();
      }
    }
  }

  @Test
  void adviceOfAnUnknownKindCannotBeginAnInterruptedRunEither() {
    start(OwnAdvice.class, Duration.ZERO, "", run -> run.timer().pause(Duration.ofSeconds(4)));

    cluster.advance(Duration.ofSeconds(10));

    assertThat(attempts).hasValue(1);
  }
}
