package io.pacekeeper.spring.adapter;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.core.Message;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.MessageAckListener;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.exception.MessageRejectedWhileStoppingException;
import org.springframework.amqp.rabbit.transaction.RabbitTransactionManager;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.interceptor.DelegatingTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.ErrorHandler;

/**
 * Leads the calls of a Rabbit listener through the gate, with their advice, transaction and error
 * handler.
 */
final class RabbitCalls {
  private static final Logger LOG = LoggerFactory.getLogger(RabbitCalls.class);
  private static final Duration LONGEST_AT_THE_GATE = Duration.ofMinutes(10);
  private static final Duration UNTIL_THE_STOP_BEGINS = Duration.ofMillis(500);
  private static final long ANY_TAG = -1;
  private static final long NO_TAG = -2;

  private final String name;
  private final AbstractMessageListenerContainer container;
  private final Gate gate;
  private final ErrorHandler guardedErrors = this::handleError;
  private final MethodInterceptor outermost = this::call;
  private final MethodInterceptor innermost = this::attempt;
  private final @Nullable GatedTransactions transactions;
  private final Waits retries = new Waits();

  /**
   * The threads between two calls that share an acknowledgement, or before an error handler, each
   * with the tag of the delivery that it may go on with.
   */
  private final Map<Thread, Long> midway = Collections.synchronizedMap(new WeakHashMap<>());

  /** The application's {@code batchSize} while a stop has replaced it, or 0. */
  private int ownBatchSize;

  private volatile ErrorHandler errors = failure -> {};
  private volatile boolean givesBack;

  RabbitCalls(String name, AbstractMessageListenerContainer container, Gate gate) {
    this.name = name;
    this.container = container;
    this.gate = gate;
    Fields fields = new Fields(container, AbstractMessageListenerContainer.class);

    // The commit of a transaction that only the broker has is an acknowledgement.
    transactions =
        fields
            .find("transactionManager", PlatformTransactionManager.class)
            .filter(own -> !(own instanceof RabbitTransactionManager))
            .map(own -> new GatedTransactions(own, gate))
            .orElse(null);
    if (transactions != null) {
      container.setTransactionManager(transactions);
    }
    container.setTransactionAttribute(
        new DelegatingTransactionAttribute(
            fields.get("transactionAttribute", TransactionAttribute.class)) {
          @Override
          public boolean rollbackOn(Throwable failure) {
            return failure instanceof MessageRejectedWhileStoppingException
                || super.rollbackOn(failure);
          }
        });

    MessageAckListener acknowledgements =
        fields.get("messageAckListener", MessageAckListener.class);
    container.setMessageAckListener((success, tag, cause) -> {
      midway.remove(Thread.currentThread());
      acknowledgements.onComplete(success, tag, cause);
    });
    install();
  }

  /** The application may set its own error handler or advice at any time. */
  private void install() {
    Fields fields = new Fields(container, AbstractMessageListenerContainer.class);
    fields
        .find("errorHandler", ErrorHandler.class)
        .filter(own -> !own.equals(guardedErrors))
        .ifPresent(own -> errors = own);
    container.setErrorHandler(guardedErrors);
    List<Advice> chain = new ArrayList<>(List.of(fields.get("adviceChain", Advice[].class)));
    if (!chain.contains(outermost)) {
      chain.add(0, outermost);
      chain.add(innermost);
      container.setAdviceChain(chain.toArray(Advice[]::new));
      // Only then does it read its advice again.
      fields.set("initialized", false);
      container.initialize();
    }
  }

