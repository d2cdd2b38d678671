package io.pacekeeper.testkit.stops;

import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import io.pacekeeper.api.Resource;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.slf4j.LoggerFactory;

/** Two nodes with one service, and the warnings of the log about that service. */
abstract class StopFixture {
  /** Tests run side by side, and share the log. */
  final String id = "service-" + UUID.randomUUID();

  final TestCluster cluster = TestCluster.inMemory(2);
  final List<String> warnings = new CopyOnWriteArrayList<>();

  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
          String text = line.getFormattedMessage();
          if (line.getLevel() == Level.WARN && text.contains(id)) {
            warnings.add(text + ThrowableProxyUtil.asString(line.getThrowableProxy()));
          }
        }
      };

  private static Logger log() {
    // SLF4J hands out substitutes while another test sets it up.
    String name = "io.pacekeeper.runtime.operation";
    await().pollDelay(Duration.ZERO).until(() -> LoggerFactory.getLogger(name) instanceof Logger);
    return (Logger) LoggerFactory.getLogger(name);
  }

  @BeforeEach
  void listen() {
    appender.start();
    log().addAppender(appender);
  }

  /** Fails the test if a node would have halted its JVM. */
  @AfterEach
  void close() {
    log().detachAppender(appender);
    cluster.close();
  }

  /** Returns the node of the service. */
  String start(Resource.Builder service) {
    cluster.start(node -> node.resource(service.build()));
    return cluster.awaitActive(id);
  }

  /** Returns the new node of the service. */
  String moveFrom(String node) {
    cluster.admin().standby(node).apply();
    String next = cluster.awaitMove(id, node);
    cluster.admin().endStandby(node).apply();
    return next;
  }
}
