package io.pacekeeper.spring;

import static io.pacekeeper.spring.Contexts.WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.annotation.HaResource;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.kafka.inbound.KafkaMessageDrivenChannelAdapter;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.stereotype.Component;

/** Spring's real containers, on clients that need no broker. */
@Tag("slow")
class KafkaAdapterTest {
  @RegisterExtension final Contexts contexts = new Contexts();

  @EnableKafka
  static class Clients {
    final BlockingQueue<String> topic = new LinkedBlockingQueue<>();
    final List<String> received = new CopyOnWriteArrayList<>();
    final List<ConcurrentMessageListenerContainer<String, String>> containers =
        new CopyOnWriteArrayList<>();
    final Semaphore proceed = new Semaphore(0);
    final AtomicInteger polls = new AtomicInteger();
    final AtomicInteger open = new AtomicInteger();

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
      var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
      factory.setConcurrency(2);
      factory.setContainerCustomizer(containers::add);
      factory.getContainerProperties().setShutdownTimeout(1);
      factory.setConsumerFactory(
          new DefaultKafkaConsumerFactory<String, String>(Map.of("group.id", "shop")) {
            @Override
            protected Consumer<String, String> createRawConsumer(Map<String, Object> settings) {
              return client();
            }
          });
      return factory;
    }