  private @Nullable Object call(MethodInvocation call) throws Throwable {
    Message single = call.getArguments()[1] instanceof Message one ? one : null;
    long tag = single == null ? ANY_TAG : single.getMessageProperties().getDeliveryTag();
    if (!enter(tag)) {
      throw new MessageRejectedWhileStoppingException();
    }
    try {
      if (transactions != null) {
        transactions.stayInside();
      }
      Object result = adviseAndCall(call);
      if (batchGoesOn()) {
        midway.put(Thread.currentThread(), ANY_TAG);
      } else if (single != null && hasFurtherFragments(single)) {
        midway.put(Thread.currentThread(), tag);
      }
      return result;
    } catch (RuntimeException e) {
      if (container.isActive()) {
        midway.put(Thread.currentThread(), NO_TAG);
      } else {
        handleError(e); // A container that stops does not call it.
      }
      throw e;
    } finally {
      gate.leave();
    }
  }

  private @Nullable Object adviseAndCall(MethodInvocation call) throws Throwable {
    try {
      Object result = call.proceed();
      if (!retries.end()) {
        return result;
      }
    } catch (Throwable e) {
      if (!retries.end()) {
        throw e;
      }
    }
    // Advice can take an interrupted pause for the last attempt, and drop the message. An active
    // container would answer the rejection with a new consumer, which its stop can miss.
    givesBack = true;
    Until.await(() -> !container.isActive(), UNTIL_THE_STOP_BEGINS);
    throw new MessageRejectedWhileStoppingException();
  }

  private boolean enter(long tag) {
    long allowed = midway.getOrDefault(Thread.currentThread(), NO_TAG);
    boolean entered =
        (allowed == ANY_TAG || allowed == tag) ? gate.enterToFinish() : gate.enterToBegin();
    midway.remove(Thread.currentThread());
    if (entered) {
      return true;
    }
    // Until the consumer is cancelled, a rejected message comes back, and uses up its deliveries.
    Until.await(() -> gate.isOpen() || !container.isActive(), LONGEST_AT_THE_GATE);
    container.getConsumerArguments(); // Takes the lock under which the container cancels.
    return gate.enterToBegin();
  }

  /** The innermost advice. After a failure, the application's advice may pause and try again. */
  private @Nullable Object attempt(MethodInvocation attempt) throws Throwable {
    retries.end();
    try {
      return attempt.proceed();
    } catch (RuntimeException e) {
      retries.begin();
      throw e;
    }
  }

  /** Interrupts the pauses between attempts. The message goes back to its queue. */
  void endRetries() {
    retries.interrupt(since -> true);
  }

  private void handleError(Throwable failure) {
    boolean rejected = failure instanceof MessageRejectedWhileStoppingException;
    boolean entered = !rejected && gate.enterToFinish();
    midway.remove(Thread.currentThread());
    if (entered) {
      try {
        errors.handleError(failure);
      } finally {
        gate.leave();
      }
    } else if (!rejected) {
      LOG.warn(
          "A message has failed after {} has stopped, and goes back to its queue", name, failure);
      throw new MessageRejectedWhileStoppingException();
    }
  }

  /**
   * With a {@code batchSize}, several calls share an acknowledgement. A stop makes this the last.
   */
  private synchronized boolean batchGoesOn() {
    if (!(container instanceof SimpleMessageListenerContainer simple)
        || simple.isConsumerBatchEnabled()) {
      return false;
    }
    int size =
        new Fields(simple, SimpleMessageListenerContainer.class).get("batchSize", Integer.class);
    if (size > 1 && !gate.isOpen()) {
      ownBatchSize = size;
      simple.setBatchSize(1);
      return false;
    }
    return size > 1;
  }

  /** A producer can pack several messages into one. */
  private static boolean hasFurtherFragments(Message message) {
    return message.getMessageProperties().getHeaders().containsKey(AmqpHeaders.BATCH_SIZE)
        && !message.getMessageProperties().isLastInBatch();
  }

  /** Returns whether a call has given up its attempts, and waits for the container to stop. */
  boolean givesBack() {
    return givesBack;
  }

  boolean isMidway() {
    return !midway.isEmpty();
  }

  synchronized void reset() {
    install();
    givesBack = false;
    midway.clear();
    if (ownBatchSize > 0) {
      ((SimpleMessageListenerContainer) container).setBatchSize(ownBatchSize);
      ownBatchSize = 0;
    }
  }
}
