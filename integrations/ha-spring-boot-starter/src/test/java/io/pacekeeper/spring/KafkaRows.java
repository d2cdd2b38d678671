package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.spring.OrderBook.Place;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.integration.kafka.inbound.KafkaMessageDrivenChannelAdapter;
import org.springframework.integration.kafka.inbound.KafkaMessageSource;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.ConsumerAwareRebalanceListener;
import org.springframework.kafka.listener.ConsumerProperties;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.util.backoff.FixedBackOff;

/** The settings of Spring for Apache Kafka that change what a stop does. */
final class KafkaRows {
  private static final FixedBackOff LONG_PAUSES = new FixedBackOff(60_000, 5);

  private KafkaRows() {}

  static Stream<Row> all() {
    return Stream.of(
        row("defaults", it -> {}).forEveryChange().alsoWithSilence(),
        row("a long call", it -> it.container.setShutdownTimeout(1000)).longIn(Place.LISTENER),
        row("fixTxOffsets", it -> it.container.setFixTxOffsets(true)).forEveryChange(),
        row(
            "fixTxOffsets in transactions",
            it -> it.transactions().container.setFixTxOffsets(true)),
        row("transactions", Setup::transactions),
        row("transactions of batches", it -> it.transactions().listener = Batches.class),
        row("transactions of a database", Setup::database).longIn(Place.COMMIT),
        row("automatic commits", it -> it.client.put("enable.auto.commit", true)).alsoWithSilence(),
        row(
            "automatic commits of fixed partitions",
            it -> it.of(Fixed.class).client.put("enable.auto.commit", true)),
        row("a commit for each record", it -> it.container.setAckMode(AckMode.RECORD))
            .alsoWithSilence(),
        row("commits by time", it -> it.container.setAckMode(AckMode.TIME)),
        row(
            "commits by count",
            it -> {
              it.container.setAckMode(AckMode.COUNT);
              it.container.setAckCount(7);
            }),
        row("asynchronous commits", it -> it.container.setSyncCommits(false)),
        row("manual commits", it -> it.of(Manual.class).container.setAckMode(AckMode.MANUAL)),
        row(
                "immediate commits",
                it -> it.of(Manual.class).container.setAckMode(AckMode.MANUAL_IMMEDIATE))
            .alsoWithSilence(),
        row("commits out of order", it -> it.of(Manual.class).container.setAsyncAcks(true)),
        row("a commit of the position at a rebalance", Setup::commitAtRebalance),
        row("a long rebalance listener", Setup::commitAtRebalance).longIn(Place.REBALANCE),
        row("batches", it -> it.of(Batches.class)),
        row(
            "a batch for each partition, with fixTxOffsets",
            it -> {
              it.of(Batches.class).container.setSubBatchPerPartition(true);
              it.container.setFixTxOffsets(true);
            }),
        row(
            "two consumers on a pool",
            it -> {
              it.of(Fixed.class).factory.setConcurrency(2);
              it.container.setListenerTaskExecutor(it.app.pool(2));
            }),
        row("the new group protocol", Setup::newProtocol).alsoWithSilence(),
        row(
            "long polls",
            it -> {
              it.container.setPollTimeout(60_000);
              it.client.put("fetch.max.wait.ms", 25_000);
            }),
        row("pauses between polls", it -> it.container.setIdleBetweenPolls(1000)),
        row(
                "an error handler",
                it ->
                    it.factory.setCommonErrorHandler(
                        new DefaultErrorHandler(
                            (record, e) -> it.app.recover(), new FixedBackOff(0, 0))))
            .longIn(Place.ERROR_HANDLER),
        row(
                "an error handler, with automatic commits",
                it -> it.recoverer(true).client.put("enable.auto.commit", true))
            .in(Place.ERROR_HANDLER),
        row(
                "an error handler without seeks, and a commit of the position",
                it -> it.recoverer(false).commitAtRebalance())
            .in(Place.ERROR_HANDLER),
        row("a recoverer after a rollback", Setup::recovererInTransactions).in(Place.ERROR_HANDLER),
        row("a listener that commits the position", Setup::ownCommits).forEveryChange(),
        row(
                "a listener that commits the position, with retries",
                it -> {
                  it.ownCommits();
                  it.quickRetries(true);
                })
            .retrying(),
        row(
                "fixTxOffsets, with retries without seeks",
                it -> {
                  it.quickRetries(false);
                  it.container.setFixTxOffsets(true);
                })
            .retrying()
            .afterAttempts(3),
        row(
            "an interceptor that is set late",
            it ->
                it.app.onceStarted(
                    () -> it.created().setRecordInterceptor((record, consumer) -> record))),
        row("retries", it -> it.retries(true)).retrying(),
        row("retries without seeks", it -> it.retries(false)).retrying(),
        row("retries of a batch", it -> it.of(Batches.class).retries(true)).retrying(),
        row("an endpoint of Spring Integration", Setup::endpoint).alsoWithSilence(),
        row("a poller of Spring Integration", Setup::poller).alsoWithSilence());
  }

  static Row row(String name, Consumer<Setup> changes) {
    return new Row(
        KafkaBroker.class,
        name,
        app -> {
          Setup setup = new Setup(app);
          changes.accept(setup);
          if (setup.listener != null) {
            setup.factory.setConsumerFactory(setup.consumers());
            app.bean("kafkaListenerContainerFactory", setup.factory);
            app.context().register(Enabled.class, setup.listener);
          }
        });
  }

