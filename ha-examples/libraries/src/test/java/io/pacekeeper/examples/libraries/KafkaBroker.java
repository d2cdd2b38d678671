package io.pacekeeper.examples.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.programs.Ports;
import io.pacekeeper.programs.TcpProxy;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Stream;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;

/** Kafka in this JVM, as its own controller. Clients reach it through proxies that can fail. */
final class KafkaBroker implements AutoCloseable {
  private static final String OWN = "own";

  private final Map<String, TcpProxy> routes = new HashMap<>();
  private final KafkaRaftServer server;
  private final KafkaProducer<String, String> producer;

  /** Each client gets a listener of its own, because Kafka tells a client where to connect. */
  KafkaBroker(Path folder, List<String> clients) throws IOException {
    var listeners = new StringJoiner(",");
    var advertised = new StringJoiner(",");
    var protocols = new StringJoiner(",");
    for (String client : Stream.concat(Stream.of(OWN), clients.stream()).toList()) {
      String address = "127.0.0.1:" + Ports.reserve();
      routes.put(client, new TcpProxy(address));
      listeners.add(client + "://" + address);
      advertised.add(client + "://" + route(client).connectString());
      protocols.add(client + ":PLAINTEXT");
    }
    String text =
        """
        process.roles=broker,controller
        node.id=1
        listeners=%1$s,CONTROLLER://127.0.0.1:%2$s
        advertised.listeners=%3$s
        listener.security.protocol.map=%5$s,CONTROLLER:PLAINTEXT
        inter.broker.listener.name=%6$s
        controller.listener.names=CONTROLLER
        controller.quorum.voters=1@127.0.0.1:%2$s
        log.dirs=%4$s
        log.cleaner.dedupe.buffer.size=2097152
        auto.create.topics.enable=false
        controlled.shutdown.enable=false
        group.initial.rebalance.delay.ms=0
        offsets.topic.num.partitions=1
        offsets.topic.replication.factor=1
        """
            .formatted(
                listeners,
                Ports.reserve(),
                advertised,
                folder.resolve("kafka").toString().replace('\\', '/'),
                protocols,
                OWN);
    Path file = Files.writeString(folder.resolve("kafka.properties"), text);
    String[] format = {"format", "-t", "cGFjZWtlZXBlci10ZXN0cw", "-c", file.toString()};
    assertThat(StorageTool.execute(format, System.out)).isZero();
    Properties settings = new Properties();
    settings.load(new StringReader(text));
    server = new KafkaRaftServer(KafkaConfig.fromProps(settings), Time.SYSTEM);
    server.startup();
    Map<String, Object> client =
        Map.of(
            "bootstrap.servers",
            route(OWN).connectString(),
            "max.in.flight.requests.per.connection",
            1);
    producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
  }

  TcpProxy route(String client) {
    return routes.get(client);
  }

  /** Creates a topic with one partition, whose records are the numbers from 1 to the count. */
  String newTopic(int count) {
    String topic = UUID.randomUUID().toString();
    try (var admin = Admin.create(Map.of("bootstrap.servers", route(OWN).connectString()))) {
      admin
          .createTopics(List.of(new NewTopic(topic, 1, (short) 1)))
          .all()
          .toCompletionStage()
          .toCompletableFuture()
          .join();
    }
    for (int i = 1; i <= count; i++) {
      send(topic, i);
    }
    producer.flush();
    return topic;
  }

  void send(String topic, int record) {
    var _ = producer.send(new ProducerRecord<>(topic, Integer.toString(record)));
  }

  @Override
  public void close() {
    producer.close(Duration.ofSeconds(5));
    server.shutdown();
    server.awaitShutdown();
    routes.values().forEach(TcpProxy::close);
  }
}
