package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobMethod;
import io.pacekeeper.jobs.JobTiming;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.expression.StandardBeanExpressionResolver;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/** A method with {@code @Scheduled} and {@code @HaJob} is a job, and no task of Spring. */
class ScheduledJobsTest {
  @RegisterExtension final Contexts contexts = new Contexts();

  @EnableScheduling
  static class Scheduling {}

  static class Cleanup {
    @Scheduled(fixedDelayString = "${delay}")
    @HaJob("cleanup")
    @SuppressWarnings("UnusedMethod") // Spring also schedules private methods.
    private void cleanUp() {}
  }

  static class Cache implements SchedulingConfigurer {
    final CountDownLatch ran = new CountDownLatch(2);

    @Scheduled(fixedRate = 3_600_000)
    void refresh() {
      ran.countDown();
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
      tasks.addFixedRateTask(ran::countDown, Duration.ofHours(1));
    }
  }

  private static List<String> tasks(ApplicationContext context) {
    return context.getBean(ScheduledTaskHolder.class).getScheduledTasks().stream()
        .map(Object::toString)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void springRunsOnlyItsOtherTasksWithOrWithoutANode(boolean enabled) {
    var context =
        contexts
            .with("delay=60000", "pacekeeper.enabled=" + enabled)
            .start(Scheduling.class, Cleanup.class, Cache.class);

    assertThat(tasks(context)).hasSize(2).noneMatch(task -> task.contains("cleanUp"));
    assertThat(contexts.resources()).hasSize(enabled ? 1 : 0).noneMatch(Resource::isTurnedOff);
    await().until(() -> context.getBean(Cache.class).ran.getCount() == 0);
  }

  @Retention(RetentionPolicy.RUNTIME)
  @Scheduled(cron = "@daily")
  @interface Daily {}

  interface Report {
    @HaJob("sales")
    void write();
  }

  static class Sales implements Report {
    @Override
    @Daily
    public void write() {}
  }

  @Test
  void aJobMayBeInheritedBehindAProxyAndHaveAComposedSchedule() {
    var context =
        contexts.start(beans -> {
          beans.register(Scheduling.class);
          beans.registerBean("sales", Object.class, () -> new ProxyFactory(new Sales()).getProxy());
        });

    assertThat(tasks(context)).isEmpty();
    assertThat(contexts.resources()).hasSize(1).noneMatch(Resource::isTurnedOff);
  }

  static class Own {
    @HaJob(value = "own", fixedDelay = "60000")
    void run() {}
  }

  @Test
  void withoutSchedulingOnlyAJobWithItsOwnScheduleIsOn() {
    contexts.start(Cleanup.class, Own.class);

    assertThat(contexts.resources())
        .hasSize(2)
        .filteredOn(Resource::isTurnedOff)
        .extracting(Resource::id)
        .containsExactly("cleanup");
    assertThat(contexts.lines(Level.INFO))
        .anyMatch(
            line -> line.startsWith("job=cleanup has @Scheduled, but Spring's scheduling is off"));
  }

  @HaResource("ledger")
  static class Ledger extends Cleanup {
    @Start
    public void start() {}

    @Stop
    public void stop() {}
  }

  @Test
  void aJobInTheClassOfAServiceIsNotSaidToRunEverywhere() {
    contexts.with("delay=60000").start(Scheduling.class, Ledger.class);

    assertThat(contexts.warnings()).isEmpty();
  }

  @Test
  void aDashTurnsTheJobOff() {
    contexts.with("delay=-").start(Scheduling.class, Cleanup.class);

    assertThat(contexts.resources()).singleElement().matches(Resource::isTurnedOff);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aProcessorOfTheApplicationThatWouldRunTheJobIsRefused(boolean enabled) {
    contexts.with("delay=60000", "pacekeeper.enabled=" + enabled);

    assertThat(contexts.refusal(ScheduledAnnotationBeanPostProcessor.class, Cleanup.class))
        .contains("Cleanup.cleanUp", "on every instance", "move the schedule into @HaJob");
  }

  static class Registered {
    @Bean
    ScheduledTaskRegistrar tasks(Sales sales) throws NoSuchMethodException {
      ScheduledTaskRegistrar tasks = new ScheduledTaskRegistrar();
      tasks.addCronTask(new ScheduledMethodRunnable(sales, "write"), "@yearly");
      return tasks;
    }
  }

  @Test
  void anyOtherTaskForTheMethodIsRefused() {
    assertThat(contexts.refusal(Scheduling.class, Sales.class, Registered.class))
        .contains("Report.write", "the bean tasks would run it");
  }

  interface Spellings {
    @Scheduled(fixedDelay = 90_000, initialDelay = 5000)
    @HaJob("job")
    void numbers();

    @Scheduled(fixedDelayString = "90", initialDelay = 5, timeUnit = TimeUnit.SECONDS)
    @HaJob("job")
    void unit();

    @Scheduled(fixedRateString = "PT1M30S", initialDelayString = "P2D", zone = "UTC")
    @HaJob("job")
    void iso();

    @Scheduled(fixedRateString = "1m30s", initialDelayString = "2d", timeUnit = TimeUnit.HOURS)
    @HaJob("job")
    void suffixes();

    @Scheduled(
        cron = "${none:}",
        fixedRateString = "#{${none:90} * 1000}",
        initialDelayString = "-1")
    @HaJob("job")
    void expression();

    @HaJob(value = "job", fixedRate = "${none:90000}")
    void own();

    @Scheduled(cron = "0 0 3 * * ?", zone = "${none:PST}")
    @HaJob("job")
    void cron();

    @Scheduled(cron = "@daily")
    @Scheduled(cron = "@hourly")
    @HaJob("job")
    void several();

    @Scheduled(initialDelay = 5000)
    @HaJob("job")
    void once();

    @Scheduled(fixedDelay = Long.MAX_VALUE)
    @HaJob("job")
    void endless();

    @Scheduled(cron = "@daily", initialDelay = 1)
    @HaJob("job")
    void delayedCron();

    @Scheduled(fixedRate = 1000, fixedRateString = "2000")
    @HaJob("job")
    void both();

    @Scheduled(cron = "@daily")
    @HaJob(value = "job", zone = "UTC")
    void zone();

    @HaJob("job")
    void none();
  }

  private static JobTiming read(String method) {
    var factory = new DefaultListableBeanFactory();
    factory.addEmbeddedValueResolver(new StandardEnvironment()::resolvePlaceholders);
    factory.setBeanExpressionResolver(new StandardBeanExpressionResolver());
    JobMethod job =
        JobMethod.in(Spellings.class).stream()
            .filter(one -> one.method().getName().equals(method))
            .findFirst()
            .orElseThrow();
    return new JobSchedules(
            text -> String.valueOf(new EmbeddedValueResolver(factory).resolveStringValue(text)),
            true)
        .of(
            job.method().getAnnotation(HaJob.class),
            SpringScheduling.schedulesOf(job, Spellings.class));
  }

  @ParameterizedTest
  @CsvSource({
    "numbers, false, PT5S",
    "unit, false, PT5S",
    "iso, true, P2D",
    "suffixes, true, P2D",
    "expression, true, PT0S",
    "own, true, PT0S"
  })
  void ninetySecondsAreSpelledAsInSpring(String method, boolean rate, Duration initialDelay) {
    JobTiming timing = read(method);

    assertThat(Durations.parse(rate ? timing.fixedRate() : timing.fixedDelay())).hasSeconds(90);
    assertThat(timing.initialDelay()).isEqualTo(initialDelay);
    assertThat(timing.cron() + timing.zone()).isEmpty();
  }

  @Test
  void aZoneMeansWhatItMeansInSpring() {
    assertThat(read("cron"))
        .isEqualTo(new JobTiming("0 0 3 * * ?", "America/Los_Angeles", "", "", Duration.ZERO));
  }

  @ParameterizedTest
  @CsvSource({
    "several, give each its own method",
    "once, one-time task",
    "endless, one-time task",
    "delayedCron, cron has no initialDelay",
    "both, fixedRate and fixedRateString",
    "zone, set the zone there",
    "none, add @Scheduled"
  })
  void whatIsNotOneScheduleIsRefused(String method, String message) {
    assertThatThrownBy(() -> read(method)).hasMessageContaining(message);
  }
}
