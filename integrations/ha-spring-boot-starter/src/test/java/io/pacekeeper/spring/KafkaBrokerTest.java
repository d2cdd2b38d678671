package io.pacekeeper.spring;

import static io.pacekeeper.spring.Contexts.WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.TopicPartition;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties.AckMode;

/** A real broker, and two nodes: one in this JVM, and one in a JVM that may be halted. */
@Tag("slow")
class KafkaBrokerTest {
  @TempDir Path folder;

  @EnableKafka
  static class Application {
    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory(
        Environment settings) {
      var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
      factory.getContainerProperties().setAckMode(AckMode.RECORD);
      factory.getContainerProperties().setShutdownTimeout(1);
      factory.setConsumerFactory(
          new DefaultKafkaConsumerFactory<>(
              Map.of(
                  "bootstrap.servers",
                  settings.getRequiredProperty("broker"),
                  "auto.offset.reset",
                  "earliest",
                  "fetch.max.wait.ms",
                  "20"),
              new StringDeserializer(),
              new StringDeserializer()));
      return factory;
    }

    static AnnotationConfigApplicationContext start(String node, String... properties) {
      var context = new AnnotationConfigApplicationContext();
      TestPropertyValues.of(properties).and("pacekeeper.node=" + node).applyTo(context);
      context.register(Application.class, Orders.class, PacekeeperAutoConfiguration.class);
      context.refresh();
      return context;
    }

    public static void main(String[] args) throws IOException {
      Broker.quieten();
      start("node2", args);
      // Ends with the test's JVM.
      System.in.readAllBytes();
      Runtime.getRuntime().halt(0);
    }
  }

  @HaResource("orders")
  static class Orders {
    @Autowired Environment settings;
    @Autowired HaNode node;
    volatile Process other;

    /** With a fixed partition, Kafka itself would give each record to both nodes. */
    @KafkaListener(
        id = "orders",
        topicPartitions = @TopicPartition(topic = "orders", partitions = "0"))
    void receive(String order) throws IOException {
      String line = node.name() + " " + order + (other == null || other.isAlive() ? "" : " alone");
      Files.writeString(
          Path.of(settings.getRequiredProperty("journal")), line + "\n", StandardOpenOption.APPEND);
      if (line.equals("node2 endless")) {
        new Semaphore(0).acquireUninterruptibly();
      }
    }
  }

  @Test
  void aListenerMovesAndOneThatDoesNotEndHaltsItsJvmFirst() throws Exception {
    Broker.quieten();
    Path journal = Files.createFile(folder.resolve("journal"));
    Path log = folder.resolve("node2.log");
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
        KafkaBroker broker = new KafkaBroker(folder);
        var producer =
            new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.address),
                new StringSerializer(),
                new StringSerializer())) {
      server.start();
      String[] properties = {
        "broker=" + broker.address,
        "journal=" + journal,
        "spring.main.keep-alive=false",
        "pacekeeper.servers=" + server.connectString(),
        "pacekeeper.cluster=shop",
        "pacekeeper.startup-delay=0s",
        "pacekeeper.warmup=false",
        "pacekeeper.resources.orders.stop-timeout=5s"
      };
      Process second = launch(log, properties);
      try {
        producer.send(new ProducerRecord<>("orders", "first")).get();
        awaitLines(journal, "node2 first");
        try (var context = Application.start("node1", properties)) {
          context.getBean(Orders.class).other = second;
          HaNode node = context.getBean(HaNode.class);
          node.join();
          producer.send(new ProducerRecord<>("orders", "second")).get();
          awaitLines(journal, "node2 first", "node2 second");

          node.admin().move("orders", "node1").apply();
          assertThat(node.awaitActive("orders", WAIT)).isTrue();
          producer.send(new ProducerRecord<>("orders", "third")).get();
          awaitLines(journal, "node2 first", "node2 second", "node1 third");

          node.admin().move("orders", "node2").applyAndWait(WAIT);
          producer.send(new ProducerRecord<>("orders", "endless")).get();
          awaitLines(journal, "node2 first", "node2 second", "node1 third", "node2 endless");
          node.admin().standby("node2").apply();
          awaitLines(
              journal,
              "node2 first",
              "node2 second",
              "node1 third",
              "node2 endless",
              "node1 endless alone");
        }
      } finally {
        second.destroyForcibly().waitFor();
        System.out.println(Files.readString(log));
      }
    }
  }

  private static void awaitLines(Path journal, String... lines) throws IOException {
    await().atMost(WAIT).until(() -> Files.readAllLines(journal).size() >= lines.length);
    assertThat(Files.readAllLines(journal)).containsExactly(lines);
  }

  private static Process launch(Path log, String... properties) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName()));
    command.addAll(List.of(properties));
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }
}
