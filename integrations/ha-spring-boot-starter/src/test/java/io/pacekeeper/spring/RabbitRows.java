package io.pacekeeper.spring;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Command;
import com.rabbitmq.client.TrafficListener;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.spring.OrderBook.Place;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.amqp.ImmediateAcknowledgeAmqpException;
import org.springframework.amqp.rabbit.annotation.EnableRabbit;
import org.springframework.amqp.rabbit.annotation.RabbitHandler;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.config.AbstractRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.config.DirectRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.config.RetryInterceptorBuilder;
import org.springframework.amqp.rabbit.config.SimpleRabbitListenerContainerFactory;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.listener.SimpleMessageListenerContainer;
import org.springframework.amqp.rabbit.transaction.RabbitTransactionManager;
import org.springframework.amqp.support.AmqpHeaders;
import org.springframework.integration.amqp.inbound.AmqpInboundChannelAdapter;
import org.springframework.integration.amqp.inbound.AmqpMessageSource;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;

/** The settings of Spring AMQP that change what a stop does. */
final class RabbitRows {
  private RabbitRows() {}

  static Stream<Row> all() {
    return Stream.of(
            ofBothContainers(false),
            ofBothContainers(true),
            Stream.of(
                row("a bean with a long call", Setup::bean).longIn(Place.LISTENER).forEveryChange(),
                row(
                    "three consumers on a pool",
                    it -> {
                      it.simple.setConcurrentConsumers(3);
                      it.simple.setTaskExecutor(it.app.pool(3));
                    }),
                row("advice that is set late", Setup::lateAdvice).longIn(Place.LISTENER),
                row("three direct consumers", it -> it.direct().setConsumersPerQueue(3)),
                row("one acknowledgement for many", it -> it.simple.setBatchSize(50)),
                row("one direct acknowledgement for many", it -> it.direct().setMessagesPerAck(50)),
                row(
                    "one transaction for many",
                    it -> {
                      it.simple.setBatchSize(50);
                      it.simple.setTransactionManager(it.app.database());
                    }),
                row(
                    "long polls",
                    it -> {
                      it.simple.setBatchSize(50);
                      it.simple.setReceiveTimeout(60_000L);
                    }),
                row("batches", it -> it.batches(4, 200)),
                row("batches with long polls", it -> it.batches(5, 60_000)),
                row("an endpoint of Spring Integration", Setup::endpoint)
                    .longIn(Place.LISTENER)
                    .alsoWithSilence(),
                row("a poller of Spring Integration", Setup::poller).alsoWithSilence()))
        .flatMap(rows -> rows);
  }

  private static Stream<Row> ofBothContainers(boolean direct) {
    return Stream.of(
        row(direct, "defaults", it -> {}).forEveryChange().alsoWithSilence(),
        row(direct, "forceStop", it -> it.factory.setForceStop(true)).longIn(Place.LISTENER),
        row(direct, "no prefetch", it -> it.factory.setPrefetchCount(1)),
        row(direct, "a large prefetch", Setup::largePrefetch),
        row(direct, "no requeue of failures", it -> it.factory.setDefaultRequeueRejected(false)),
        row(direct, "manual acknowledgements", it -> it.listener = Manual.class),
        row(direct, "a transacted channel", it -> it.factory.setChannelTransacted(true))
            .alsoWithSilence(),
        row(
                direct,
                "transactions of the broker",
                it ->
                    it.factory.setTransactionManager(new RabbitTransactionManager(it.connections)))
            .alsoWithSilence(),
        row(direct, "transactions of a database", Setup::database).longIn(Place.COMMIT),
        row(direct, "an error handler", Setup::errorHandler).longIn(Place.ERROR_HANDLER),
        row(direct, "retries", Setup::retries).retrying(),
        row(direct, "batches of a producer", it -> {}).packedByTheProducer());
  }

  static Row row(String name, Consumer<Setup> changes) {
    return row(false, name, changes);
  }

  private static Row row(boolean direct, String name, Consumer<Setup> changes) {
    return new Row(
        QpidBroker.class,
        direct ? "direct, " + name : name,
        app -> {
          Setup setup = new Setup(app);
          if (direct) {
            setup.direct();
          }
          changes.accept(setup);
          if (setup.listener != null) {
            setup.factory.setConnectionFactory(setup.connections);
            app.bean("rabbitListenerContainerFactory", setup.factory);
            app.context().register(Enabled.class, setup.listener);
          }
        });
  }

