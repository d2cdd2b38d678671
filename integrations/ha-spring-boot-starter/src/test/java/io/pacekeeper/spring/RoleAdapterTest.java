package io.pacekeeper.spring;

import static io.pacekeeper.spring.Contexts.WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.ResourceAgent;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.Lifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.integration.annotation.Role;
import org.springframework.integration.annotation.ServiceActivator;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.dsl.Pollers;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.DefaultLeaderEventPublisher;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.integration.support.SmartLifecycleRoleController;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.test.context.TestContextManager;
import org.springframework.util.ClassUtils;

/** A role of Spring Integration as a resource. */
@Tag("slow")
class RoleAdapterTest {
  private static final String ROLE = "pacekeeper.resources.leader.role=leader";

  @RegisterExtension final Contexts contexts = new Contexts().with(ROLE);

  static class Listeners implements ApplicationListener<OnRevokedEvent> {
    final List<String> heard = new CopyOnWriteArrayList<>();
    volatile Context leadership;
    volatile Runnable revoked = () -> {};

    @EventListener
    void granted(OnGrantedEvent event) {
      leadership = event.getContext();
      heard.add("granted " + event.getRole());
    }

    @Override
    public void onApplicationEvent(OnRevokedEvent event) {
      heard.add("revoked " + event.getContext().getRole());
      revoked.run();
    }
  }

  @EnableIntegration
  static class Handlers {
    @Role("leader")
    @ServiceActivator(inputChannel = "orders")
    public void handle(String order) {}
  }

  @SpringBootTest(
      classes = {WithoutZooKeeperTest.Shop.class, Handlers.class, Listeners.class},
      webEnvironment = SpringBootTest.WebEnvironment.NONE,
      properties = ROLE)
  @AutoConfigureTestNode
  static class OfAUser {}

  @Test
  void aTestNodeGrantsAndRevokesTheRole() throws Exception {
    var test = new TestContextManager(OfAUser.class).getTestContext();
    try {
      ApplicationContext context = test.getApplicationContext();
      HaNode node = context.getBean(HaNode.class);
      Listeners listeners = context.getBean(Listeners.class);
      var roles = context.getBean(SmartLifecycleRoleController.class);
      assertThat(node.awaitActive("leader", WAIT)).isTrue();
      assertThat(roles.allEndpointsRunning("leader")).isTrue();
      assertThat(listeners.leadership.isLeader()).isTrue();

      assertThat(node.leave()).succeedsWithin(WAIT);
      assertThat(roles.noEndpointsRunning("leader")).isTrue();
      assertThat(listeners.leadership.isLeader()).isFalse();
      assertThat(listeners.heard).containsExactly("granted leader", "revoked leader");

      // Spring 7 does this to the contexts that it caches.
      Method pause = ClassUtils.getMethodIfAvailable(context.getClass(), "pause");
      if (pause != null) {
        pause.invoke(context);
        context.getClass().getMethod("restart").invoke(context);
        assertThat(node.awaitActive("leader", WAIT)).isTrue();
        assertThat(listeners.heard).hasSize(3);
      }
    } finally {
      test.markApplicationContextDirty(null);
    }
  }

  @EnableIntegration
  static class Polling {
    final AtomicInteger advised = new AtomicInteger();
    final AtomicInteger handled = new AtomicInteger();
    final Semaphore proceed = new Semaphore(0);

    @Bean
    IntegrationFlow flow() {
      MethodInterceptor own =
          poll -> {
            advised.incrementAndGet();
            return poll.proceed();
          };
      return IntegrationFlow.fromSupplier(
              () -> "order",
              source ->
                  source
                      .id("source")
                      .role("leader")
                      .poller(Pollers.fixedDelay(1).maxMessagesPerPoll(3).advice(own)))
          .handle(message -> {
            handled.incrementAndGet();
            proceed.acquireUninterruptibly();
          })
          .get();
    }
  }

