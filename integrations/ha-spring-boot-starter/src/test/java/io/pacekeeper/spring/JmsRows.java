package io.pacekeeper.spring;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.spring.OrderBook.Place;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.integration.jms.dsl.Jms;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.AbstractJmsListenerContainerFactory;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.SimpleJmsListenerContainerFactory;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.connection.DelegatingConnectionFactory;
import org.springframework.jms.connection.JmsTransactionManager;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/** The settings of Spring JMS that change what a stop does. */
final class JmsRows {
  private JmsRows() {}

  static Stream<Row> all() {
    return Stream.of(
            ofBothContainers(false),
            ofBothContainers(true),
            Stream.of(
                row(
                        "no cache",
                        it -> it.polling.setCacheLevel(DefaultMessageListenerContainer.CACHE_NONE))
                    .alsoWithSilence(),
                row(true, "an error handler that throws", Setup::throwingErrorHandler)
                    .in(Place.ERROR_HANDLER_THAT_THROWS),
                row("long polls", it -> it.polling.setReceiveTimeout(60_000L)),
                row("endless polls", it -> it.polling.setReceiveTimeout(0L)),
                row(
                    "three consumers on a pool",
                    it -> {
                      it.listener = Three.class;
                      it.polling.setTaskExecutor(it.app.pool(3));
                    }),
                row(
                    "transactions of the broker",
                    it ->
                        it.polling.setTransactionManager(
                            new JmsTransactionManager(it.connections))),
                row(
                        "transactions of a database",
                        it -> it.polling.setTransactionManager(it.app.database()))
                    .longIn(Place.COMMIT),
                row("an endpoint of Spring Integration", it -> it.endpoint(false))
                    .longIn(Place.LISTENER)
                    .alsoWithSilence(),
                row("a gateway of Spring Integration", it -> it.endpoint(true))
                    .longIn(Place.LISTENER),
                row("a poller of Spring Integration with long polls", Setup::poller)
                    .alsoWithSilence()))
        .flatMap(rows -> rows);
  }

  private static Stream<Row> ofBothContainers(boolean simple) {
    return Stream.of(
        row(simple, "defaults", it -> {}).forEveryChange().alsoWithSilence(),
        row(simple, "a transacted session", it -> it.factory.setSessionTransacted(true))
            .longIn(Place.LISTENER)
            .alsoWithSilence(),
        row(
            simple,
            "acknowledgements of the client",
            it -> it.factory.setSessionAcknowledgeMode(Session.CLIENT_ACKNOWLEDGE)),
        row(
            simple,
            "lazy acknowledgements",
            it -> it.factory.setSessionAcknowledgeMode(Session.DUPS_OK_ACKNOWLEDGE)),
        row(simple, "no prefetch", it -> it.broker.setConsumerWindowSize(0)),
        row(simple, "a client id", it -> it.factory.setClientId(it.app.queue)),
        row(simple, "three consumers on a shared, caching connection", Setup::shared),
        row(
                simple,
                "an error handler",
                it -> it.factory.setErrorHandler(failure -> it.app.recover()))
            .longIn(Place.ERROR_HANDLER));
  }

  static Row row(String name, Consumer<Setup> changes) {
    return row(false, name, changes);
  }

  private static Row row(boolean simple, String name, Consumer<Setup> changes) {
    return new Row(
        ArtemisBroker.class,
        simple ? "simple, " + name : name,
        app -> {
          Setup setup = new Setup(app, simple);
          changes.accept(setup);
          if (setup.listener != null) {
            setup.factory.setConnectionFactory(setup.connections);
            app.bean("jmsListenerContainerFactory", setup.factory);
            app.context().register(Enabled.class, setup.listener);
          }
        });
  }

  static final class Setup {
    final Instance app;
    final ActiveMQConnectionFactory broker;
    final DefaultJmsListenerContainerFactory polling = new DefaultJmsListenerContainerFactory();
    final AbstractJmsListenerContainerFactory<?> factory;
    ConnectionFactory connections;
    Class<?> listener = Messages.class;

    Setup(Instance app, boolean simple) {
      this.app = app;
      factory = simple ? new SimpleJmsListenerContainerFactory() : polling;
      broker =
          app.bean(
              "broker",
              new ActiveMQConnectionFactory(
                  "tcp://127.0.0.1:" + app.port + "?useTopologyForLoadBalancing=false"));
      connections = broker;
    }

    /** The listener next to it keeps the connection started. */
    void shared() {
      connections = app.bean("cache", new CachingConnectionFactory(broker));
      app.context().register(Neighbour.class);
      listener = Three.class;
    }

    /** Each task takes one message, and keeps its consumer while it waits for a thread. */
    void executorThatIsFull(BooleanSupplier full) {
      shared();
      polling.setMaxMessagesPerTask(1);
      polling.setTaskExecutor(task -> {
        if (full.getAsBoolean()) {
          throw new RejectedExecutionException("full");
        }
        new Thread(task).start();
      });
    }

    void throwingErrorHandler() {
      factory.setErrorHandler(failure -> {
        app.pass(Place.ERROR_HANDLER_THAT_THROWS);
        throw new IllegalStateException(failure);
      });
    }

    /** ActiveMQ Classic does that if its broker is silent for a while. */
    void connectionsThatFailToStart(BooleanSupplier fails) {
      connections =
          new DelegatingConnectionFactory() {
            @Override
            public Connection createConnection() throws JMSException {
              var proxy = new ProxyFactory(broker.createConnection());
              proxy.addAdvice(
                  (MethodBeforeAdvice)
                      (method, arguments, target) -> {
                        if (method.getName().equals("start") && fails.getAsBoolean()) {
                          throw new JMSException("no answer");
                        }
                      });
              return (Connection) proxy.getProxy();
            }
          };
    }

    void endpoint(boolean gateway) {
      var container = new DefaultMessageListenerContainer();
      container.setConnectionFactory(connections);
      container.setDestinationName(app.queue);
      if (gateway) {
        var endpoint = Jms.inboundGateway(container).replyTimeout(0).getObject();
        endpoint.setRequestChannel(app.role(endpoint));
      } else {
        var endpoint = Jms.messageDrivenChannelAdapter(container).getObject();
        endpoint.setOutputChannel(app.role(endpoint));
      }
      listener = null;
    }

    void poller() {
      JmsTemplate template = new JmsTemplate(connections);
      template.setReceiveTimeout(60_000);
      app.poller(
              app.bean("source", Jms.inboundAdapter(template).destination(app.queue).getObject()))
          .setTaskExecutor(app.pool(1));
      listener = null;
    }
  }

  @EnableJms
  static class Enabled {}

  static class Neighbour {
    @JmsListener(destination = "prices")
    void receive(String price) {}
  }

  @HaResource("orders")
  record Messages(Instance app) {
    @JmsListener(id = "orders", destination = "${queue}")
    void receive(String order) {
      app.receive(order);
    }
  }

  @HaResource("orders")
  record Three(Instance app) {
    @JmsListener(id = "orders", destination = "${queue}", concurrency = "3-3")
    void receive(String order) {
      app.receive(order);
    }
  }
}
