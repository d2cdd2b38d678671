package io.pacekeeper.runtime.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.Input;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** What the threads of a node do about a monitor that the controller has given up. */
@Isolated("It captures a logger that other tests use")
class GivenUpMonitorTest extends OperationRunnerFixture {
  private long hangAndGiveUp(long token) throws InterruptedException {
    ScriptedAgent agent =
        new ScriptedAgent() {
          @Override
          boolean monitoring() {
            entered.countDown();
            Uninterruptibles.awaitUninterruptibly(blocked);
            return true;
          }
        };
    script("ledger", agent);
    assertThat(result(start("ledger", token))).isNull();
    long id = run(Operation.MONITOR, "ledger", token);
    assertThat(agent.entered.await(10, TimeUnit.SECONDS)).isTrue();
    runner.interrupt(id);
    runner.giveUp(id);
    return id;
  }

  @Test
  void hungMonitorsTakeNoThreadFromOtherOperationsAndAreAnsweredInTheEnd() throws Exception {
    List<Input> answers = new ArrayList<>();
    for (int token = 1; token <= 3 * LIMIT; token++) {
      answers.add(new Input.OperationReturned(hangAndGiveUp(token), null));
      assertThat(result(stop("ledger", token))).isNull();
    }
    assertThat(runner.whereabouts().active()).isEmpty();

    agents.forEach(agent -> agent.blocked.countDown());

    await().untilAsserted(() -> assertThat(mailbox).containsExactlyInAnyOrderElementsOf(answers));
  }

  @Test
  void theLogSaysWhereTheMonitorHangs() throws Exception {
    List<String> lines = new CopyOnWriteArrayList<>();
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
          }
        };
    appender.start();
    Logger logger = (Logger) LoggerFactory.getLogger(ThreadedOperationRunner.class);
    Level before = logger.getLevel();
    logger.setLevel(Level.WARN);
    logger.addAppender(appender);
    try {
      hangAndGiveUp(1);

      await()
          .untilAsserted(() ->
              assertThat(lines)
                  .anyMatch(
                      line -> line.matches(".*ledger.*given up: it hangs at .*\\.java:\\d+.*")));
    } finally {
      logger.detachAppender(appender);
      logger.setLevel(before);
    }
  }
}
