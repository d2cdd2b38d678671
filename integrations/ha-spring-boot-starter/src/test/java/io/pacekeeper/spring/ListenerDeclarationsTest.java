package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.annotation.HaResource;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.connection.DelegatingConnectionFactory;
import org.springframework.jms.listener.SimpleMessageListenerContainer;
import org.springframework.scheduling.annotation.Async;

/** Which listeners of Spring AMQP and JMS a context takes, and which it refuses. None connects. */
class ListenerDeclarationsTest {
  @RegisterExtension final Contexts contexts = new Contexts();

  @EnableRabbit
  @EnableJms
  static class Factories {
    @Bean
    static SimpleRabbitListenerContainerFactory rabbitListenerContainerFactory() {
      var factory = new SimpleRabbitListenerContainerFactory();
      factory.setConnectionFactory(new CachingConnectionFactory("127.0.0.1", 1));
      return factory;
    }

    @Bean
    static DefaultJmsListenerContainerFactory jmsListenerContainerFactory(Environment settings) {
      var factory = new DefaultJmsListenerContainerFactory();
      factory.setConnectionFactory(new DelegatingConnectionFactory());
      factory.setPubSubDomain(settings.containsProperty("topic"));
      return factory;
    }
  }

  static class Plain {
    @RabbitListener(id = "orders", queues = "orders", ackMode = "${mode:AUTO}")
    void order(String order) {}

    @JmsListener(id = "refunds", destination = "refunds")
    @JmsListener(id = "returns", destination = "returns")
    void refund(String refund) {}
  }

  @HaResource("shop")
  static class Annotated extends Plain {}

  @ParameterizedTest
  @ValueSource(classes = {Plain.class, Annotated.class})
  void propertiesAndTheAnnotationTakeListenersAwayFromSpring(Class<?> listeners) {
    if (listeners == Plain.class) {
      contexts.with(
          "pacekeeper.resources.shop.rabbit-listeners=orders",
          "pacekeeper.resources.shop.jms-listeners=refunds,returns");
    }
    var context = contexts.start(Factories.class, listeners);
    assertThat(contexts.resources()).map(Resource::id).containsExactly("shop");
    assertThat(context.getBean(RabbitListenerEndpointRegistry.class).isRunning()).isFalse();
    assertThat(context.getBean(JmsListenerEndpointRegistry.class).isRunning()).isFalse();
    assertThat(contexts.warnings()).isEmpty();
  }

  @HaResource("shop")
  static class Nameless {
    @JmsListener(destination = "refunds")
    void refund(String refund) {}
  }

  @HaResource("shop")
  static class Promising {
    @RabbitListener(id = "orders", queues = "orders")
    CompletableFuture<String> order(String order) {
      return new CompletableFuture<>();
    }
  }

  @HaResource("shop")
  static class Detached {
    @Async
    @JmsListener(id = "refunds", destination = "refunds")
    void refund(String refund) {}
  }

  @HaResource("shop")
  static class HandingOn extends SimpleMessageListenerContainer {
    HandingOn() {
      setConnectionFactory(new DelegatingConnectionFactory());
      setConnectLazily(true);
      setDestinationName("refunds");
      setTaskExecutor(new SimpleAsyncTaskExecutor());
    }
  }

  @Test
  void aLowerPrefetchThanTheListenerMayRelyOnIsLoggedOnce() {
    contexts.with("mode=MANUAL").start(Factories.class, Annotated.class);
    assertThat(contexts.warnings())
        .singleElement()
        .asString()
        .contains(
            "prefetch of the Rabbit listener orders is lowered from 250 to 10", "max-prefetch");
  }

  @Test
  void aLimitOfThePrefetchThatCannotApplyIsRefused() {
    contexts.with("pacekeeper.resources.orders.max-prefetch=50");
    assertThat(contexts.refusal(KafkaAdapterTest.Clients.class, KafkaAdapterTest.Orders.class))
        .endsWith("it has max-prefetch, but no Rabbit listener: remove the property");
  }

  @Test
  void aLimitOfThePrefetchMustBePositive() {
    contexts.with("pacekeeper.resources.shop.max-prefetch=0");
    assertThat(contexts.refusal(Factories.class, Annotated.class))
        .endsWith("max-prefetch is 0: use a number from 1 to 65535");
  }

  @Test
  void whatWouldLoseOrDoubleWorkIsRefusedByName() {
    assertThat(contexts.refusal(Factories.class, Nameless.class))
        .endsWith("a @JmsListener without an id: give it one");
    assertThat(contexts.refusal(Factories.class, Promising.class))
        .contains("the Rabbit listener orders is asynchronous");
    assertThat(contexts.refusal(Factories.class, KafkaAdapterTest.Threads.class, Detached.class))
        .contains("the JMS listener refunds has @Async");
    assertThat(contexts.refusal(HandingOn.class)).endsWith("remove the executor");
    assertThat(contexts.with("mode=NONE").refusal(Factories.class, Annotated.class))
        .contains("the Rabbit listener orders has the acknowledge mode NONE");
    assertThat(
            contexts
                .with("pacekeeper.resources.shop.jms-listeners=orders")
                .refusal(Factories.class, Annotated.class))
        .contains("no JMS listener has the id 'orders': name one of [refunds, returns]");
  }

  @Test
  void aSubscriptionForWhichTheBrokerKeepsNothingIsNamed() {
    contexts.with("topic=true").start(Factories.class, Annotated.class);
    assertThat(contexts.warnings())
        .hasSize(2)
        .allMatch(line -> line.endsWith("make its subscription durable"));
  }
}
