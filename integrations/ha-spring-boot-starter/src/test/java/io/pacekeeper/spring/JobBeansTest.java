package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Location;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;

class JobBeansTest {
  @RegisterExtension final Contexts contexts = new Contexts();

  static class Reports implements Runnable {
    final List<String> calls = new CopyOnWriteArrayList<>();

    @HaJob(value = "${report.id}", fixedDelay = "${report.delay:1h}")
    final void write(JobRun run) {
      calls.add("attempt " + run.attempt());
    }

    @HaJob(value = "mail", cron = "${mail.cron:-}")
    @Override
    public void run() {}
  }

  @Lazy
  static class Slow {
    @Async
    @HaJob(value = "async", fixedRate = "#{30 * 2}min")
    public void fail() {
      throw new IllegalStateException("seen");
    }
  }

  static class Locked {
    @HaJob(value = "locked", fixedRate = "1h")
    public void run() {}
  }

  /** Stands for the annotation of ShedLock. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface SchedulerLock {}

  static class StillLocked {
    @SchedulerLock
    @HaJob(value = "still", fixedRate = "1h")
    public void run() {}
  }

  @EnableAsync
  static class WithAsync {}

  @Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class Refreshed {
    @HaJob(value = "refreshed", cron = "-")
    public void run() {}
  }

  @Test
  void aJobOfABeanThatARefreshDestroysIsRefused() {
    assertThatThrownBy(() ->
            contexts.start(context -> {
              context.getBeanFactory().registerScope("refresh", new SimpleThreadScope());
              context.register(Refreshed.class);
            }))
        .hasMessageContainingAll("Refreshed has @HaJob and @RefreshScope", "can inject a bean");
  }

  private static Object proxy(Object target, MethodInterceptor advice) {
    ProxyFactory factory = new ProxyFactory(target);
    factory.addAdvice(advice);
    return factory.getProxy();
  }

  private static JobStatus.Run ended(HaNode node, String job) {
    return await()
        .atMost(Duration.ofSeconds(60))
        .until(
            () ->
                node.activation(job)
                    .flatMap(one -> JobStatus.of(one.checkpoints().all()))
                    .map(JobStatus::last)
                    .filter(run -> run.ended() != null),
            Optional::isPresent)
        .orElseThrow();
  }

  @Test
  void jobsRunInsideTheirAdviceAndEndWithTheirMethod(@TempDir Path folder) {
    Reports reports = new Reports();
    contexts.start(context -> {
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(new MapPropertySource("test", Map.of("report.id", "report")));
      context.register(WithAsync.class, Slow.class);
      context.registerBean(
          "reports",
          Object.class,
          () ->
              proxy(
                  reports,
                  call -> {
                    reports.calls.add("advice");
                    return call.proceed();
                  }));
      context.registerBean("locked", Object.class, () -> proxy(new Locked(), call -> null));
      context.registerBean("still", Object.class, () -> proxy(new StillLocked(), call -> null));
    });
    assertThat(contexts.resources())
        .extracting(job -> job.id() + (job.isTurnedOff() ? " is off" : ""))
        .containsExactlyInAnyOrder("report", "async", "locked", "still", "mail is off");
    assertThat(contexts.warnings()).isEmpty();

    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      ZooKeeperNode.Builder builder =
          ZooKeeperNode.builder(server.connectString())
              .cluster("shop")
              .node("node1")
              .companion(Companion.OFF)
              .warmup(false)
              .startupDelay(Duration.ZERO);
      contexts.resources().forEach(builder::resource);
      try (HaNode node = builder.join()) {
        assertThat(ended(node, "report").result()).isEqualTo(JobStatus.Result.SUCCEEDED);
        assertThat(reports.calls).containsExactly("advice", "attempt 1");
        assertThat(ended(node, "async").failure()).contains("seen");
        assertThat(ended(node, "locked").failure())
            .contains("its advice did not call it", "return early inside the method")
            .doesNotContain("take the method out", "ShedLock");
        assertThat(ended(node, "still").failure()).contains("with ShedLock, that is expected");
      }
    }
  }

  @Location(rule = "role eq web", score = -Score.INFINITY)
  interface NotOnWeb {}

  @Location(node = "node1", score = 10)
  static class Exports implements NotOnWeb, Runnable {
    @HaJob(value = "export", cron = "@manual")
    @Override
    public void run() {}
  }

  @ParameterizedTest(name = "the proxy is a subclass: {0}")
  @ValueSource(booleans = {false, true})
  void aJobBehindAProxyHasTheConstraintsOfItsClassWithoutAWarning(boolean subclass) {
    ProxyFactory factory = new ProxyFactory(new Exports());
    factory.setProxyTargetClass(subclass);
    Object proxy = factory.getProxy();

    contexts.start(context -> context.registerBean("exports", Object.class, () -> proxy));

    assertThat(contexts.resources())
        .flatMap(job -> job.definition().locations())
        .map(LocationConstraint::score)
        .containsExactly(10, -Score.INFINITY);
    assertThat(contexts.warnings()).isEmpty();
  }

  static class Monitored extends Exports {
    @Monitor(interval = "1s")
    public void check() {}
  }

  static class HiddenAndLazy {
    @Bean
    @Lazy
    Runnable exports() {
      return new Monitored();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Monitored.class, HiddenAndLazy.class})
  void anAnnotationWithoutAnEffectOnAJobStopsTheStart(Class<?> bean) {
    assertThatThrownBy(() -> contexts.start(bean))
        .hasMessageContainingAll("@Monitor of", "Monitored has no effect on a job");
  }

  @HaResource("ledger")
  static class Ledger extends Monitored {
    @Start
    public void start() {}

    @Stop
    public void stop() {}
  }

  @Test
  void aBeanMayBeAServiceAndHaveJobs() {
    contexts.start(Ledger.class);

    assertThat(contexts.resources())
        .map(one -> one.id())
        .containsExactlyInAnyOrder("ledger", "export");
    assertThat(contexts.warnings()).isEmpty();
  }

  static class Twice {
    @Scheduled(cron = "@daily")
    @HaJob(value = "twice", cron = "@daily")
    void run() {}
  }

  @Test
  void aJobThatSpringSchedulesTooIsRefused() {
    assertThat(contexts.refusal(Twice.class)).contains("Twice.run", "remove @Scheduled");
  }
}
