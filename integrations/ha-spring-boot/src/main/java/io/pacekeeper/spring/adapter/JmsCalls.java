package io.pacekeeper.spring.adapter;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.listener.AbstractMessageListenerContainer;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.listener.SimpleMessageListenerContainer;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.ErrorHandler;

/**
 * Routes the calls of a JMS listener through the {@link Gate}, together with their transaction and
 * error handler.
 *
 * <p>A consumer thread may receive a message when the gate is already locked. It then waits at the
 * gate, possibly until after the stop, because the JMS client may ignore interrupts. The message is
 * not lost: this class configures the container to acknowledge only after the listener has run, so
 * the broker delivers the message again.
 */
final class JmsCalls {
  private static final Logger LOG = LoggerFactory.getLogger(JmsCalls.class);
  private static final Duration LONGEST_AT_THE_GATE = Duration.ofMinutes(10);

  private final String name;
  private final AbstractMessageListenerContainer container;
  private final Gate gate;
  private final ErrorHandler guardedErrors = this::handleError;
  private final @Nullable GatedTransactions transactions;

  /** Whether the application has a mode in which a message that fails does not come again. */
  private final boolean acknowledgesFailures;

  /** The threads whose last failure the application's error handler has had already. */
  private final Set<Thread> handled =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private volatile @Nullable ErrorHandler errors;
  private @Nullable Object guarded;

  JmsCalls(String name, AbstractMessageListenerContainer container, Gate gate) {
    this.name = name;
    this.container = container;
    this.gate = gate;
    transactions =
        container instanceof DefaultMessageListenerContainer polling
            ? gateTransactions(polling, gate)
            : null;
    // These modes acknowledge a message whether or not the listener gets it.
    int mode = container.getSessionAcknowledgeMode();
    acknowledgesFailures =
        !container.isSessionTransacted()
            && (mode == Session.AUTO_ACKNOWLEDGE || mode == Session.DUPS_OK_ACKNOWLEDGE);
    if (acknowledgesFailures) {
      container.setSessionAcknowledgeMode(Session.CLIENT_ACKNOWLEDGE);
      container.setAcknowledgeAfterListener(true);
    }
    // To give a received message back costs it one of its deliveries, so the gate decides.
    container.setAcceptMessagesWhileStopping(true);
    guardListener();
  }

  /** The commit of a transaction that only the broker has is an acknowledgement. */
  private static @Nullable GatedTransactions gateTransactions(
      DefaultMessageListenerContainer container, Gate gate) {
    Optional<GatedTransactions> gated =
        new Fields(container, DefaultMessageListenerContainer.class)
            .find("transactionManager", PlatformTransactionManager.class)
            .filter(own -> !(own instanceof JmsTransactionManager))
            .map(own -> new GatedTransactions(own, gate));
    gated.ifPresent(container::setTransactionManager);
    return gated.orElse(null);
  }

  /** An application may set the listener or its error handler late. */
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  void guardListener() {
    if (!guardedErrors.equals(container.getErrorHandler())) {
      errors = container.getErrorHandler();
      container.setErrorHandler(guardedErrors);
    }
    Object listener = container.getMessageListener();
    if (listener != null && listener != guarded) {
      guarded =
          Proxies.around(
              listener,
              call -> call.getMethod().getName().equals("onMessage") ? call(call) : call.proceed());
      container.setMessageListener(guarded);
    }
  }

  private @Nullable Object call(MethodInvocation call) throws Throwable {
    if (!gate.enterToFinish()) {
      // While the container runs, a rejected message comes back, and uses up its deliveries.
      Until.await(() -> gate.isOpen() || !container.isRunning(), LONGEST_AT_THE_GATE);
      if (!gate.enterToBegin()) {
        throw new NotActiveException();
      }
    }
    boolean dropped = false;
    try {
      if (transactions != null) {
        transactions.stayInside();
      }
      return call.proceed();
    } catch (Throwable failure) {
      dropped = acknowledgesFailures && !isWantedAgain(failure);
      throw failure;
    } finally {
      gate.leave();
      if (dropped && call.getArguments()[0] instanceof Message message) {
        acknowledge(message);
      }
    }
  }

  /** The simple container leaves a message to the broker if its error handler throws. */
  private boolean isWantedAgain(Throwable failure) {
    if (!(container instanceof SimpleMessageListenerContainer)) {
      return false;
    }
    handled.remove(Thread.currentThread());
    try {
      handleError(failure);
      return false;
    } catch (RuntimeException e) {
      LOG.warn("The error handler of {} has thrown, so the message comes again", name, e);
      return true;
    } finally {
      handled.add(Thread.currentThread());
    }
  }

  private void acknowledge(Message message) {
    try {
      message.acknowledge();
    } catch (JMSException e) {
      LOG.warn("A message on which {} has failed may be delivered again", name, e);
    }
  }

  private void handleError(Throwable failure) {
    if (handled.remove(Thread.currentThread()) || failure instanceof NotActiveException) {
      return;
    }
    ErrorHandler own = errors;
    if (own == null || !gate.enterToFinish()) {
      LOG.warn("A call of {} has failed", name, failure);
      return;
    }
    try {
      own.handleError(failure);
    } finally {
      gate.leave();
    }
  }

  /** Has the container give a message back to the broker. */
  private static final class NotActiveException extends RuntimeException {
    private static final long serialVersionUID = 1;

    NotActiveException() {
      super("the resource is not active on this node");
    }
  }
}
