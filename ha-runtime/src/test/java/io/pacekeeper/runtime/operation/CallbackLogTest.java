package io.pacekeeper.runtime.operation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.runtime.Fixtures;
import io.pacekeeper.runtime.TestLoggers;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.MDC;

/** What SLF4J's MDC has inside the callbacks of resources, and what is logged when they fail. */
@Timeout(30)
@Isolated("It captures a logger that other tests use")
class CallbackLogTest extends OperationRunnerFixture {
  private static final Map<String, String> ALL =
      Map.of(
          "pacekeeper.cluster", "shop",
          "pacekeeper.node", "node1",
          "pacekeeper.resource", "mail",
          "pacekeeper.token", "7");

  private final BlockingQueue<Map<String, String>> seen = new LinkedBlockingQueue<>();
  private final Logger logger = TestLoggers.of(ThreadedOperationRunner.class);
  private final List<ILoggingEvent> warnings = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
          if (line.getLevel() == Level.WARN && line.getFormattedMessage().contains("=outbox ")) {
            warnings.add(line);
          }
        }
      };

  /** Notes what is there, and leaves something behind. */
  private final class NotingAgent implements ResourceAgent {
    private void note() {
      seen.add(MDC.getCopyOfContextMap());
      MDC.put("left", "behind");
    }

    @Override
    public void start(Activation activation) {
      activation.onRevoked(this::note);
      note();
    }

    @Override
    public void stop() {
      note();
    }

    @Override
    public boolean monitor() {
      note();
      return true;
    }

    @Override
    public void promote(Activation activation) {
      note();
    }

    @Override
    public void demote() {
      note();
    }
  }

  @BeforeEach
  void listen() {
    appender.start();
    logger.addAppender(appender);
  }

  @AfterEach
  void forget() {
    logger.detachAppender(appender);
    MDC.clear();
  }

  @Test
  void everyCallbackKnowsItsResourceAndLeavesNothingBehind() throws Exception {
    runner.add(Resource.of("mail", NotingAgent::new).build());

    for (Operation operation :
        new Operation[] {
          Operation.START, Operation.MONITOR, Operation.PROMOTE, Operation.DEMOTE, Operation.STOP
        }) {
      assertThat(result(operation(operation, "mail", 7))).isNull();
      assertThat(next()).as("at %s", operation).isEqualTo(ALL);
    }
    assertThat(next()).as("at the end of the permission").isEqualTo(ALL);
  }

  @Test
  void theBodyOfARunningResourceKnowsItToo() throws Exception {
    runner.add(Resource.whileRunning("mail", () -> seen.add(MDC.getCopyOfContextMap())).build());

    run(Operation.START, "mail", 7);

    assertThat(next()).isEqualTo(ALL);
  }

  @Test
  void whatIsActiveOnManyNodesHasNoToken() throws Exception {
    runner.add(Resource.of("mail", NotingAgent::new).build());
    Effect.Grant shared = new Effect.Grant(Role.STARTED, 7, false);

    answer(Fixtures.runOperation(1, Operation.START, "mail", shared, "because"));

    assertThat(next()).containsKey("pacekeeper.resource").doesNotContainKey("pacekeeper.token");
  }

  @Test
  void aThreadOfTheApplicationGetsBackWhatItHad() throws Exception {
    BlockingQueue<Activation> activations = new LinkedBlockingQueue<>();
    runner.add(Resource.whileRunning("mail", activations::add).build());
    run(Operation.START, "mail", 7);
    Activation activation = activations.poll(10, TimeUnit.SECONDS);
    assertThat(activation).isNotNull();
    Map<String, String> own = Map.of("request", "12", "pacekeeper.resource", "another");
    MDC.setContextMap(own);

    activation
        .withLogContext(() -> {
          seen.add(MDC.getCopyOfContextMap());
          MDC.put("left", "behind");
        })
        .run();

    assertThat(next()).containsAllEntriesOf(ALL).containsEntry("request", "12");
    assertThat(MDC.getCopyOfContextMap()).isEqualTo(own);
  }

  @Test
  void aFailureThatRepeatsHasItsStackTraceLoggedOnceUntilItEnds() throws Exception {
    Deque<String> outcomes = new ArrayDeque<>(List.of("first", "again", "", "anew"));
    script(
        "outbox",
        new ScriptedAgent() {
          @Override
          void starting() throws IOException {
            String outcome = outcomes.remove();
            if (!outcome.isEmpty()) {
              throw new IOException(outcome);
            }
          }
        });

    for (int token = 1; token <= 4; token++) {
      result(start("outbox", token));
      result(stop("outbox", token));
    }

    assertThat(warnings)
        .extracting(line -> line.getThrowableProxy().getMessage())
        .containsExactly("first", "anew");
  }

  @Test
  void whatTheNodeHasInterruptedIsNotSaidToHaveFailed() throws Exception {
    ScriptedAgent agent = blockingAgent("outbox");
    long id = run(Operation.START, "outbox", 1);
    assertThat(agent.entered.await(10, TimeUnit.SECONDS)).isTrue();

    runner.interrupt(id);
    mailbox.take();

    assertThat(warnings)
        .extracting(ILoggingEvent::getFormattedMessage)
        .containsExactly("cluster=shop resource=outbox start was interrupted");
  }

  private Map<String, String> next() throws InterruptedException {
    return seen.poll(10, TimeUnit.SECONDS);
  }
}
