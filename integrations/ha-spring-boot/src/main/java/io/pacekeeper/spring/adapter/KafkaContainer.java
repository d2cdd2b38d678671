package io.pacekeeper.spring.adapter;

import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.apache.kafka.clients.consumer.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.event.ConsumerStartingEvent;
import org.springframework.kafka.event.ConsumerStoppingEvent;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DelegatingMessageListener;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.adapter.AsyncRepliesAware;

/**
 * The container of a Kafka listener. A consumer thread calls the application in many places, up to
 * its very end, so it stays inside the gate while it lives. A stop ends its waits for the broker.
 *
 * <p>The container cannot tell that end: {@code isRunning()} is false when a stop begins, {@code
 * stop()} gives up after 10 seconds, and the callback comes at once if another stop has begun
 * before.
 */
final class KafkaContainer<K, V> implements ListenerContainer {
  private final String name;
  private final AbstractMessageListenerContainer<K, V> container;
  private final Gate gate;
  private final KafkaProgress<K, V> progress;

  /** By the proxy that the container has. */
  private final Map<Object, KafkaClient> clients =
      Collections.synchronizedMap(new IdentityHashMap<>());

  private KafkaContainer(String name, AbstractMessageListenerContainer<K, V> container, Gate gate) {
    this.name = name;
    this.container = container;
    this.gate = gate;
    this.progress = new KafkaProgress<>(container, this::client);
    ContainerProperties properties = container.getContainerProperties();
    if (returnsEarly(properties.getMessageListener())) {
      throw Library.asynchronous(name);
    }
    // The rest of a poll can take longer than a stop may. KafkaClient hands those records back.
    properties.setStopImmediate(true);
    Executor own = properties.getListenerTaskExecutor();
    Executor threads =
        gate.counting(
            own == null ? new SimpleAsyncTaskExecutor(container.getListenerId() + "-C-") : own);
    properties.setListenerTaskExecutor(threads::execute);
    wrapClients(new Fields(container, AbstractMessageListenerContainer.class));
    ApplicationEventPublisher events = container.getApplicationEventPublisher();
    container.setApplicationEventPublisher(event -> {
      hear(event);
      if (events != null) {
        events.publishEvent(event);
      }
    });
  }

  static Optional<ListenerContainer> guard(String name, Object object, Gate gate) {
    if (object instanceof AbstractMessageListenerContainer<?, ?> container) {
      return Optional.of(new KafkaContainer<>(name, container, gate));
    } else if (object instanceof MessageListenerContainer) {
      throw Library.unknown(name, object);
    }
    return Optional.empty();
  }

  static Map<String, SmartLifecycle> registered(ListableBeanFactory factory) {
    Map<String, SmartLifecycle> all = new TreeMap<>();
    for (var registry : factory.getBeansOfType(KafkaListenerEndpointRegistry.class).values()) {
      for (String id : registry.getListenerContainerIds()) {
        all.put(id, Objects.requireNonNull(registry.getListenerContainer(id)));
      }
    }
    return all;
  }

  private static boolean returnsEarly(@Nullable Object listener) {
    return (listener instanceof AsyncRepliesAware aware && aware.isAsyncReplies())
        || (listener instanceof DelegatingMessageListener<?> outer
            && returnsEarly(outer.getDelegate()));
  }

  /**
   * Replaces this container's consumer factory with a proxy that wraps each new Kafka client. The
   * factory itself stays unchanged, because other listeners share it. The container's field is
   * final and has no setter, so it is set by reflection.
   */
  private void wrapClients(Fields fields) {
    ConsumerFactory<?, ?> factory = fields.get("consumerFactory", ConsumerFactory.class);
    fields.set(
        "consumerFactory",
        Proxies.around(
            factory,
            call -> {
              Object result = call.proceed();
              if (!(result instanceof Consumer<?, ?> consumer)) {
                return result;
              }
              Map<Object, Object> settings = new HashMap<>(factory.getConfigurationProperties());
              for (Object argument : call.getArguments()) {
                if (argument instanceof Properties overrides) {
                  settings.putAll(overrides);
                }
              }
              KafkaClient client = new KafkaClient(name, consumer, lastCommit(settings), gate);
              clients.values().removeIf(KafkaClient::isClosed);
              clients.put(client.proxy, client);
              return client.proxy;
            }));
  }

  private KafkaClient.LastCommit lastCommit(Map<Object, Object> settings) {
    ContainerProperties properties = container.getContainerProperties();
    if (container.getGroupId() == null || !gate.isOpen()) {
      return KafkaClient.LastCommit.NOTHING;
    } else if (Boolean.parseBoolean(String.valueOf(settings.get("enable.auto.commit")))) {
      return KafkaClient.LastCommit.ALL_POSITIONS;
    }
    boolean leftToTheApplication =
        properties.getAckMode() == ContainerProperties.AckMode.MANUAL
            || properties.getAckMode() == ContainerProperties.AckMode.MANUAL_IMMEDIATE
            || properties.getAssignmentCommitOption()
                == ContainerProperties.AssignmentCommitOption.NEVER;
    return !leftToTheApplication
            && settings.getOrDefault("auto.offset.reset", "latest").equals("latest")
        ? KafkaClient.LastCommit.FIRST_POSITIONS
        : KafkaClient.LastCommit.CORRECTIONS;
  }

  private void hear(Object event) {
    // Each consumer thread comes by here before its first poll, whoever has started it.
    if (event instanceof ConsumerStartingEvent && !gate.isOpen()) {
      Part.warnOfStray(name);
      stop();
    } else if (event instanceof ConsumerStoppingEvent stopping) {
      client(stopping.getConsumer()).ifPresent(KafkaClient::handBack);
    }
  }

  private Optional<KafkaClient> client(Consumer<?, ?> proxy) {
    return Optional.ofNullable(clients.get(proxy));
  }

  @Override
  public SmartLifecycle lifecycle() {
    return container;
  }

  @Override
  public void prepare() {
    progress.install();
    if (gate.isEmpty()) {
      clients.clear(); // A start that fails leaves a client that nobody closes.
    }
  }

  @Override
  public boolean works() {
    return container.isRunning() && container.isInExpectedState() && !gate.isEmpty();
  }

  @Override
  public void stop() {
    container.stop(() -> {});
  }

  @Override
  public void hurry(StopDeadline deadline) {
    clients.values().forEach(client -> client.hurry(deadline));
  }
}