  @Test
  void aStopWaitsForTheMessageInHandAndEndsThePoll() throws Exception {
    var context = contexts.start(Polling.class, Listeners.class);
    Polling polling = context.getBean(Polling.class);
    assertThat(context.getBean("source", Lifecycle.class).isRunning()).isFalse();
    ResourceAgent agent = contexts.agent();
    agent.start(null);
    await().atMost(WAIT).until(() -> polling.handled.get() == 1);
    try {
      contexts.assertStopWaits(agent, "source of the role leader still has a thread at work");
    } finally {
      polling.proceed.release(3);
    }
    agent.stop();

    var threads = context.getBean(ThreadPoolTaskScheduler.class);
    await().atMost(WAIT).until(() -> threads.getActiveCount() == 0);
    assertThat(polling.handled).hasValue(1);
    assertThat(polling.advised).hasValue(1);
  }

  static class Faulty extends AbstractEndpoint {
    volatile boolean broken;

    Faulty() {
      setRole("leader");
    }

    @Override
    public String getComponentType() {
      return "faulty";
    }

    @Override
    protected void doStart() {
      doStop();
    }

    @Override
    protected void doStop() {
      if (broken) {
        broken = false;
        throw new IllegalStateException("planted");
      }
    }
  }

  @Test
  void failuresThatSpringIntegrationOnlyLogsFailTheOperation() throws Exception {
    Faulty endpoint = contexts.start(Handlers.class, Faulty.class).getBean(Faulty.class);
    ResourceAgent first = contexts.agent();
    endpoint.broken = true;
    assertThatThrownBy(() -> first.start(null)).hasMessageContaining("has not started");
    first.stop();

    ResourceAgent second = contexts.agent();
    second.start(null);
    endpoint.broken = true;
    assertThatThrownBy(second::stop).hasMessage("planted");
  }

  @Test
  void aMemberThatIsAddedLaterStopsWithTheRole() throws Exception {
    var roles = contexts.start(Handlers.class).getBean(SmartLifecycleRoleController.class);
    ResourceAgent agent = contexts.agent();
    agent.start(null);
    var late = new LifecycleAdapterTest.Feed();
    late.stops = Runnable::run;
    roles.addLifecycleToRole("leader", late);
    late.start();
    contexts.assertStopWaits(agent, "still runs after its stop");
  }

  static class Careless {
    @Bean
    static SimpleApplicationEventMulticaster applicationEventMulticaster() {
      var multicaster = new SimpleApplicationEventMulticaster();
      multicaster.setTaskExecutor(never -> {});
      multicaster.setErrorHandler(ignored -> {});
      return multicaster;
    }
  }

  @Test
  void listenersArePartOfTheOperationWhateverTheMulticasterDoes() throws Exception {
    Listeners listeners = contexts.start(Careless.class, Listeners.class).getBean(Listeners.class);
    ResourceAgent agent = contexts.agent();
    agent.start(
        (Activation)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Activation.class},
                (proxy, method, arguments) -> listeners.heard.add(method.getName())));
    listeners.leadership.yield();
    listeners.revoked =
        () -> {
          throw new IllegalStateException("planted");
        };
    assertThatThrownBy(agent::stop).hasMessage("planted");
    assertThat(listeners.heard).containsExactly("granted leader", "release", "revoked leader");
  }

  @Test
  void anotherInitiatorCannotGrantTheRole() {
    var context = contexts.start(Handlers.class, Listeners.class);
    var initiator = new DefaultLeaderEventPublisher(context);
    assertThatThrownBy(() -> initiator.publishOnGranted(this, () -> true, "leader"))
        .hasMessageEndingWith("remove that initiator");
    initiator.publishOnGranted(this, () -> true, "other");
    assertThat(context.getBean(Listeners.class).heard).containsExactly("granted other");
    assertThat(context.getBean(SmartLifecycleRoleController.class).noEndpointsRunning("leader"))
        .isTrue();
  }

  static class Detached {
    @Async
    @EventListener(OnRevokedEvent.class)
    void revoked() {}
  }

  @Test
  void likelyMistakesAreNamed() {
    contexts
        .with("pacekeeper.resources.leader.role=leeder")
        .start(Handlers.class, KafkaAdapterTest.Threads.class, Detached.class);
    assertThat(contexts.warnings())
        .anyMatch(line -> line.endsWith("one of [leader]"))
        .anyMatch(line -> line.startsWith("Detached.revoked has @Async"));
    assertThat(contexts.with("pacekeeper.resources.leader.beans=flow").refusal(Polling.class))
        .contains("is a flow");
  }
}
