package io.pacekeeper.spring.adapter;

import jakarta.jms.MessageConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.DelegatingConnectionFactory;
import org.springframework.jms.listener.AbstractJmsListeningContainer;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SimpleMessageListenerContainer;
import org.springframework.jms.support.JmsUtils;

/**
 * Adapts a listener container of Spring JMS. A stop has to close the consumers, because an open
 * consumer keeps its prefetched messages from all other nodes.
 *
 * <p>This class lowers a long {@code receiveTimeout} to 1 s. It also wraps the application's
 * listener, so the container's {@code getMessageListener()} returns a proxy with the same
 * interfaces.
 */
final class JmsContainer implements ListenerContainer {
  private static final Logger LOG = LoggerFactory.getLogger(JmsContainer.class);

  private final String name;
  private final AbstractMessageListenerContainer container;
  private final Gate gate;
  private final JmsCalls calls;

  private JmsContainer(String name, AbstractMessageListenerContainer container, Gate gate) {
    this.name = name;
    this.container = container;
    this.gate = gate;
    if (container instanceof SimpleMessageListenerContainer simple) {
      if (fields(simple).find("taskExecutor", Executor.class).isPresent()) {
        throw new IllegalArgumentException(
            name
                + " has a SimpleMessageListenerContainer with a taskExecutor, so a stop would lose the messages that wait for it: remove the executor");
      }
      simple.setConnectLazily(true);
      if (!simple.isRunning()) {
        disconnect(simple);
      }
    } else if (container instanceof DefaultMessageListenerContainer polling) {
      long own =
          new Fields(polling, DefaultMessageListenerContainer.class)
              .get("receiveTimeout", Long.class);
      if (own == 0 || own > DefaultMessageListenerContainer.DEFAULT_RECEIVE_TIMEOUT) {
        polling.setReceiveTimeout(DefaultMessageListenerContainer.DEFAULT_RECEIVE_TIMEOUT);
      }
    }
    keepNoConsumers(name, container.getConnectionFactory());
    if (container.isPubSubDomain() && !container.isSubscriptionDurable()) {
      LOG.warn(
          "The broker keeps no messages for {} while it moves: make its subscription durable",
          name);
    }
    this.calls = new JmsCalls(name, container, gate);
  }

  static Optional<ListenerContainer> guard(String name, Object object, Gate gate) {
    return object instanceof DefaultMessageListenerContainer
            || object instanceof SimpleMessageListenerContainer
        ? Optional.of(new JmsContainer(name, (AbstractMessageListenerContainer) object, gate))
        : Optional.empty();
  }

  static Map<String, SmartLifecycle> registered(ListableBeanFactory factory) {
    Map<String, SmartLifecycle> all = new TreeMap<>();
    for (var registry : factory.getBeansOfType(JmsListenerEndpointRegistry.class).values()) {
      for (String id : registry.getListenerContainerIds()) {
        all.put(id, Objects.requireNonNull(registry.getListenerContainer(id)));
      }
    }
    return all;
  }

  private static void keepNoConsumers(String name, @Nullable Object connections) {
    if (connections != null
        && Part.targetOf(connections) instanceof CachingConnectionFactory cache
        && cache.isCacheConsumers()) {
      LOG.info(
          "Turning off cacheConsumers, because the consumers of {} must close at its stop", name);
      cache.setCacheConsumers(false);
    } else if (connections instanceof DelegatingConnectionFactory outer) {
      keepNoConsumers(name, outer.getTargetConnectionFactory());
    }
  }

  private static Fields fields(SimpleMessageListenerContainer simple) {
    return new Fields(simple, SimpleMessageListenerContainer.class);
  }

  @Override
  public SmartLifecycle lifecycle() {
    return container;
  }

  @Override
  public void prepare() {
    calls.guardListener();
    if (container instanceof SimpleMessageListenerContainer && !container.isActive()) {
      container.initialize();
    }
  }

  /** The default container ignores a connection that fails to start, and then gets no message. */
  @Override
  public void connect() {
    if (container instanceof DefaultMessageListenerContainer polling
        && polling.getCacheLevel() >= DefaultMessageListenerContainer.CACHE_CONNECTION
        && !polling.isRunning()) {
      Fields fields = new Fields(polling, AbstractJmsListeningContainer.class);
      fields.set("sharedConnectionStarted", true);
      try {
        fields.call("refreshSharedConnection");
      } catch (RuntimeException e) {
        // Without a connection, it keeps trying by itself.
        if (fields.find("sharedConnection", Object.class).isPresent()) {
          throw new IllegalStateException(
              "the connection of %s has not started: %s"
                  .formatted(name, NestedExceptionUtils.getMostSpecificCause(e)),
              e);
        }
      }
    }
  }

  @Override
  public void stop() throws InterruptedException {
    if (container instanceof DefaultMessageListenerContainer polling) {
      polling.stop();
      // Each waits for as long as the broker's client does.
      Until.await(() -> polling.getActiveConsumerCount() == 0);
      if (polling.isRegisteredWithDestination()) {
        closeConsumers(polling);
      }
    } else if (container instanceof SimpleMessageListenerContainer simple) {
      // A shared connection does not stop. Each consumer closes when its call has returned.
      Gate closing = new Gate();
      for (MessageConsumer consumer : consumers(simple)) {
        closing
            .counting(GatedPart::onNewThread)
            .execute(() -> JmsUtils.closeMessageConsumer(consumer));
      }
      try {
        simple.stop();
      } finally {
        Until.await(() -> closing.isEmpty() && gate.isEmpty());
        disconnect(simple);
      }
    }
  }

  /**
   * The last thread closes the consumers only since Spring 6.2.15 and 7.0.2, and there is no thread
   * while all tasks wait for the executor.
   */
  private static void closeConsumers(DefaultMessageListenerContainer polling) {
    Fields fields = new Fields(polling, DefaultMessageListenerContainer.class);
    Lock lock = fields.get("lifecycleLock", Lock.class);
    lock.lock();
    try {
      for (Object task : fields.get("scheduledInvokers", Set.class)) {
        new Fields(task, task.getClass()).call("clearResources");
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns the broker's own consumers, since those of a cache ignore {@code close()}. */
  private static List<MessageConsumer> consumers(SimpleMessageListenerContainer simple) {
    List<MessageConsumer> found = new ArrayList<>();
    for (Object consumer : fields(simple).find("consumers", Set.class).orElse(Set.of())) {
      Class<?> type = consumer.getClass();
      found.add(
          type.getPackage().equals(CachingConnectionFactory.class.getPackage())
              ? new Fields(consumer, type).get("target", MessageConsumer.class)
              : (MessageConsumer) consumer);
    }
    return found;
  }

  /** It has consumers from its creation on, and after a shutdown would use the closed ones. */
  private static void disconnect(SimpleMessageListenerContainer simple) {
    consumers(simple).forEach(JmsUtils::closeMessageConsumer);
    simple.shutdown();
    fields(simple).set("consumers", null);
    fields(simple).set("sessions", null);
  }
}
