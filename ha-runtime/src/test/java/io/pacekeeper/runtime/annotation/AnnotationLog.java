package io.pacekeeper.runtime.annotation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.slf4j.LoggerFactory;

/** What is logged while the annotations of an object are read. */
final class AnnotationLog {
  private AnnotationLog() {}

  /** Returns each line with its level, and with simple names for the classes of a test. */
  static List<String> of(Object resource) {
    Logger logger = (Logger) LoggerFactory.getLogger(AnnotatedResource.class);
    ListAppender<ILoggingEvent> lines = new ListAppender<>();
    lines.start();
    Level before = logger.getLevel();
    logger.setLevel(Level.INFO);
    logger.setAdditive(false);
    logger.addAppender(lines);
    try {
      AnnotatedResource.of(resource);
    } finally {
      logger.detachAppender(lines);
      logger.setAdditive(true);
      logger.setLevel(before);
    }
    return lines.list.stream()
        .map(line -> line.getLevel() + " " + shorten(line.getFormattedMessage()))
        .toList();
  }

  static String shorten(String message) {
    return message.replaceAll("io\\.pacekeeper\\.runtime\\.annotation\\.\\w+Test\\$", "");
  }
}
