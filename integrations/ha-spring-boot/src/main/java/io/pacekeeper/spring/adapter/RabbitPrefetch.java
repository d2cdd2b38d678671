package io.pacekeeper.spring.adapter;

import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.amqp.rabbit.listener.AbstractMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.DirectMessageListenerContainer;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;

/**
 * Limits how many messages a RabbitMQ consumer prefetches. Each stop returns the prefetched
 * messages to the queue, and a quorum queue drops a message that was returned 20 times. With a
 * prefetch of 250, a message far back in the buffer could be returned that often before the
 * listener gets to it. With a small prefetch, the listener reaches it within a few stops.
 *
 * <p>The limit also applies to other types of queue, because AMQP does not tell a consumer which
 * type a queue has, or how many returns it allows.
 */
record RabbitPrefetch(String name, AbstractMessageListenerContainer container, int limit) {
  private static final Logger LOG = LoggerFactory.getLogger(RabbitPrefetch.class);

  void apply() {
    int prefetch = read(AbstractMessageListenerContainer.class, "prefetchCount");
    if (prefetch == AbstractMessageListenerContainer.DEFAULT_PREFETCH_COUNT
        && !container.getAcknowledgeMode().isManual()) {
      container.setPrefetchCount(Math.min(prefetch, limit));
    } else if (prefetch == 0 || prefetch > limit) { // Zero means no limit.
      lower("prefetch", prefetch, container::setPrefetchCount);
    }
    // Spring raises the prefetch to each of these. A gathered batch has its turn in one call.
    if (container instanceof SimpleMessageListenerContainer simple
        && !simple.isConsumerBatchEnabled()) {
      cap(SimpleMessageListenerContainer.class, "batchSize", simple::setBatchSize);
    } else if (container instanceof DirectMessageListenerContainer direct) {
      cap(DirectMessageListenerContainer.class, "messagesPerAck", direct::setMessagesPerAck);
    }
  }

  private int read(Class<?> owner, String field) {
    return new Fields(container, owner).get(field, Integer.class);
  }

  private void cap(Class<?> owner, String setting, IntConsumer setter) {
    int own = read(owner, setting);
    if (own > limit) {
      lower(setting, own, setter);
    }
  }

  private void lower(String setting, int own, IntConsumer setter) {
    LOG.warn(
        "The {} of {} is lowered from {} to {}, because many moves could use up a queue's delivery limit: set it to {}, or raise max-prefetch of its resource if it needs more unacknowledged messages",
        setting,
        name,
        own,
        limit,
        limit);
    setter.accept(limit);
  }
}