  static final class Setup {
    final Instance app;
    final Map<String, Object> client = new HashMap<>();
    final ConcurrentKafkaListenerContainerFactory<String, String> factory =
        new ConcurrentKafkaListenerContainerFactory<>();
    final ContainerProperties container = factory.getContainerProperties();
    Class<?> listener = Records.class;

    Setup(Instance app) {
      this.app = app;
      client.put("bootstrap.servers", "127.0.0.1:" + app.port);
      client.put("group.id", app.queue);
      client.put("auto.offset.reset", "earliest");
      client.put("fetch.max.wait.ms", 100);
      client.put("session.timeout.ms", 10_000);
    }

    Setup of(Class<?> type) {
      listener = type;
      return this;
    }

    DefaultKafkaConsumerFactory<String, String> consumers() {
      return new DefaultKafkaConsumerFactory<>(
          client, new StringDeserializer(), new StringDeserializer());
    }

    Setup transactions() {
      var producers =
          new DefaultKafkaProducerFactory<>(
              Map.of("bootstrap.servers", client.get("bootstrap.servers")),
              new StringSerializer(),
              new StringSerializer());
      producers.setTransactionIdPrefix(app.queue + app.name);
      container.setKafkaAwareTransactionManager(
          new KafkaTransactionManager<>(app.bean("producers", producers)));
      return this;
    }

    @SuppressWarnings("removal") // Applications still use it.
    void database() {
      container.setTransactionManager(app.database());
    }

    void newProtocol() {
      client.put("group.protocol", "consumer");
      client.remove("session.timeout.ms");
    }

    void retries(boolean seek) {
      var handler = new DefaultErrorHandler(LONG_PAUSES);
      handler.setSeekAfterError(seek);
      factory.setCommonErrorHandler(handler);
      commitAtRebalance();
    }

    void quickRetries(boolean seek) {
      var handler = new DefaultErrorHandler(new FixedBackOff(100, FixedBackOff.UNLIMITED_ATTEMPTS));
      handler.setSeekAfterError(seek);
      factory.setCommonErrorHandler(handler);
    }

    /** No record follows the failed one in its poll, so the handler has no reason to seek. */
    Setup recoverer(boolean seek) {
      var handler = new DefaultErrorHandler((record, e) -> app.recover(), new FixedBackOff(0, 0));
      handler.setSeekAfterError(seek);
      factory.setCommonErrorHandler(handler);
      client.put("max.poll.records", 1);
      return this;
    }

    void recovererInTransactions() {
      transactions();
      var manager = (KafkaTransactionManager<?, ?>) container.getKafkaAwareTransactionManager();
      factory.setAfterRollbackProcessor(
          new DefaultAfterRollbackProcessor<>(
              (record, e) -> app.recover(),
              new FixedBackOff(0, 0),
              new KafkaTemplate<>(manager.getProducerFactory()),
              true));
      client.put("max.poll.records", 1);
    }

    void ownCommits() {
      of(Committing.class).container.setAckMode(AckMode.MANUAL);
    }

    AbstractMessageListenerContainer<?, ?> created() {
      return (AbstractMessageListenerContainer<?, ?>)
          app.context()
              .getBean(KafkaListenerEndpointRegistry.class)
              .getListenerContainer(app.queue);
    }

    void commitAtRebalance() {
      container.setConsumerRebalanceListener(
          new ConsumerAwareRebalanceListener() {
            @Override
            public void onPartitionsRevokedAfterCommit(
                org.apache.kafka.clients.consumer.Consumer<?, ?> consumer,
                Collection<TopicPartition> partitions) {
              app.pass(Place.REBALANCE);
              consumer.commitSync();
            }
          });
    }

    void endpoint() {
      var endpoint =
          new KafkaMessageDrivenChannelAdapter<>(
              new KafkaMessageListenerContainer<>(consumers(), new ContainerProperties(app.queue)));
      endpoint.setOutputChannel(app.role(endpoint));
      listener = null;
    }

    void poller() {
      client.put("enable.auto.commit", false);
      client.put("max.poll.records", 100);
      app.poller(
          app.bean(
              "source",
              new KafkaMessageSource<>(consumers(), new ConsumerProperties(app.queue), true)));
      listener = null;
    }
  }

  @EnableKafka
  static class Enabled {}

  @HaResource("orders")
  record Records(Instance app) {
    @KafkaListener(id = "${queue}", topics = "${queue}")
    void receive(String order) {
      app.receive(order);
    }
  }

  @HaResource("orders")
  record Committing(Instance app) {
    @KafkaListener(id = "${queue}", topics = "${queue}")
    void receive(String order, org.apache.kafka.clients.consumer.Consumer<?, ?> consumer) {
      app.receive(order);
      consumer.commitSync();
    }
  }

  @HaResource("orders")
  record Fixed(Instance app) {
    @KafkaListener(
        id = "${queue}",
        topicPartitions =
            @org.springframework.kafka.annotation.TopicPartition(
                topic = "${queue}",
                partitions = "0,1"))
    void receive(String order, org.apache.kafka.clients.consumer.Consumer<?, ?> consumer) {
      assertThat(consumer).isInstanceOf(KafkaConsumer.class);
      app.receive(order);
    }
  }

  @HaResource("orders")
  record Batches(Instance app) {
    @KafkaListener(
        id = "${queue}",
        topics = "${queue}",
        batch = "true",
        properties = "max.poll.records=12")
    void receive(List<String> orders) {
      app.receive(orders);
    }
  }

  @HaResource("orders")
  record Manual(Instance app) {
    @KafkaListener(id = "${queue}", topics = "${queue}")
    void receive(String order, Acknowledgment acknowledgment) {
      app.receive(order);
      acknowledgment.acknowledge();
    }
  }
}
