package io.pacekeeper.spring.adapter;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.retrytopic.DestinationTopic;
import org.springframework.kafka.retrytopic.DestinationTopicResolver;
import org.springframework.kafka.support.TopicPartitionOffset;

/** Knows the further containers that a {@code @RetryableTopic} gives a Kafka listener. */
final class RetryTopics {
  private RetryTopics() {}

  static boolean belongsTo(String listener, Object container) {
    return container instanceof AbstractMessageListenerContainer<?, ?> retry
        && listener.equals(retry.getMainListenerId());
  }

  /**
   * Returns whether it handles dead letters, with {@code autoStartDltHandler} off. Its {@code
   * autoStartup} does not tell, because it also inherits that from the listener.
   */
  static boolean isTurnedOff(ListableBeanFactory factory, String listener, Object container) {
    ContainerProperties properties =
        ((AbstractMessageListenerContainer<?, ?>) container).getContainerProperties();
    String[] topics = properties.getTopics();
    TopicPartitionOffset[] partitions = properties.getTopicPartitions();
    DestinationTopicResolver resolver =
        factory.getBeanProvider(DestinationTopicResolver.class).getIfUnique();
    String name = topics != null ? topics[0] : partitions != null ? partitions[0].getTopic() : null;
    if (resolver == null || name == null) {
      return false;
    }
    DestinationTopic topic = resolver.getDestinationTopicByName(listener, name);
    return topic.isDltTopic()
        && Boolean.FALSE.equals(
            new Fields(topic, DestinationTopic.class)
                .get("properties", DestinationTopic.Properties.class)
                .autoStartDltHandler());
  }
}
