package io.pacekeeper.examples.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.programs.TcpProxy;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;

/** Kafka in this JVM, as its own controller. Clients reach it through a proxy that can freeze. */
final class KafkaBroker implements AutoCloseable {
  private final int port = Http.freePort();
  final TcpProxy network = new TcpProxy("127.0.0.1:" + port);
  private final KafkaRaftServer server;

  KafkaBroker(Path folder) throws IOException {
    String text =
        """
        process.roles=broker,controller
        node.id=1
        listeners=PLAINTEXT://127.0.0.1:%1$s,CONTROLLER://127.0.0.1:%2$s
        advertised.listeners=PLAINTEXT://%3$s
        controller.listener.names=CONTROLLER
        controller.quorum.voters=1@127.0.0.1:%2$s
        log.dirs=%4$s
        log.cleaner.dedupe.buffer.size=2097152
        controlled.shutdown.enable=false
        group.initial.rebalance.delay.ms=0
        offsets.topic.num.partitions=1
        offsets.topic.replication.factor=1
        """
            .formatted(
                port,
                Http.freePort(),
                address(),
                folder.resolve("kafka").toString().replace('\\', '/'));
    Path file = Files.writeString(folder.resolve("kafka.properties"), text);
    String[] format = {"format", "-t", "cGFjZWtlZXBlci10ZXN0cw", "-c", file.toString()};
    assertThat(StorageTool.execute(format, System.out)).isZero();
    Properties settings = new Properties();
    settings.load(new StringReader(text));
    server = new KafkaRaftServer(KafkaConfig.fromProps(settings), Time.SYSTEM);
    server.startup();
  }

  String address() {
    return network.connectString();
  }

  /** Creates a topic with one partition, whose records are the numbers from 1 to the count. */
  String newTopic(int count) {
    String topic = UUID.randomUUID().toString();
    Map<String, Object> client =
        Map.of("bootstrap.servers", address(), "max.in.flight.requests.per.connection", 1);
    try (var producer =
        new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
      for (int i = 1; i <= count; i++) {
        var unused = producer.send(new ProducerRecord<>(topic, Integer.toString(i)));
      }
    }
    return topic;
  }

  @Override
  public void close() {
    server.shutdown();
    server.awaitShutdown();
    network.close();
  }
}
