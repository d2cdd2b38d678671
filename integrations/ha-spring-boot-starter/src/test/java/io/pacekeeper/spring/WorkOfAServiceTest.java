package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ColocationConstraint;
import io.pacekeeper.api.OrderConstraint;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceConstraints;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Shards;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** Periodic work and listeners in the class of a service run only where that service runs. */
class WorkOfAServiceTest {
  @RegisterExtension final Contexts contexts = new Contexts();

  @EnableScheduling
  static class Scheduling {}

  @HaResource("ledger")
  static class Ledger {
    @Start
    public void start(Activation activation) {}

    @Stop
    public void stop(Activation activation) {}
  }

  static class Reminding extends Ledger {
    @Scheduled(cron = "${reminders:0 0 3 * * *}")
    void remind() {}
  }

  @HaResource("ledger")
  static class AdaptedReminding {
    @JmsListener(id = "refunds", destination = "refunds")
    void refund(String refund) {}

    @Scheduled(fixedDelay = 60_000)
    void remind() {}
  }

  @ParameterizedTest
  @ValueSource(classes = {Reminding.class, AdaptedReminding.class})
  void aScheduledMethodIsRefused(Class<?> service) {
    assertThat(contexts.refusal(Scheduling.class, Brokers.class, service))
        .contains("Reminding.remind has @Scheduled", "add @HaJob(\"remind\")");
  }

  static class Advised extends Ledger {
    @HaJob("remind")
    @Scheduled(cron = "0 0 3 * * *")
    void remind() {}
  }

  @Test
  void withTheAdvisedAnnotationItIsAJobThatFollowsTheService() {
    contexts.start(Scheduling.class, Advised.class);

    assertThat(contexts.resources()).map(Resource::id).containsExactly("remind", "ledger");
    ResourceConstraints ofJob = contexts.resources().get(0).definition().constraints();
    assertThat(ofJob.colocations())
        .containsExactly(new ColocationConstraint("ledger", Score.INFINITY));
    assertThat(ofJob.orders()).containsExactly(new OrderConstraint("ledger"));
    assertThat(contexts.warnings()).isEmpty();
  }

  @Scope("prototype")
  static class Several extends Advised {}

  @Test
  void aServiceWithJobsMustBeOneObject() {
    assertThat(contexts.refusal(Scheduling.class, Several.class))
        .endsWith("a run could call one that was not started: make it a singleton");
  }

  @Clone
  static class RemindingClone extends Reminding {}

  @Shards(2)
  static class RemindingShards extends Reminding {}

  /** Like the annotation of ShedLock. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface SchedulerLock {}

  static class Locked extends Ledger {
    @SchedulerLock
    @Scheduled(cron = "0 0 3 * * *")
    void remind() {}
  }

  @ParameterizedTest
  @ValueSource(classes = {RemindingClone.class, RemindingShards.class, Locked.class})
  void clonesShardsAndShedLockOnlyGetAWarning(Class<?> service) {
    contexts.start(Scheduling.class, service);

    assertThat(contexts.warnings()).singleElement().asString().contains("remind has @Scheduled");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-", "0 0 0 30 2 *"})
  void aScheduleThatNeverFiresIsAllowed(String cron) {
    contexts.with("reminders=" + cron).start(Scheduling.class, Reminding.class);

    assertThat(contexts.resources()).hasSize(1);
  }

  @Test
  void anyScheduleIsAllowedWithoutEnableScheduling() {
    contexts.start(Reminding.class);

    assertThat(contexts.resources()).hasSize(1);
  }

  /** The real containers of three libraries. No broker listens. */
  @EnableKafka
  @EnableRabbit
  @EnableJms
  static class Brokers {
    private static boolean starts(Environment settings) {
      return settings.getProperty("starts", Boolean.class, true);
    }

    @Bean
    static ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
        Environment settings) {
      var factory = new KafkaAdapterTest.Clients().kafkaListenerContainerFactory();
      factory.setRecordFilterStrategy(record -> false); // It wraps the listener.
      factory.setAutoStartup(starts(settings));
      return factory;
    }

    @Bean
    static SimpleRabbitListenerContainerFactory rabbitListenerContainerFactory(
        Environment settings) {
      var factory = ListenerDeclarationsTest.Factories.rabbitListenerContainerFactory();
      factory.setAutoStartup(starts(settings));
      return factory;
    }

    @Bean
    static DefaultJmsListenerContainerFactory jmsListenerContainerFactory(Environment settings) {
      var factory = ListenerDeclarationsTest.Factories.jmsListenerContainerFactory(settings);
      factory.setAutoStartup(starts(settings));
      return factory;
    }
  }

  static class OfKafka extends Ledger {
    @KafkaListener(topics = "orders")
    void order(String order) {}
  }

  @KafkaListener(topics = "orders")
  static class OfKafkaOnTheClass extends Ledger {
    @KafkaHandler
    void order(String order) {}
  }

  static class OfRabbit extends Ledger {
    @RabbitListener(queues = "orders")
    void order(String order) {}
  }

  @RabbitListener(queues = "orders")
  static class OfRabbitOnTheClass extends Ledger {
    @RabbitHandler
    void order(String order) {}
  }

  static class OfJms extends Ledger {
    @JmsListener(id = "orders", destination = "orders")
    void order(String order) {}
  }

  @Lazy
  static class LazyOfKafka extends OfKafka {}

  @ParameterizedTest
  @ValueSource(
      classes = {
        OfKafka.class,
        OfKafkaOnTheClass.class,
        LazyOfKafka.class,
        OfRabbit.class,
        OfRabbitOnTheClass.class,
        OfJms.class
      })
  void aListenerIsRefusedOnlyIfItsContainerStartsByItself(Class<?> service) {
    assertThat(contexts.refusal(Brokers.class, service))
        .contains("listener whose container starts on every instance", "move the listener");

    assertThat(contexts.with("starts=false").start(Brokers.class, service).isRunning()).isTrue();
  }

  @Test
  void aListenerThatAnAdapterHasTakenIsAllowed() {
    contexts.with("pacekeeper.resources.shop.jms-listeners=orders");

    contexts.start(Brokers.class, OfJms.class);

    assertThat(contexts.resources()).map(Resource::id).containsExactly("ledger", "shop");
  }

  static class Free {
    @KafkaListener(topics = "orders")
    void order(String order) {}
  }

  @Test
  void theListenerOfAnotherBeanIsAllowed() {
    contexts.start(Brokers.class, Ledger.class, Free.class);

    assertThat(contexts.warnings()).isEmpty();
  }

  @Clone
  static class CloneOfKafka extends OfKafka {}

  @Shards(2)
  static class ShardsOfKafka extends OfKafka {}

  @ParameterizedTest
  @ValueSource(classes = {CloneOfKafka.class, ShardsOfKafka.class})
  void theListenerOfACloneOnlyGetsAWarning(Class<?> service) {
    contexts.start(Brokers.class, service);

    assertThat(contexts.warnings()).singleElement().asString().contains("has @KafkaListener");
  }
}
