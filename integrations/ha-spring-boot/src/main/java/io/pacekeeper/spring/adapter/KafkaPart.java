package io.pacekeeper.spring.adapter;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.kafka.annotation.KafkaHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.event.ConsumerStartingEvent;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DelegatingMessageListener;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.kafka.listener.adapter.AsyncRepliesAware;
import org.springframework.util.ReflectionUtils;

/**
 * The container of a Kafka listener. It has stopped when its consumer threads have ended.
 *
 * <p>The container cannot tell that: {@code isRunning()} is false when a stop begins, {@code
 * stop()} gives up after 10 seconds, and the callback comes at once if another stop has begun
 * before.
 */
final class KafkaPart extends Part {
  private final MessageListenerContainer container;

  private KafkaPart(String name, MessageListenerContainer container) {
    super(name, container);
    this.container = container;
    guard(name, container, gate);
  }

  static @Nullable Part ofContainer(String name, Object bean) {
    return bean instanceof MessageListenerContainer found ? new KafkaPart(name, found) : null;
  }

  /** Returns the ids of the listeners that a class declares, with their placeholders. */
  static List<String> idsIn(Class<?> type) {
    List<String> ids =
        Stream.<AnnotatedElement>concat(
                Stream.of(type),
                Stream.of(
                    ReflectionUtils.getUniqueDeclaredMethods(
                        type, ReflectionUtils.USER_DECLARED_METHODS)))
            .flatMap(KafkaPart::idsOn)
            .toList();
    if (ids.contains("")) {
      throw new IllegalArgumentException(
          type.getName()
              + " has @HaResource and a @KafkaListener without an id: give it one, with idIsGroup = false to keep its consumer group");
    }
    return ids;
  }

  private static Stream<String> idsOn(AnnotatedElement place) {
    return AnnotatedElementUtils.findMergedRepeatableAnnotations(place, KafkaListener.class)
        .stream()
        .map(KafkaListener::id);
  }

  /** Returns the ids of the listeners that call a method. */
  static Stream<String> idsThatCall(Method method) {
    return idsOn(
        AnnotatedElementUtils.hasAnnotation(method, KafkaHandler.class)
            ? method.getDeclaringClass()
            : method);
  }

  /** Returns the containers of all listeners, by their ids. */
  static Map<String, SmartLifecycle> containers(ListableBeanFactory factory) {
    Map<String, SmartLifecycle> all = new TreeMap<>();
    for (var registry : factory.getBeansOfType(KafkaListenerEndpointRegistry.class).values()) {
      for (String id : registry.getListenerContainerIds()) {
        all.put(id, Objects.requireNonNull(registry.getListenerContainer(id)));
      }
    }
    return all;
  }

  /** Returns the container of a listener and those of its retry topics, by their ids. */
  static Map<String, SmartLifecycle> containers(ListableBeanFactory factory, String id) {
    Map<String, SmartLifecycle> all = containers(factory);
    Map<String, SmartLifecycle> found = new TreeMap<>();
    all.forEach(
        (other, one) -> {
          if (id.equals(other)
              || (one instanceof AbstractMessageListenerContainer<?, ?> retry
                  && id.equals(retry.getMainListenerId()))) {
            found.put(other, one);
          }
        });
    if (found.isEmpty()) {
      throw new IllegalArgumentException(
          "no Kafka listener has the id '%s': name one of %s, or make its bean not lazy"
              .formatted(id, all.keySet()));
    }
    return found;
  }

  /**
   * Guards the container in an endpoint of Spring Integration, which has no getter for it. Returns
   * whether there is one.
   */
  static boolean guardContainersIn(String name, Object endpoint, Gate gate) {
    List<MessageListenerContainer> found = new ArrayList<>();
    ReflectionUtils.doWithFields(
        endpoint.getClass(),
        field -> {
          ReflectionUtils.makeAccessible(field);
          if (field.get(endpoint) instanceof MessageListenerContainer inner) {
            found.add(inner);
          }
        },
        field -> MessageListenerContainer.class.isAssignableFrom(field.getType()));
    found.forEach(inner -> guard(name, inner, gate));
    return !found.isEmpty();
  }

  private static void guard(String name, MessageListenerContainer given, Gate gate) {
    if (!(given instanceof AbstractMessageListenerContainer<?, ?> container)) {
      throw new IllegalArgumentException(
          "%s has a %s, whose end cannot be checked: write a service with @Start and @Stop for it"
              .formatted(name, given.getClass().getSimpleName()));
    }
    ContainerProperties properties = container.getContainerProperties();
    if (returnsEarly(properties.getMessageListener())) {
      throw new IllegalArgumentException(
          name
              + " is asynchronous, so its work could go on after the stop: let the method wait for its result");
    }
    // The rest of a poll can take longer than a stop may. The next owner gets those records.
    properties.setStopImmediate(true);
    Executor own = properties.getListenerTaskExecutor();
    Executor threads =
        own == null ? new SimpleAsyncTaskExecutor(container.getListenerId() + "-C-") : own;
    properties.setListenerTaskExecutor(consumer -> runCounted(consumer, threads, gate));
    ApplicationEventPublisher events = container.getApplicationEventPublisher();
    container.setApplicationEventPublisher(
        event -> {
          // Each consumer thread comes by here before its first poll, whoever has started it.
          if (event instanceof ConsumerStartingEvent && !gate.isOpen()) {
            warnOfStray(name);
            container.stop(() -> {});
          }
          if (events != null) {
            events.publishEvent(event);
          }
        });
  }

  private static boolean returnsEarly(@Nullable Object listener) {
    return (listener instanceof AsyncRepliesAware aware && aware.isAsyncReplies())
        || (listener instanceof DelegatingMessageListener<?> outer
            && returnsEarly(outer.getDelegate()));
  }

  private static void runCounted(Runnable consumer, Executor threads, Gate gate) {
    // It runs even if the gate is closed, because only it closes its client.
    gate.enter();
    try {
      threads.execute(
          () -> {
            try {
              consumer.run();
            } finally {
              gate.leave();
            }
          });
    } catch (RuntimeException | Error e) {
      gate.leave();
      throw e;
    }
  }

  @Override
  boolean startsInTheBackground() {
    return false;
  }

  @Override
  boolean works() {
    return container.isRunning() && container.isInExpectedState() && !gate.isEmpty();
  }

  /** The container never calls back if all its consumers are stopping already. */
  @Override
  void stop(Runnable callback) {
    container.stop(() -> {});
    callback.run();
  }
}