    @SuppressWarnings("unchecked")
    private Consumer<String, String> client() {
      open.incrementAndGet();
      return (Consumer<String, String>)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Consumer.class},
              (proxy, method, arguments) ->
                  switch (method.getName()) {
                    case "poll" -> poll();
                    case "close" -> open.decrementAndGet();
                    case "metrics" -> Map.of();
                    case "assignment", "paused" -> Set.of();
                    default -> null;
                  });
    }

    @SuppressWarnings({"deprecation", "removal"}) // Kafka 3 has no other constructor.
    private ConsumerRecords<String, String> poll() throws InterruptedException {
      polls.incrementAndGet();
      String words = topic.poll(10, TimeUnit.MILLISECONDS);
      if (words == null) {
        return ConsumerRecords.empty();
      } else if (words.equals("forbidden")) {
        throw new AuthorizationException("planted");
      }
      return new ConsumerRecords<>(
          Map.of(
              new TopicPartition("orders", 0),
              Stream.of(words.split(" "))
                  .map(word -> new ConsumerRecord<>("orders", 0, 0, "", word))
                  .toList()));
    }

    void book(String order) {
      received.add(order);
      proceed.acquireUninterruptibly();
    }
  }

  private static volatile Clients ledger;

  @Component
  @HaResource("orders")
  static class Orders {
    @KafkaListener(id = "orders", topics = "orders")
    void receive(String order) {
      ledger.book(order);
    }
  }

  @Lazy
  static class LazyOrders extends Orders {}

  private AnnotationConfigApplicationContext start(Class<?> listeners) {
    AnnotationConfigApplicationContext context = contexts.start(Clients.class, listeners);
    ledger = context.getBean(Clients.class);
    return context;
  }

  private ResourceAgent busy() throws Exception {
    ResourceAgent agent = contexts.agent();
    agent.start(null);
    ledger.topic.add("first second");
    await().atMost(WAIT).until(() -> !ledger.received.isEmpty());
    assertThat(agent.monitor()).isTrue();
    return agent;
  }

  private void assertStopsAfterTheRecordInHand(ResourceAgent agent) throws Exception {
    contexts.assertStopWaits(agent, "still has a thread at work");
    // Another thread tells the consumers of the stop. Until then, they may begin a record.
    await()
        .atMost(WAIT)
        .until(() ->
            ledger.containers.stream()
                .flatMap(one -> one.getContainers().stream())
                .noneMatch(MessageListenerContainer::isRunning));
    ledger.proceed.release(2);
    agent.stop();
    assertThat(ledger.open).hasValue(0);
    assertThat(ledger.received).containsExactly("first");
  }

  @Test
  void aStopWaitsForTheRecordInHandAndLeavesTheRest() throws Exception {
    start(LazyOrders.class);
    assertThat(ledger.open).hasValue(0);
    assertThat(contexts.warnings()).isEmpty();
    assertStopsAfterTheRecordInHand(busy());
  }

  @Test
  void aStopWithoutAThreadOfItsOwnStillStops() throws Exception {
    start(Orders.class);
    ResourceAgent agent = contexts.agent();
    agent.start(null);
    var noThreads =
        new InheritableThreadLocal<Boolean>() {
          @Override
          protected Boolean childValue(Boolean unused) {
            throw new OutOfMemoryError("unable to create native thread");
          }
        };
    noThreads.set(true);
    try {
      agent.stop();
    } finally {
      noThreads.remove();
    }
    assertThat(ledger.open).hasValue(0);
  }

  @Test
  void aStopAlsoWaitsIfTheContainerHasGivenUpBefore() throws Exception {
    var registry = start(Orders.class).getBean(KafkaListenerEndpointRegistry.class);
    ResourceAgent agent = busy();
    registry.stop();
    assertStopsAfterTheRecordInHand(agent);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aListenerThatSomethingElseStartsNeverPolls(boolean enabled) {
    contexts.with("pacekeeper.enabled=" + enabled);
    AnnotationConfigApplicationContext context = start(Orders.class);
    context.stop();
    context.start();
    await().atMost(WAIT).until(() -> ledger.polls.get() > 0 || ledger.open.get() == 0);
    context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainer("orders").start();
    await().atMost(WAIT).until(() -> ledger.polls.get() > 0 || ledger.open.get() == 0);
    assertThat(ledger.polls).hasValue(0);
  }

  @ParameterizedTest
  @ValueSource(classes = {Orders.class, Inbound.class})
  void aConsumerThatHasDiedFailsTheMonitorAndCanStartAgain(Class<?> listener) throws Exception {
    if (listener == Inbound.class) {
      contexts.with("pacekeeper.resources.orders.role=leader");
    }
    start(listener);
    ResourceAgent agent = contexts.agent();
    agent.start(null);
    ledger.topic.add("forbidden");
    await()
        .atMost(WAIT)
        .untilAsserted(
            () -> assertThatThrownBy(agent::monitor).hasMessageEndingWith("does not run any more"));
    agent.stop();
    assertStopsAfterTheRecordInHand(busy());
  }

  @EnableIntegration
  static class Inbound {
    @Bean
    KafkaMessageDrivenChannelAdapter<String, String> endpoint(
        ConcurrentKafkaListenerContainerFactory<String, String> factory) {
      var endpoint = new KafkaMessageDrivenChannelAdapter<>(factory.createContainer("orders"));
      endpoint.setOutputChannel((message, timeout) -> {
        ledger.book((String) message.getPayload());
        return true;
      });
      endpoint.setRole("leader");
      return endpoint;
    }
  }

  static class Retries {
    @Bean
    static KafkaTemplate<String, String> kafkaTemplate() {
      return new KafkaTemplate<>(() -> {
        throw new AssertionError("nothing is sent");
      });
    }

    @Bean
    static ThreadPoolTaskScheduler scheduler() {
      return new ThreadPoolTaskScheduler();
    }

    @RetryableTopic(attempts = "2", autoCreateTopics = "false", kafkaTemplate = "kafkaTemplate")
    @KafkaListener(id = "orders", topics = "orders")
    void order(String order) {}

    @KafkaListener(id = "prices", topics = "prices")
    void price(String price) {}
  }

  @Test
  void aPropertyTakesAListenerWithItsRetryTopicsAndNoOther() throws Exception {
    contexts.with("pacekeeper.resources.orders.kafka-listeners=orders");
    var containers =
        start(Retries.class).getBean(KafkaListenerEndpointRegistry.class).getListenerContainers();
    assertThat(containers)
        .filteredOn(MessageListenerContainer::isRunning)
        .map(MessageListenerContainer::getListenerId)
        .containsExactly("prices");
    contexts.agent().start(null);
    assertThat(containers).hasSize(4).allMatch(MessageListenerContainer::isRunning);
  }

  static class KeptDeadLetters extends Retries {
    @RetryableTopic(
        attempts = "2",
        autoCreateTopics = "false",
        kafkaTemplate = "kafkaTemplate",
        autoStartDltHandler = "${drain}")
    @KafkaListener(id = "refunds", topics = "refunds", autoStartup = "${auto}")
    void refund(String refund) {}
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "false, true"})
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  void deadLettersWaitIfTheirHandlerIsTurnedOff(boolean auto, boolean drain) throws Exception {
    contexts.with(
        "pacekeeper.resources.refunds.kafka-listeners=refunds", "auto=" + auto, "drain=" + drain);
    var registry = start(KeptDeadLetters.class).getBean(KafkaListenerEndpointRegistry.class);
    MessageListenerContainer deadLetters = registry.getListenerContainer("refunds-dlt");
    ResourceAgent agent = contexts.agent();
    agent.start(null);
    assertThat(registry.getListenerContainers())
        .filteredOn(one -> one != deadLetters)
        .allMatch(MessageListenerContainer::isRunning);
    assertThat(deadLetters.isRunning()).isEqualTo(drain);
    assertThat(agent.monitor()).isTrue();

    deadLetters.start();
    assertThat(deadLetters.isRunning()).isTrue();
    agent.stop();
    assertThat(deadLetters.isRunning()).isFalse();
  }

  @HaResource("orders")
  static class Nameless {
    @KafkaListener(topics = "orders")
    void receive(String order) {}
  }

  @HaResource("orders")
  static class Promising {
    @KafkaListener(id = "${listener:orders}", topics = "orders")
    CompletableFuture<String> receive(String order) {
      return new CompletableFuture<>();
    }
  }

  @Async
  @HaResource("orders")
  static class Detached {
    @KafkaListener(id = "orders", topics = "orders")
    void receive(String order) {}
  }

  @EnableAsync
  static class Threads {}

  @Test
  void aListenerThatCannotBeFoundOrAwaitedIsRefused() {
    assertThat(contexts.refusal(Clients.class, Nameless.class)).contains("without an id");
    assertThat(contexts.refusal(Clients.class, Promising.class)).contains("orders is asynchronous");
    assertThat(contexts.refusal(Clients.class, Threads.class, Detached.class))
        .endsWith("remove @Async");
  }

  @Test
  void theListenerInTheManualIsTheOneThatRunsHere() throws IOException {
    String shown = Files.readString(Path.of("../../docs/adapters.md")).split("```(java)?\n")[1];
    String source =
        Files.readString(
            Path.of(
                "../ha-spring-boot-starter/src/test/java/io/pacekeeper/spring/KafkaAdapterTest.java"));
    assertThat(shown.lines()).hasSizeLessThanOrEqualTo(5);
    assertThat(source.replace("static ", "")).containsIgnoringWhitespaces(shown);
  }
}