  static final class Setup {
    final Instance app;
    final CachingConnectionFactory connections;
    final SimpleRabbitListenerContainerFactory simple = new SimpleRabbitListenerContainerFactory();
    AbstractRabbitListenerContainerFactory<?> factory = simple;
    Class<?> listener = Messages.class;

    Setup(Instance app) {
      this.app = app;
      connections = app.bean("connections", new CachingConnectionFactory("127.0.0.1", app.port));
      connections.getRabbitConnectionFactory().setTrafficListener(new Wire(app.book));
    }

    DirectRabbitListenerContainerFactory direct() {
      var direct = new DirectRabbitListenerContainerFactory();
      factory = direct;
      return direct;
    }

    void largePrefetch() {
      app.set("pacekeeper.resources.orders.max-prefetch=500");
      factory.setPrefetchCount(500);
    }

    void batches(int size, long waitMillis) {
      simple.setConsumerBatchEnabled(true);
      simple.setBatchListener(true);
      simple.setBatchSize(size);
      simple.setReceiveTimeout(waitMillis);
      listener = Batches.class;
    }

    /** With a rule that would commit a message which the gate has turned away. */
    void database() {
      factory.setTransactionManager(app.database());
      factory.setDefaultRequeueRejected(false);
      var rules = new RuleBasedTransactionAttribute();
      rules.setRollbackRules(List.of(new NoRollbackRuleAttribute(RuntimeException.class)));
      factory.setContainerCustomizer(container -> container.setTransactionAttribute(rules));
    }

    void errorHandler() {
      factory.setErrorHandler(failure -> {
        app.recover();
        throw new ImmediateAcknowledgeAmqpException("recovered");
      });
    }

    void retries() {
      factory.setDefaultRequeueRejected(false);
      factory.setAdviceChain(
          RetryInterceptorBuilder.stateless().backOffOptions(60_000, 2, 120_000).build());
    }

    private SimpleMessageListenerContainer container() {
      var container = new SimpleMessageListenerContainer(connections);
      container.setQueueNames(app.queue);
      listener = null;
      return container;
    }

    void bean() {
      app.set("pacekeeper.resources.orders.beans=container");
      app.bean("container", container())
          .setMessageListener(
              message -> app.receive(new String(message.getBody(), StandardCharsets.UTF_8)));
    }

    void lateAdvice() {
      bean();
      app.onceStarted(() -> {
        var container = app.context().getBean(SimpleMessageListenerContainer.class);
        container.setAdviceChain(RetryInterceptorBuilder.stateless().build());
        container.stop(); // It reads its advice again after a stop.
      });
    }

    @SuppressWarnings("removal") // The older version has no other constructor.
    void endpoint() {
      var endpoint = new AmqpInboundChannelAdapter(container());
      endpoint.setOutputChannel(app.role(endpoint));
    }

    void poller() {
      app.poller(app.bean("source", new AmqpMessageSource(connections, app.queue)));
      listener = null;
    }
  }

  /** Qpid delivers a message again where RabbitMQ would drop it, so this looks at the commands. */
  private record Wire(OrderBook book) implements TrafficListener {
    @Override
    public void read(Command command) {
      if (command.getMethod() instanceof AMQP.Basic.Deliver) {
        book.delivered.add(new String(command.getContentBody(), StandardCharsets.UTF_8));
      }
    }

    @Override
    public void write(Command command) {
      if ((command.getMethod() instanceof AMQP.Basic.Reject reject && !reject.getRequeue())
          || (command.getMethod() instanceof AMQP.Basic.Nack nack && !nack.getRequeue())) {
        book.faults.add("a message is dropped by " + command.getMethod());
      }
    }
  }

  @EnableRabbit
  static class Enabled {}

  @HaResource("orders")
  record Messages(Instance app) {
    @RabbitListener(id = "orders", queues = "${queue}")
    void receive(String order) {
      app.receive(order);
    }
  }

  @HaResource("orders")
  record Batches(Instance app) {
    @RabbitListener(id = "orders", queues = "${queue}")
    void receive(List<String> orders) {
      app.receive(orders);
    }
  }

  @HaResource("orders")
  @RabbitListener(id = "orders", queues = "${queue}", ackMode = "MANUAL")
  record Manual(Instance app) {
    @RabbitHandler
    void receive(String order, Channel channel, @Header(AmqpHeaders.DELIVERY_TAG) long tag)
        throws IOException {
      app.receive(order);
      channel.basicAck(tag, false);
    }
  }
}
