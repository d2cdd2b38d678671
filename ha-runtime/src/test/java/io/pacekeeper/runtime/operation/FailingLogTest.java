package io.pacekeeper.runtime.operation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.pacekeeper.runtime.TestLoggers;
import org.junit.jupiter.api.Test;

class FailingLogTest extends OperationRunnerFixture {
  @Test
  void aFailedStopIsReportedWithItsReasonAlthoughLoggingThrows() throws Exception {
    script(
        "unloggable",
        new ScriptedAgent() {
          @Override
          void stopping() {
            throw new NoClassDefFoundError("shop/Ledger");
          }
        });
    AppenderBase<ILoggingEvent> broken =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            // Other tests use the same logger.
            if (event.getFormattedMessage().contains("unloggable")) {
              throw new NoClassDefFoundError("ch/qos/logback/classic/spi/ThrowableProxy");
            }
          }
        };
    broken.start();
    Logger logger = TestLoggers.of(ThreadedOperationRunner.class);
    logger.addAppender(broken);
    try {
      assertThat(result(start("unloggable", 7))).isNull();

      assertThat(result(stop("unloggable", 7)))
          .isEqualTo("java.lang.NoClassDefFoundError: shop/Ledger");
    } finally {
      logger.detachAppender(broken);
    }
  }
}
