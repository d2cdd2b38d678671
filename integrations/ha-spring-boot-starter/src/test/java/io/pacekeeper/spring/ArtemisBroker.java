package io.pacekeeper.spring;

import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/** Apache Artemis, for JMS. It drops a message after ten deliveries. */
final class ArtemisBroker implements Broker {
  private final Link link = new Link();
  private final EmbeddedActiveMQ server = new EmbeddedActiveMQ();
  private final ActiveMQConnectionFactory connections =
      new ActiveMQConnectionFactory("tcp://127.0.0.1:" + link.target);

  ArtemisBroker(Path folder) throws Exception {
    ConfigurationImpl settings = new ConfigurationImpl();
    settings.setBrokerInstance(folder.toFile());
    settings
        .setPersistenceEnabled(false)
        .setSecurityEnabled(false)
        .setJMXManagementEnabled(false)
        .setMaxDiskUsage(-1);
    settings.addAcceptorConfiguration("loopback", "tcp://127.0.0.1:" + link.target);
    server.setConfiguration(settings).start();
  }

  @Override
  public Link link() {
    return link;
  }

  @Override
  public void create(String queue) throws Exception {
    server
        .getActiveMQServer()
        .createQueue(QueueConfiguration.of(queue).setRoutingType(RoutingType.ANYCAST));
  }

  @Override
  public void send(String queue, List<String> messages) {
    try (JMSContext session = connections.createContext()) {
      messages.forEach(
          message -> session.createProducer().send(session.createQueue(queue), message));
    }
  }

  @Override
  public void close() throws IOException {
    try (link;
        connections) {
      server.stop();
    } catch (Exception e) {
      throw new IOException(e);
    }
  }
}
