package io.pacekeeper.spring.adapter;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import org.aopalliance.aop.Advice;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.StaticMessageHeaderAccessor;
import org.springframework.integration.acks.AckUtils;
import org.springframework.integration.channel.ReactiveStreamsSubscribableChannel;
import org.springframework.integration.endpoint.AbstractPollingEndpoint;
import org.springframework.integration.endpoint.PollingConsumer;
import org.springframework.integration.endpoint.SourcePollingChannelAdapter;
import org.springframework.integration.util.ErrorHandlingTaskExecutor;
import org.springframework.messaging.Message;
import org.springframework.messaging.MessageChannel;
import org.springframework.messaging.support.ChannelInterceptor;
import org.springframework.messaging.support.InterceptableChannel;
import org.springframework.util.ErrorHandler;
import org.springframework.util.ReflectionUtils;

/**
 * Adapts a polling endpoint of Spring Integration. The endpoint's own stop is not enough: it
 * interrupts the thread that handles a message, but does not wait for that thread. It also closes
 * the message source, but does not end a poll that runs on an executor.
 *
 * <p>When the service stops, this class decides when to interrupt the polling thread:
 *
 * <ul>
 *   <li>A thread that waits for a channel or a broker is interrupted within 3 s.
 *   <li>A thread that handles a message which needs an acknowledgement is never interrupted,
 *       because Spring would reject the message, and it would not be delivered again.
 *   <li>Any other thread is interrupted 2 s before the node would halt the JVM.
 * </ul>
 *
 * <p>If a Kafka or AMQP source still delivers a message after the {@link Gate} has been locked, the
 * message goes back to the broker.
 */
final class PollerPart extends GatedPart {
  /** These run no code of the application, and can give a message back to their broker. */
  private static final Set<String> BROKER_SOURCES =
      Set.of("amqp:message-source", "kafka:message-source");

  private static final String JMS_SOURCE = "jms:inbound-channel-adapter";

  private final AbstractPollingEndpoint poller;
  private final Fields fields;
  private final boolean fromBroker;

  /** Whether a long poll is known to wait for a message. Another source may be at work. */
  private final boolean onlyWaits;

  private final MethodInterceptor outermost = this::poll;

  /**
   * The threads that poll and have no message yet. Those that ask a broker are outside the gate.
   */
  private final Set<Thread> empty = ConcurrentHashMap.newKeySet();

  /**
   * The threads whose message has an acknowledgement, which a failure would use to drop it. Each
   * has the depth of its sends, since a flow can lead back to its channel.
   */
  private final Map<Thread, Integer> undisturbed = new ConcurrentHashMap<>();

  private final Waits receiving = new Waits();
  private final Waits handling = new Waits();
  private final Waits acknowledging = new Waits();
  private final ChannelInterceptor arrivals = new Arrivals();
  private volatile @Nullable InterceptableChannel watched;
  private volatile boolean impatient;
  private volatile boolean hadLastChance;

  PollerPart(String name, AbstractPollingEndpoint poller) {
    super(name, poller, new Gate());
    this.poller = poller;
    this.fields = new Fields(poller, AbstractPollingEndpoint.class);
    this.fromBroker = BROKER_SOURCES.contains(String.valueOf(poller.getComponentType()));
    this.onlyWaits =
        fromBroker
            || poller instanceof PollingConsumer
            || JMS_SOURCE.equals(poller.getComponentType());
    installAdvice();
    // The error handler runs outside all advice.
    Fields own =
        new Fields(
            fields.get("taskExecutor", ErrorHandlingTaskExecutor.class),
            ErrorHandlingTaskExecutor.class);
    Executor threads = own.get("executor", Executor.class);
    fields.set(
        "taskExecutor",
        new ErrorHandlingTaskExecutor(
            task -> threads.execute(() -> gate.run(task)),
            own.get("errorHandler", ErrorHandler.class)));
  }

  /** The first advice is the outermost, so no transaction begins behind a closed gate. */
  private void installAdvice() {
    List<Advice> chain = new ArrayList<>();
    for (Object own : fields.find("adviceChain", List.class).orElse(List.of())) {
      chain.add((Advice) own);
    }
    if (!chain.contains(outermost)) {
      chain.add(0, outermost);
      chain.add((MethodInterceptor) this::failIfInterrupted);
      poller.setAdviceChain(chain);
    }
  }

  /** The poller takes an interrupted source for an empty one, and would commit what it has done. */
  private @Nullable Object failIfInterrupted(MethodInvocation poll) throws Throwable {
    Object message;
    try {
      message = poll.proceed();
    } finally {
      if (acknowledging.end()) {
        warnOfSilence(name);
      }
    }
    Waits waits = empty.contains(Thread.currentThread()) ? receiving : handling;
    if (message == null && waits.isInterrupted()) {
      waits.end();
      waits.begin(); // The rollback gets time of its own.
      throw new InterruptedPollException();
    }
    return message;
  }

