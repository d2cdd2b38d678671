package io.pacekeeper.spring.adapter;

import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;

/**
 * Wraps the Kafka client of one consumer thread. It tracks which fetched records have not been
 * handled yet, and whether the thread is waiting for the broker. A stop may interrupt such a wait,
 * but does not interrupt the application's rebalance listener.
 *
 * <p>A partition may have no committed offset when the service moves. With {@code
 * auto.offset.reset=latest}, the next node would then begin at the partition's end, and skip the
 * records that arrived during the move. So the stop commits the current position of such a
 * partition, unless the application acknowledges records manually.
 */
final class KafkaClient {
  /** What has to be committed at a stop, beside the acknowledgements of the container. */
  enum LastCommit {
    NOTHING,
    /** An earlier commit of the position may have covered records that are not handled. */
    CORRECTIONS,
    /** With automatic commits, the client makes none when the container unsubscribes. */
    ALL_POSITIONS,
    /**
     * Corrections, and each partition without an offset, or the next node would begin at its end.
     */
    FIRST_POSITIONS
  }

  private static final Logger LOG = LoggerFactory.getLogger(KafkaClient.class);

  /** The calls that a container makes on its consumer thread, and that can wait for the broker. */
  private static final Set<String> WAITING =
      Set.of(
          "poll",
          "commitSync",
          "commitAsync",
          "committed",
          "position",
          "offsetsForTimes",
          "beginningOffsets",
          "endOffsets",
          "partitionsFor",
          "unsubscribe",
          "close");

  /** A broker that has not answered once gets this fraction of the time for each further call. */
  private static final int AFTER_SILENCE = 20;

  final Consumer<?, ?> proxy;

  private final String name;
  private final Consumer<?, ?> client;
  private final LastCommit lastCommit;
  private final Gate gate;
  private final Waits waits = new Waits();
  private final Map<TopicPartition, Long> firstUnhandled = new HashMap<>();
  private final Map<TopicPartition, Long> lastFetched = new HashMap<>();
  private boolean hasPolled;
  private volatile boolean silent;
  private volatile boolean closed;

  KafkaClient(String name, Consumer<?, ?> client, LastCommit lastCommit, Gate gate) {
    this.name = name;
    this.client = client;
    this.lastCommit = lastCommit;
    this.gate = gate;
    // A listener may take its client as a KafkaConsumer.
    boolean keepClass =
        client instanceof KafkaConsumer && !Modifier.isFinal(client.getClass().getModifiers());
    this.proxy = (Consumer<?, ?>) Proxies.around(client, keepClass, this::intercept);
  }

  private @Nullable Object intercept(MethodInvocation call) throws Throwable {
    String method = call.getMethod().getName();
    @Nullable Object[] arguments = call.getArguments();
    if (method.equals("subscribe")
        && arguments[arguments.length - 1] instanceof ConsumerRebalanceListener listener) {
      arguments[arguments.length - 1] = Proxies.around(listener, this::callBack);
    } else if (method.startsWith("seek")) {
      // Whoever seeks has said where the work goes on.
      firstUnhandled
          .keySet()
          .removeIf(one ->
              one.equals(arguments[0])
                  || (arguments[0] instanceof Collection<?> many && many.contains(one)));
    } else if (method.equals("poll") && !firstUnhandled.isEmpty()) {
      // A container that keeps records across a poll pauses their partitions.
      firstUnhandled.keySet().retainAll(client.paused());
    }
    Object result = WAITING.contains(method) ? awaitBroker(method, call) : call.proceed();
    if (result instanceof ConsumerRecords<?, ?> fetched) {
      hasPolled = true;
      unhandled(fetched);
    }
    return result;
  }

  private @Nullable Object awaitBroker(String method, MethodInvocation call) throws Throwable {
    waits.begin();
    try {
      return call.proceed();
    } catch (RuntimeException e) {
      boolean interrupted = endWait();
      if (method.equals("commitSync") && !gate.isOpen()) {
        if (e instanceof WakeupException) {
          // The stop has meant that for a poll, which had just returned.
          return AopUtils.invokeJoinpointUsingReflection(
              proxy, call.getMethod(), call.getArguments());
        } else if (!interrupted) {
          LOG.warn("The last commit of {} has failed, so records may be delivered again", name, e);
        }
        // For any other exception the container calls its error handler, or never closes the
        // client.
        throw new RebalanceInProgressException("the partitions go to another node", e);
      } else if (!interrupted) {
        throw e;
      } else if (call.getMethod().getReturnType() == void.class) {
        return null;
      }
      throw new WakeupException();
    } finally {
      endWait();
      if (method.equals("close")) {
        closed = true;
      }
    }
  }

  /** The client calls the application from within its own calls. */
  private @Nullable Object callBack(MethodInvocation call) throws Throwable {
    if (!call.getMethod().getName().startsWith("onPartitions")) {
      return call.proceed();
    }
    endWait();
    try {
      return call.proceed();
    } finally {
      waits.begin();
    }
  }

  private boolean endWait() {
    boolean interrupted = waits.end();
    if (interrupted && !silent) {
      silent = true;
      GatedPart.warnOfSilence(name);
    }
    return interrupted;
  }

  void handled(ConsumerRecord<?, ?> record) {
    firstUnhandled.replace(
        new TopicPartition(record.topic(), record.partition()), record.offset() + 1);
  }

  void unhandled(ConsumerRecords<?, ?> records) {
    for (TopicPartition partition : records.partitions()) {
      var some = records.records(partition);
      if (!some.isEmpty()) {
        firstUnhandled.merge(partition, some.get(0).offset(), Math::min);
        lastFetched.merge(partition, some.getLast().offset(), Math::max);
      }
    }
  }

  /**
   * Goes back to the first record that is not handled. So no commit of the position skips one: that
   * of {@code fixTxOffsets}, of the client, or of the application.
   */
  void handBack() {
    try {
      firstUnhandled.keySet().retainAll(client.assignment());
      firstUnhandled.forEach(client::seek);
      if (hasPolled && lastCommit == LastCommit.ALL_POSITIONS) {
        proxy.commitSync();
      } else if (lastCommit != LastCommit.NOTHING) {
        commitWhatWouldBeSkipped();
      }
    } catch (RuntimeException e) {
      LOG.warn("The position of {} was not committed: {}", name, e.toString());
    }
  }

  private void commitWhatWouldBeSkipped() {
    boolean beginsAtTheEnd = lastCommit == LastCommit.FIRST_POSITIONS;
    Set<TopicPartition> partitions = new HashSet<>(client.assignment());
    partitions.removeIf(partition -> !beginsAtTheEnd && !isHandedBack(partition));
    if (partitions.isEmpty()) {
      return;
    }
    Map<TopicPartition, OffsetAndMetadata> committed = proxy.committed(partitions);
    Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
    for (TopicPartition partition : partitions) {
      OffsetAndMetadata next = committed.get(partition);
      if (next == null
          ? beginsAtTheEnd
          : isHandedBack(partition) && next.offset() > proxy.position(partition)) {
        positions.put(partition, new OffsetAndMetadata(proxy.position(partition)));
      }
    }
    if (!positions.isEmpty()) {
      proxy.commitSync(positions);
    }
  }

  private boolean isHandedBack(TopicPartition partition) {
    Long last = lastFetched.get(partition);
    return last != null && proxy.position(partition) <= last;
  }

  void hurry(StopDeadline deadline) {
    long limit = deadline.limitNanos() / (silent ? AFTER_SILENCE : 1);
    waits.interrupt(since -> deadline.waitedNanos(since) >= limit);
  }

  boolean isClosed() {
    return closed;
  }
}
