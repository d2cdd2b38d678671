package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.programs.Ports;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;

/** Kafka as its own controller. The topics that it creates on request have two partitions. */
final class KafkaBroker implements Broker {
  final String address;

  private final Link link = new Link();
  private final KafkaRaftServer server;
  private final KafkaProducer<String, String> producer;
  private final Admin admin;

  KafkaBroker(Path folder) throws IOException {
    address = "127.0.0.1:" + Ports.reserve();
    Path file =
        Files.writeString(
            folder.resolve("kafka.properties"),
            """
            process.roles=broker,controller
            node.id=1
            listeners=PLAINTEXT://%1$s,CONTROLLER://127.0.0.1:%2$s,LINK://127.0.0.1:%3$s
            advertised.listeners=PLAINTEXT://%1$s,LINK://127.0.0.1:%4$s
            listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LINK:PLAINTEXT
            controller.listener.names=CONTROLLER
            controller.quorum.voters=1@127.0.0.1:%2$s
            log.dirs=%5$s
            log.cleaner.dedupe.buffer.size=2097152
            controlled.shutdown.enable=false
            group.initial.rebalance.delay.ms=0
            group.coordinator.rebalance.protocols=classic,consumer
            group.consumer.min.heartbeat.interval.ms=200
            group.consumer.heartbeat.interval.ms=200
            group.consumer.min.session.timeout.ms=10000
            group.consumer.session.timeout.ms=10000
            offsets.topic.num.partitions=1
            offsets.topic.replication.factor=1
            transaction.state.log.num.partitions=1
            transaction.state.log.replication.factor=1
            transaction.state.log.min.isr=1
            """
                .formatted(
                    address,
                    Ports.reserve(),
                    link.target,
                    link.port(),
                    folder.resolve("kafka").toString().replace('\\', '/')));
    Properties settings = new Properties();
    settings.load(new StringReader(Files.readString(file)));
    String[] format = {"format", "-t", "cGFjZWtlZXBlci10ZXN0cw", "-c", file.toString()};
    assertThat(StorageTool.execute(format, System.out)).isZero();
    server = new KafkaRaftServer(KafkaConfig.fromProps(settings), Time.SYSTEM);
    server.startup();
    Map<String, Object> client = Map.of("bootstrap.servers", address);
    producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
    admin = Admin.create(client);
  }

  @Override
  public Link link() {
    return link;
  }

  @Override
  public void create(String topic) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1))).all().get();
  }

  @Override
  public void send(String topic, List<String> messages) throws Exception {
    for (int i = 0; i < messages.size(); i++) {
      producer.send(new ProducerRecord<>(topic, i % 2, null, messages.get(i))).get();
    }
  }

  @Override
  public void close() throws IOException {
    producer.close();
    admin.close();
    server.shutdown();
    server.awaitShutdown();
    link.close();
  }
}
