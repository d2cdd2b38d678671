package io.pacekeeper.spring.adapter;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.RabbitListenerEndpointRegistry;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.amqp.rabbit.support.ActiveObjectCounter;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Adapts a listener container of Spring AMQP. The container's own stop is not enough: it keeps
 * handling the prefetched messages, and closes the channel after 5 seconds even if the listener is
 * still running. The broker then delivers the listener's message again.
 *
 * <p>This class changes the container's behaviour in these ways:
 *
 * <ul>
 *   <li>A long {@code receiveTimeout} is lowered to 1 s, and {@link RabbitPrefetch} lowers a large
 *       batch size. A consumer that gathers messages into batches keeps both of its settings.
 *   <li>If the listener is waiting between two retries during a stop, it is interrupted 2 s before
 *       the node would halt the JVM. The message returns to its queue. Spring Boot 4 also passes it
 *       to the {@code MessageRecoverer}.
 *   <li>The acknowledge mode {@code NONE} is refused, because each stop would lose the prefetched
 *       messages. Switching to {@code AUTO} silently could deliver a message twice, which the
 *       application may not expect.
 * </ul>
 */
final class RabbitContainer implements ListenerContainer {
  /** Longer than a consumer needs to look up from its wait for a message. */
  private static final Duration TO_NOTICE = Duration.ofMillis(1500);

  private final String name;
  private final AbstractMessageListenerContainer container;
  private final Gate gate;
  private final Fields fields;
  private final RabbitCalls calls;
  private final boolean requeuesEachRollback;

  /** Counts the container's threads. Each closes its channel at its end. */
  private final Gate threads = new Gate();

  private RabbitContainer(String name, AbstractMessageListenerContainer container, Gate gate) {
    var listener = container.getMessageListener();
    if (listener != null && listener.isAsyncReplies()) {
      throw Library.asynchronous(name);
    } else if (container.getAcknowledgeMode().isAutoAck()) {
      throw new IllegalArgumentException(
          name
              + " has the acknowledge mode NONE, so each stop would lose what the broker has sent ahead: use AUTO");
    }
    this.name = name;
    this.container = container;
    this.gate = gate;
    this.fields = new Fields(container, AbstractMessageListenerContainer.class);
    this.requeuesEachRollback = fields.get("alwaysRequeueWithTxManagerRollback", Boolean.class);
    this.calls = new RabbitCalls(name, container, gate);
    container.setTaskExecutor(threads.counting(fields.get("taskExecutor", Executor.class)));
    if (container instanceof SimpleMessageListenerContainer simple
        && !simple.isConsumerBatchEnabled()) {
      long own =
          new Fields(simple, SimpleMessageListenerContainer.class)
              .get("receiveTimeout", Long.class);
      if (own < 0 || own > SimpleMessageListenerContainer.DEFAULT_RECEIVE_TIMEOUT) {
        simple.setReceiveTimeout(SimpleMessageListenerContainer.DEFAULT_RECEIVE_TIMEOUT);
      }
    }
  }

  static Optional<ListenerContainer> guard(String name, Object object, Gate gate) {
    return object instanceof SimpleMessageListenerContainer
            || object instanceof DirectMessageListenerContainer
        ? Optional.of(new RabbitContainer(name, (AbstractMessageListenerContainer) object, gate))
        : Optional.empty();
  }

  static Map<String, SmartLifecycle> registered(ListableBeanFactory factory) {
    Map<String, SmartLifecycle> all = new TreeMap<>();
    for (var registry : factory.getBeansOfType(RabbitListenerEndpointRegistry.class).values()) {
      // The type of the containers differs between the versions, so no signature may name it.
      Map<?, ?> containers =
          new Fields(registry, RabbitListenerEndpointRegistry.class)
              .get("listenerContainers", Map.class);
      containers.forEach((id, container) -> all.put((String) id, (SmartLifecycle) container));
    }
    return all;
  }

  @Override
  public SmartLifecycle lifecycle() {
    return container;
  }

  @Override
  public boolean limitPrefetch(int limit) {
    new RabbitPrefetch(name, container, limit).apply();
    return true;
  }

  @Override
  public void prepare() {
    calls.reset();
    container.setAlwaysRequeueWithTxManagerRollback(requeuesEachRollback);
  }

  @Override
  public void stop() throws InterruptedException {
    if (container instanceof SimpleMessageListenerContainer) {
      // Only force ends a consumer that gathers a batch, so the calls have to end first.
      Until.await(() ->
          calls.givesBack()
              || gate.lockIfQuiet(since -> !calls.isMidway() || Until.hasPassed(TO_NOTICE, since)));
      // The end of such a consumer rolls its transaction back, which is no fault of the messages.
      container.setAlwaysRequeueWithTxManagerRollback(true);
      stop(!calls.givesBack());
      Until.await(threads::isEmpty, TO_NOTICE);
    } else {
      // Its calls run on threads that all listeners of the connection share. None may wait long.
      stop(false);
      ActiveObjectCounter<?> channels =
          new Fields(container, DirectMessageListenerContainer.class)
              .get("cancellationLock", ActiveObjectCounter.class);
      Until.await(() ->
          gate.isQuiet(since -> channels.getCount() == 0 || Until.hasPassed(TO_NOTICE, since)));
    }
  }

  /** The application's settings stay in force for its own stops. */
  private void stop(boolean closeByForce) {
    long timeout = fields.get("shutdownTimeout", Long.class);
    boolean forceStop = fields.get("forceStop", Boolean.class);
    boolean forceClose = fields.get("forceCloseChannel", Boolean.class);
    container.setShutdownTimeout(TO_NOTICE.toMillis());
    container.setForceStop(false);
    container.setForceCloseChannel(closeByForce);
    try {
      container.stop();
    } finally {
      container.setShutdownTimeout(timeout);
      container.setForceStop(forceStop);
      container.setForceCloseChannel(forceClose);
    }
  }

  @Override
  public void hurry(StopDeadline deadline) {
    if (deadline.isLastChance()) {
      calls.endRetries();
    }
  }
}
