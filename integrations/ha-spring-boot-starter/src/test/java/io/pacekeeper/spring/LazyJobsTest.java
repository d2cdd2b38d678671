package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.HaJob;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/** The declared type of a lazy bean can hide its jobs until Spring creates the bean. */
class LazyJobsTest {
  @RegisterExtension final Contexts contexts = new Contexts();

  interface Task {
    void work();
  }

  static class Report implements Task {
    @HaJob(value = "report", fixedRate = "1h")
    @Override
    public void work() {}
  }

  static class Hiding {
    @Bean
    @Lazy
    Task hidden() {
      return new Report();
    }
  }

  @Test
  void aJobThatTheCodeOfItsBeanMethodShowsIsAddedAtTheStart() {
    contexts.start(Hiding.class);

    assertThat(contexts.resources()).extracting(Resource::id).containsExactly("report");
    assertThat(contexts.warnings()).isEmpty();
  }

  static class Misspelt implements Task {
    @HaJob(value = "report", fixedRate = "hourly")
    @Override
    public void work() {}
  }

  static class HidingAMistake {
    @Bean
    @Lazy
    Task hidden() {
      return new Misspelt();
    }
  }

  @Test
  void aMistakeInSuchAJobStopsTheStart() {
    assertThatThrownBy(() -> contexts.start(HidingAMistake.class))
        .hasStackTraceContaining("hourly");
  }

  static class Broken {
    @Bean
    @Lazy
    Task hidden(Runnable missing) {
      return new Report();
    }
  }

  @Test
  void aLazyBeanThatCannotBeCreatedIsNamedAndTheApplicationStarts() {
    contexts.start(Broken.class);

    assertThat(contexts.resources()).isEmpty();
    assertThat(contexts.warnings()).singleElement().asString().contains("hidden cannot be created");
  }

  static class HidingDeeper {
    @Bean
    @Lazy
    Task hidden() {
      return create();
    }

    private static Task create() {
      return new Report();
    }
  }

  @Test
  void aJobThatOnlyItsBeanShowsIsNamedAndAddedThen() {
    contexts.start(HidingDeeper.class).getBean("hidden");

    assertThat(contexts.resources()).extracting(Resource::id).containsExactly("report");
    assertThat(contexts.warnings()).singleElement().asString().contains("lazy bean hidden");
  }

  @Lazy
  static class User {
    User(Task task) {}

    @HaJob(value = "user", fixedRate = "1h")
    void work() {}
  }

  @Test
  void aHiddenJobThatAnotherJobNeedsIsAddedAtTheStart() {
    contexts.start(context -> {
      context.registerBean("hidden", Task.class, Report::new, bean -> bean.setLazyInit(true));
      context.register(User.class);
    });

    assertThat(contexts.resources())
        .extracting(Resource::id)
        .containsExactlyInAnyOrder("report", "user");
    assertThat(contexts.warnings()).isEmpty();
  }

  static class Prototype {
    @Bean
    @Scope("prototype")
    Task hidden() {
      return new Report();
    }
  }

  @Test
  void aHiddenJobOfAPrototypeIsOnlyNamed() {
    contexts.start(Prototype.class).getBean("hidden");

    assertThat(contexts.resources()).isEmpty();
    assertThat(contexts.warnings()).singleElement().asString().contains("jobs do not run");
  }

  static class AsJob implements Task {
    private final List<String> calls;

    AsJob(List<String> calls) {
      this.calls = calls;
    }

    @Scheduled(fixedRate = 86_400_000)
    @HaJob("job")
    @Override
    public void work() {
      calls.add("job");
    }
  }

  @Test
  void aLateJobThatSpringWouldRunTooIsNotAddedAndItsBeanStaysUsable() {
    contexts
        .start(context -> {
          context.registerBean(ScheduledAnnotationBeanPostProcessor.class);
          context.registerBean(
              "hidden",
              Task.class,
              () -> new AsJob(new CopyOnWriteArrayList<>()),
              bean -> bean.setLazyInit(true));
        })
        .getBean("hidden");

    assertThat(contexts.resources()).isEmpty();
    assertThat(contexts.warnings()).singleElement().asString().contains("on every instance");
  }

  @EnableScheduling
  @ImportAutoConfiguration(TaskSchedulingAutoConfiguration.class)
  @Import(PacekeeperAutoConfiguration.class)
  static class Application {
    final List<String> calls = new CopyOnWriteArrayList<>();

    @Bean
    Task ofSpring() {
      return new Task() {
        @Scheduled(fixedRate = 86_400_000)
        @Override
        public void work() {
          calls.add("spring");
        }
      };
    }

    @Bean
    Task ofTheCluster() {
      return create();
    }

    private Task create() {
      return new AsJob(calls);
    }
  }

  /** Comes after the processor that finds the jobs. */
  private record LastAdvice(List<String> calls) implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      if (!(bean instanceof AsJob)) {
        return bean;
      }
      ProxyFactory proxy = new ProxyFactory(bean);
      proxy.addAdvice(
          (MethodInterceptor)
              call -> {
                calls.add("advice");
                return call.proceed();
              });
      return proxy.getProxy();
    }
  }

  static class ShowingApplication extends Application {
    @Bean
    @Override
    Task ofTheCluster() {
      return new AsJob(calls);
    }
  }

  @Test
  @Tag("slow")
  void aJobThatTheCodeOfItsBeanMethodShowsRunsAlthoughNobodyUsesTheBean(@TempDir Path folder) {
    try (var context =
        new SpringApplicationBuilder(ShowingApplication.class)
            .web(WebApplicationType.NONE)
            .properties("pacekeeper.standalone-folder=" + folder)
            .properties("spring.main.lazy-initialization=true")
            .run()) {
      List<String> calls = context.getBean(Application.class).calls;

      await().atMost(Contexts.WAIT).untilAsserted(() -> assertThat(calls).containsExactly("job"));
    }
  }

  @Test
  @Tag("slow")
  void aHiddenJobRunsWhenSpringsOwnTaskDoesAndWithAllItsAdvice(@TempDir Path folder) {
    try (var context =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .properties("pacekeeper.standalone-folder=" + folder)
            .properties("spring.main.lazy-initialization=true")
            .run()) {
      List<String> calls = context.getBean(Application.class).calls;
      context.getBeanFactory().addBeanPostProcessor(new LastAdvice(calls));
      await().during(Duration.ofMillis(500)).until(calls::isEmpty);

      context.getBean("ofSpring");
      await().atMost(Contexts.WAIT).until(() -> calls.contains("spring"));
      context.getBean("ofTheCluster");

      await()
          .atMost(Contexts.WAIT.dividedBy(3))
          .untilAsserted(() -> assertThat(calls).containsExactly("spring", "advice", "job"));
    }
  }
}
