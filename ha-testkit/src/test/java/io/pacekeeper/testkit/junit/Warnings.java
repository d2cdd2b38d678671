package io.pacekeeper.testkit.junit;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Collects the warnings of all nodes until it is closed. Its test class has to be isolated. */
final class Warnings implements AutoCloseable {
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.pacekeeper");
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

  Warnings() {
    lines.start();
    logger.addAppender(lines);
  }

  List<String> containing(String text) {
    synchronized (lines) {
      return lines.list.stream()
          .filter(line -> line.getLevel().equals(Level.WARN))
          .map(ILoggingEvent::getFormattedMessage)
          .filter(message -> message.contains(text))
          .toList();
    }
  }

  @Override
  public void close() {
    logger.detachAppender(lines);
  }
}
