package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import jakarta.annotation.PostConstruct;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.event.TransactionalEventListener;

/** Only the cluster starts a resource, and the log names what else Spring runs everywhere. */
class StartedBySpringTest {
  private static final AtomicInteger STARTS = new AtomicInteger();

  @RegisterExtension final Contexts contexts = new Contexts();

  @BeforeEach
  void forget() {
    STARTS.set(0);
  }

  @HaResource("consumer")
  static class Service {
    @Start
    public void start() {
      STARTS.incrementAndGet();
    }

    @Stop
    public void stop() {}

    public boolean isRunning() {
      return false;
    }
  }

  static class Smart extends Service implements SmartLifecycle {}

  @Lazy
  static class LazyAndSmart extends Smart {}

  @Scope(proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class ScopedAndSmart extends Smart {}

  static class SmartBehindAnInterface {
    @Bean
    @Lazy
    SmartLifecycle consumer() {
      return (SmartLifecycle) new ProxyFactory(new Smart()).getProxy();
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Smart.class,
        LazyAndSmart.class,
        ScopedAndSmart.class,
        SmartBehindAnInterface.class
      })
  void aSmartLifecycleIsRefusedBeforeItStarts(Class<?> bean) {
    assertThat(contexts.refusal(bean))
        .endsWith(
            "Smart has @HaResource, but Spring calls its start() on every instance of the"
                + " application as a SmartLifecycle: let isAutoStartup() return false");
    assertThat(STARTS).hasValue(0);
  }

  static class LeftToTheCluster extends Smart {
    @Override
    public boolean isAutoStartup() {
      return false;
    }
  }

  static class Plain extends Service implements Lifecycle {}

  static class Dependent implements SmartLifecycle {
    Dependent(Service service) {}

    @Override
    public void start() {}

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
      return false;
    }
  }

  @Test
  void withoutAutoStartupTheClusterAloneStartsIt() throws Exception {
    contexts.start(LeftToTheCluster.class, Dependent.class);
    assertThat(STARTS).hasValue(0);

    contexts.agent().start(null);

    assertThat(STARTS).hasValue(1);
    assertThat(contexts.warnings()).isEmpty();
  }

  @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class SmartPrototype extends Smart {}

  @ParameterizedTest
  @ValueSource(classes = {Plain.class, SmartPrototype.class})
  void aLifecycleThatSpringDoesNotStartIsAccepted(Class<?> bean) {
    contexts.start(bean);

    assertThat(contexts.resources()).hasSize(1);
    assertThat(STARTS).hasValue(0);
  }

  @Test
  void aPlainLifecycleIsRefusedIfSpringWouldStartItForAnotherBean() {
    assertThat(contexts.refusal(Plain.class, Dependent.class))
        .contains("Plain has @HaResource", "for a SmartLifecycle that depends on it");
    assertThat(STARTS).hasValue(0);
  }

  @Test
  void startingTheWholeContextIsRefusedOnlyIfThatWouldStartAResource() {
    contexts.start(Service.class).start();

    assertThatThrownBy(contexts.start(LeftToTheCluster.class)::start)
        .rootCause()
        .hasMessageContaining("when start() of the context is called");
    assertThat(STARTS).hasValue(0);
  }

  @Clone
  static class SmartClone extends Smart {}

  @Promotable
  static class SmartReplica extends Smart {
    @Promote
    public void lead() {}

    @Demote
    public void follow() {}
  }

  @ParameterizedTest
  @ValueSource(classes = {SmartClone.class, SmartReplica.class})
  void aCloneMayRunEverywhereSoItOnlyGetsAWarning(Class<?> bean) {
    contexts.start(bean);

    assertThat(contexts.warnings()).singleElement().asString().contains("isAutoStartup()");
  }

  @HaResource("leader")
  @Promotable
  abstract static class Leader implements SmartLifecycle {
    @Start
    public void start(Activation activation) {}

    @Stop
    public void close() {}

    @Override
    public void start() {
      STARTS.incrementAndGet();
    }

    @Demote
    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
      return false;
    }
  }

  static class StartPromotes extends Leader {
    @Promote
    @Override
    public void start() {
      super.start();
    }
  }

  static class PromotionCallsStart extends Leader {
    @Promote
    public void lead() {
      start();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {StartPromotes.class, PromotionCallsStart.class})
  void aPromotableCloneIsRefusedUnlessSpringCallsItsStartMethod(Class<?> bean) {
    assertThat(contexts.refusal(bean)).endsWith("let isAutoStartup() return false");
    assertThat(STARTS).hasValue(0);
  }

  static class Constructed extends Service {
    @PostConstruct
    @Override
    public void start() {
      super.start();
    }
  }

  static class Listening extends Service {
    @EventListener(ContextRefreshedEvent.class)
    @Override
    public void start() {
      super.start();
    }
  }

  static class Timed extends Service {
    @Scheduled(fixedDelay = 1000)
    @Override
    public void start() {
      super.start();
    }
  }

  @HaResource("consumer")
  static class Initializing implements InitializingBean {
    @Start
    @Override
    public void afterPropertiesSet() {
      STARTS.incrementAndGet();
    }

    @Stop
    public void stop() {}
  }

  static class WithInitMethod {
    @Bean(initMethod = "start")
    Service consumer() {
      return new Service();
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Constructed.class,
        Listening.class,
        Timed.class,
        Initializing.class,
        WithInitMethod.class
      })
  void aStartMethodThatSpringCallsTooIsRefusedBeforeItRuns(Class<?> bean) {
    assertThat(contexts.refusal(bean))
        .matches(
            ".*\\(\\) has @Start, but because of (\\S+) Spring calls it on every.*: remove \\1");
    assertThat(STARTS).hasValue(0);
  }

  /** Like the annotations of the libraries for Kafka, JMS or RabbitMQ. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface QueueListener {
    String autoStartup() default "";
  }

  static class Busy extends Service implements CommandLineRunner {
    @Scheduled(fixedDelay = 1000)
    @Scheduled(cron = "0 0 * * * *")
    void poll() {}

    @TransactionalEventListener
    void committed(String order) {}

    @QueueListener
    void receive(String message) {}

    @QueueListener(autoStartup = "false")
    void receiveWhenStarted(String message) {}

    @EventListener
    void changed(RoleChanged event) {}

    @EventListener(ClusterEvent.Joined.class)
    void joined() {}

    @Override
    public void run(String... arguments) {}
  }

  @Test
  void scheduledAndListenerMethodsGetAWarning() {
    contexts.start(Busy.class);

    assertThat(contexts.warnings())
        .allMatch(line -> line.contains("also where consumer is not active"))
        .map(line -> line.substring(0, line.indexOf(',')))
        .containsExactlyInAnyOrder(
            "Busy.poll has @Scheduled",
            "Busy.committed has @TransactionalEventListener",
            "Busy.receive has @QueueListener",
            "Busy implements CommandLineRunner");
  }
}
