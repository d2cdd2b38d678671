package io.pacekeeper.spring;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.Closeable;
import java.util.List;
import org.slf4j.LoggerFactory;

/** A real message broker in this JVM, which listens only on loopback. */
interface Broker extends Closeable {
  /** Returns the way by which listeners reach it. */
  Link link();

  void create(String queue) throws Exception;

  /** Returns when the broker has the messages. */
  void send(String queue, List<String> messages) throws Exception;

  static void quieten() {
    for (String name :
        List.of(
            "kafka",
            "qpid",
            "org.apache",
            "io.netty",
            "com.rabbitmq",
            "state.change",
            "org.springframework")) {
      ((Logger) LoggerFactory.getLogger(name)).setLevel(Level.WARN);
    }
  }
}
