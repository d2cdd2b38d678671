package io.pacekeeper.spring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.qpid.server.SystemLauncher;
import org.springframework.amqp.core.Queue;
import org.springframework.amqp.rabbit.batch.SimpleBatchingStrategy;
import org.springframework.amqp.rabbit.connection.CachingConnectionFactory;
import org.springframework.amqp.rabbit.core.BatchingRabbitTemplate;
import org.springframework.amqp.rabbit.core.RabbitAdmin;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Apache Qpid, which speaks the protocol of RabbitMQ. */
final class QpidBroker implements Broker {
  private final Link link = new Link();
  private final SystemLauncher server = new SystemLauncher();
  private final CachingConnectionFactory connections =
      new CachingConnectionFactory("127.0.0.1", link.target);

  QpidBroker(Path folder) throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("qpid.json"),
            """
            {
              "name": "test",
              "modelVersion": "9.0",
              "ports": [{
                "name": "loopback", "bindingAddress": "127.0.0.1", "port": %s, "authenticationProvider": "guests",
                "virtualhostaliases": [{"type": "defaultAlias", "name": "any"}]
              }],
              "authenticationproviders": [{
                "type": "Plain", "name": "guests", "secureOnlyMechanisms": [],
                "users": [{"type": "managed", "name": "guest", "password": "guest"}]
              }],
              "virtualhostnodes": [{
                "type": "Memory", "name": "shop", "defaultVirtualHostNode": true,
                "virtualHostInitialConfiguration": "{\\"type\\": \\"Memory\\"}"
              }]
            }
            """
                .formatted(link.target));
    // Qpid's own handler would halt the JVM.
    Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
    server.startup(
        Map.of(
            "type",
            "Memory",
            "initialConfigurationLocation",
            file.toUri().toString(),
            "startupLoggedToSystemOut",
            false,
            "context",
            Map.of("qpid.work_dir", folder.toString())));
    Thread.setDefaultUncaughtExceptionHandler(handler);
  }

  @Override
  public Link link() {
    return link;
  }

  @Override
  public void create(String queue) {
    new RabbitAdmin(connections).declareQueue(new Queue(queue));
  }

  @Override
  public void send(String queue, List<String> messages) {
    RabbitTemplate template = new RabbitTemplate(connections);
    template.setChannelTransacted(true);
    messages.forEach(message -> template.convertAndSend(queue, message));
  }

  /** Sends them as the fragments of one message. */
  void sendPacked(String queue, List<String> messages) {
    var packer = new SimpleBatchingStrategy(messages.size(), 10_000, 0);
    var template = new BatchingRabbitTemplate(connections, packer, new ThreadPoolTaskScheduler());
    messages.forEach(message -> template.convertAndSend(queue, message));
  }

  @Override
  public void close() throws IOException {
    connections.destroy();
    server.shutdown();
    link.close();
  }
}