  private @Nullable Object poll(MethodInvocation poll) throws Throwable {
    if (!gate.isOpen()) {
      return null;
    }
    if (watched == null) {
      handling.begin();
    } else {
      beginReceive();
    }
    try {
      return poll.proceed();
    } catch (InterruptedPollException e) {
      return null;
    } catch (Exception e) {
      boolean stopped = receiving.end() || (fromBroker && !gate.isOpen());
      if (stopped && empty.contains(Thread.currentThread())) {
        return null;
      }
      throw e;
    } finally {
      receiving.end();
      handling.end();
      undisturbed.remove(Thread.currentThread());
      if (empty.remove(Thread.currentThread()) && fromBroker) {
        gate.enter();
      }
    }
  }

  private void beginReceive() {
    empty.add(Thread.currentThread());
    receiving.begin();
    if (fromBroker) {
      gate.leave();
    }
  }

  private void arrived(Message<?> message) {
    if (!empty.contains(Thread.currentThread())) {
      return;
    }
    receiving.end();
    if (fromBroker && !gate.enterToFinish()) {
      AckUtils.requeue(StaticMessageHeaderAccessor.getAcknowledgmentCallback(message));
      throw new IllegalStateException(name + " has stopped");
    }
    empty.remove(Thread.currentThread());
    if (StaticMessageHeaderAccessor.getAcknowledgmentCallback(message) == null) {
      handling.begin();
    } else {
      undisturbed.put(Thread.currentThread(), 1);
    }
  }

  @Override
  void allow() {
    installAdvice();
    super.allow();
  }

  @Override
  void start() {
    impatient = false;
    hadLastChance = false;
    MessageChannel channel =
        poller instanceof PollingConsumer consumer
            ? consumer.getInputChannel()
            : poller instanceof SourcePollingChannelAdapter source
                ? source.getOutputChannel()
                : null;
    if (watched == null
        && channel instanceof InterceptableChannel first
        && !(channel instanceof ReactiveStreamsSubscribableChannel)) {
      first.addInterceptor(0, arrivals);
      watched = first;
    }
    poller.start();
    requireRunning();
  }

  @Override
  void stopLibrary() throws InterruptedException {
    fields.find("runningTask", Future.class).ifPresent(polls -> polls.cancel(false));
    if (fromBroker) {
      Until.await(() -> empty.isEmpty() && gate.isEmpty());
      poller.stop();
      forgetFetchedRecords();
    } else {
      stopWithOwnCode();
    }
    InterceptableChannel channel = watched;
    if (channel != null) {
      channel.removeInterceptor(arrivals);
      watched = null;
    }
  }

  /**
   * A source or a handler of the application may have a stop, which may end a wait for a message.
   */
  private void stopWithOwnCode() throws InterruptedException {
    gate.enter();
    try {
      Until.await(() ->
          gate.count() == 1
              || (impatient && handling.isEmpty() && undisturbed.isEmpty())
              || hadLastChance);
      poller.stop();
    } finally {
      gate.leave();
    }
    Until.await(gate::isEmpty);
  }

  /** Kafka's source would hand out the rest of its last poll after its next start. */
  private void forgetFetchedRecords() {
    Object source = targetOf(((SourcePollingChannelAdapter) poller).getMessageSource());
    if (ReflectionUtils.findField(source.getClass(), "recordsIterator") != null) {
      new Fields(source, source.getClass()).set("recordsIterator", null);
    }
  }

  @Override
  void hurry(StopDeadline deadline) {
    acknowledging.interrupt(deadline::isOver);
    boolean lastChance = deadline.isLastChance();
    impatient = (onlyWaits || lastChance) && receiving.interrupt(deadline::isOver);
    if (!hadLastChance && lastChance) {
      hadLastChance = true;
      handling.interrupt(since -> true);
    }
  }

  private static final class InterruptedPollException extends RuntimeException {
    private static final long serialVersionUID = 1;

    InterruptedPollException() {
      super("the stop of the resource has interrupted this poll");
    }
  }

  /** A message has arrived when it leaves the input channel, or enters the output channel. */
  private final class Arrivals implements ChannelInterceptor {
    @Override
    public Message<?> preSend(Message<?> message, MessageChannel channel) {
      undisturbed.computeIfPresent(Thread.currentThread(), (thread, depth) -> depth + 1);
      arrived(message);
      return message;
    }

    @Override
    public void afterSendCompletion(
        Message<?> message, MessageChannel channel, boolean sent, @Nullable Exception failure) {
      Integer left =
          undisturbed.computeIfPresent(Thread.currentThread(), (thread, depth) -> depth - 1);
      if (left != null && left == 0) {
        acknowledging.begin();
      }
    }

    @Override
    public Message<?> postReceive(Message<?> message, MessageChannel channel) {
      arrived(message);
      return message;
    }
  }
}
