package io.pacekeeper.examples.libraries;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Consumes a topic of Kafka, on one node at a time. The successor of a stopped loop begins with the
 * next record. After a crash, the records since the last commit come again.
 */
public final class KafkaLoop {
  private static final Duration SECOND = Duration.ofSeconds(1);

  /** The service fails if the brokers are silent for this long. After three failures it moves. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final String servers;
  private final String topic;
  private final Consumer<String> handler;

  public KafkaLoop(String servers, String topic, Consumer<String> handler) {
    this.servers = servers;
    this.topic = topic;
    this.handler = handler;
  }

  public Resource resource() {
    return Resource.whileRunning("consumer", this::consume).build();
  }

  private void consume(Activation activation) {
    var consumer = newConsumer(activation.resource() + "-" + topic);
    var handled = new HashMap<TopicPartition, OffsetAndMetadata>();
    try {
      consumer.subscribe(List.of(topic));
      while (activation.isValid()) {
        consumer.commitSync(handled, PATIENCE);
        handled.clear();
        var records = consumer.poll(SECOND);
        if (records.isEmpty()) {
          requireBrokers(consumer);
        }
        for (var record : records) {
          if (!activation.isValid()) {
            return; // A whole batch can take longer than the stop budget.
          }
          handler.accept(record.value());
          var partition = new TopicPartition(topic, record.partition());
          handled.put(partition, new OffsetAndMetadata(record.offset() + 1));
        }
      }
    } catch (InterruptException e) {
      // The stop has interrupted a call to Kafka.
    } finally {
      Thread.interrupted(); // Kafka sets the flag again, and would then refuse to commit.
      try {
        consumer.commitSync(handled, SECOND);
      } finally {
        consumer.close(CloseOptions.timeout(SECOND)); // The default is 30 s.
      }
    }
  }

  /** Throws if the brokers are unreachable. {@code poll()} would just return no records. */
  private void requireBrokers(KafkaConsumer<?, ?> consumer) {
    // Check that the broker which coordinates the consumer group answers.
    consumer.committed(Set.of(new TopicPartition(topic, 0)), PATIENCE);
    // Check that the partitions' leaders answer. Skip a partition without a leader: no other node
    // could read it either, and failing would interrupt the healthy partitions.
    var led =
        consumer.partitionsFor(topic, PATIENCE).stream()
            .filter(partition -> partition.leader() != null)
            .map(partition -> new TopicPartition(topic, partition.partition()))
            .toList();
    consumer.endOffsets(led, PATIENCE);
  }

  private KafkaConsumer<String, String> newConsumer(String group) {
    Map<String, Object> settings = new HashMap<>();
    settings.put("bootstrap.servers", servers);
    settings.put("group.id", group);
    settings.put("auto.offset.reset", "earliest");
    // Else close() commits the whole batch, also the records that were not handled.
    settings.put("enable.auto.commit", false);
    // With the same id on all nodes, a successor does not wait 45 s for a crashed consumer.
    settings.put("group.instance.id", group);
    // That works only with the classic protocol, and not with the newer protocol "consumer".
    settings.put("group.protocol", "classic");
    return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
  }

  /**
   * Arguments: ZooKeeper servers, node name, Kafka's servers and a topic: {@code localhost:2181
   * node1 localhost:9092 orders}.
   */
  public static void main(String[] args) {
    var loop = new KafkaLoop(args[2], args[3], System.out::println);
    var builder = ZooKeeperNode.builder(args[0]).cluster("shop").node(args[1]);
    try (var node = builder.resource(loop.resource()).join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }
}
