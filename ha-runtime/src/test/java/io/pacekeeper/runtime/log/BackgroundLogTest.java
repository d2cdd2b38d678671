package io.pacekeeper.runtime.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.pacekeeper.runtime.TestLoggers;
import io.pacekeeper.runtime.ThreadShortage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class BackgroundLogTest {
  private final BackgroundLog log = new BackgroundLog(BackgroundLog.class);
  private final Logger logger = TestLoggers.of(BackgroundLog.class);
  private final List<String> written = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> flows = new CompletableFuture<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          written.add(event.getFormattedMessage());
          flows.join();
        }
      };

  @BeforeEach
  void attach() {
    appender.start();
    logger.setAdditive(false);
    logger.addAppender(appender);
  }

  @AfterEach
  void detach() {
    flows.complete(null);
    logger.detachAppender(appender);
    logger.setAdditive(true);
  }

  @Test
  void aStalledLogKeepsTheFirstLinesInOrderAndCountsTheRest() {
    log.warn("first");
    await().until(() -> written.contains("first"));
    for (int i = 0; i < 2 * BackgroundLog.CAPACITY; i++) {
      log.warn("line {}", i);
    }

    flows.complete(null);

    await().until(() -> written.get(written.size() - 1).contains("lines were dropped"));
    assertThat(written)
        .startsWith("first", "line 0", "line 1")
        .hasSizeLessThanOrEqualTo(BackgroundLog.CAPACITY + 2);
  }

  @Test
  void aLineWithoutAThreadIsStillWritten() {
    flows.complete(null);
    try (ThreadShortage shortage = new ThreadShortage(BackgroundLog.class)) {
      // The thread of an earlier line may still be there.
      await()
          .pollInSameThread()
          .until(() -> {
            written.clear();
            log.warn("no thread");
            return shortage.refusals() > 0;
          });
      assertThat(written).contains("no thread");
    }
  }
}
