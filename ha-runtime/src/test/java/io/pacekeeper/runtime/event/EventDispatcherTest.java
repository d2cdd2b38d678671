package io.pacekeeper.runtime.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.runtime.TestLoggers;
import io.pacekeeper.runtime.log.LogContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.MDC;

@Timeout(30)
class EventDispatcherTest {
  private final EventDispatcher events =
      new EventDispatcher(new LogContext("shop", "node1"), () -> {});
  private final List<ClusterEvent> heard = new CopyOnWriteArrayList<>();
  private final Logger logger = TestLoggers.of(EventDispatcher.class);
  private final Lines lines = new Lines();

  @BeforeEach
  void listen() {
    lines.start();
    logger.addAppender(lines);
    logger.setAdditive(false);
  }

  @AfterEach
  void close() {
    events.close();
    logger.setAdditive(true);
    logger.detachAppender(lines);
  }

  @Test
  void listenersAreToldInOrderOnAThreadOfTheirOwn() {
    List<String> threads = new CopyOnWriteArrayList<>();
    events.add(heard::add);
    events.add(event -> threads.add(Thread.currentThread().getName()));
    events.accept(online(1));
    events.start();
    events.start();

    events.accept(online(2));

    await().until(() -> threads.size() == 2);
    assertThat(heard).containsExactly(online(1), online(2));
    assertThat(threads).containsOnly("ha-shop-events");
  }

  @Test
  void aNodeThatEndsWithoutLeavingIsAWarning() {
    events.start();

    events.accept(new ClusterEvent.NodeFenced("node2", "i2", ClusterEvent.NodeFenced.BY_LEASE));
    events.accept(new ClusterEvent.NodeFenced("node3", "i3", "its companion"));
    events.accept(new ClusterEvent.NodeOffline("node4"));

    await().until(() -> lines.text.size() == 3);
    assertThat(lines.text)
        .containsExactly(
            "WARN cluster=shop node2 has lost its lease",
            "WARN cluster=shop node3 is confirmed dead by its companion",
            "INFO cluster=shop node4 is offline: it has left");
  }

  @Test
  void listenersKnowWhatTheEventIsAbout() {
    List<Map<String, String>> seen = new CopyOnWriteArrayList<>();
    events.add(event -> seen.add(MDC.getCopyOfContextMap()));
    events.add(event -> MDC.put("left", "behind"));
    events.start();

    events.accept(new ClusterEvent.ResourceStarted("node1", "mail:1", 7, Duration.ZERO));
    events.accept(online(2));

    await().until(() -> seen.size() == 2);
    Map<String, String> node = Map.of("pacekeeper.cluster", "shop", "pacekeeper.node", "node1");
    assertThat(seen.get(0))
        .containsAllEntriesOf(node)
        .containsEntry("pacekeeper.resource", "mail")
        .containsEntry("pacekeeper.token", "7");
    assertThat(seen.get(1)).isEqualTo(node);
  }

  @Test
  void aListenerThatThrowsIsLoggedAndTheOthersAreTold() {
    events.add(event -> {
      throw new AssertionError("a mistake");
    });
    events.add(heard::add);
    events.start();

    events.accept(online(1));

    await().until(() -> heard.size() == 1);
    assertThat(lines.text).contains("WARN cluster=shop a listener failed at: node1 is online");
  }

  @Test
  void aListenerThatInterruptsItsThreadIsToldTheNextEvent() {
    events.add(event -> Thread.currentThread().interrupt());
    events.add(heard::add);
    events.start();

    events.accept(online(1));
    events.accept(online(2));

    await().until(() -> heard.size() == 2);
  }

  @Test
  void whenAListenerIsTooSlowTheOldestEventsAreDroppedAndCounted() throws Exception {
    CountDownLatch entered = new CountDownLatch(1);
    CountDownLatch released = new CountDownLatch(1);
    events.add(event -> {
      entered.countDown();
      awaitQuietly(released);
    });
    events.add(heard::add);
    events.start();
    events.accept(online(0));
    entered.await();

    for (int i = 1; i <= EventDispatcher.CAPACITY + 3; i++) {
      events.accept(online(i));
    }
    released.countDown();

    await().until(() -> heard.size() == EventDispatcher.CAPACITY + 1);
    assertThat(heard.get(0)).isEqualTo(online(0));
    assertThat(heard.get(1)).isEqualTo(online(4));
    assertThat(lines.text)
        .contains("WARN cluster=shop 3 events were dropped: a listener is too slow");
  }

  @Test
  void everyEventIsOneLineOfTheLogAndTroubleIsAWarning() {
    events.add(heard::add);
    events.start();

    events.accept(online(1));
    events.accept(new ClusterEvent.NodeUnclean("node2", "its lease was not renewed"));

    await().until(() -> heard.size() == 2);
    assertThat(lines.text)
        .containsExactly(
            "INFO cluster=shop node1 is online",
            "WARN cluster=shop node2 has lost contact, and its services may still run: its lease was not renewed");
  }

  @Test
  void theRepeatsOfAFailedStartAreToldButNotLogged() {
    events.add(heard::add);
    events.start();

    for (int attempt = 0; attempt < 3; attempt++) {
      String reason = "java.io.IOException: no answer on port " + attempt;
      events.accept(new ClusterEvent.OperationFailed("node1", "mail", Operation.START, 1, reason));
      events.accept(new ClusterEvent.ResourceStopped("node1", "mail", Duration.ZERO));
    }
    events.accept(new ClusterEvent.ResourceStarted("node1", "mail", 7, Duration.ZERO));
    events.accept(new ClusterEvent.ResourceStopped("node1", "mail", Duration.ZERO));

    await().until(() -> heard.size() == 8);
    assertThat(lines.text)
        .containsExactly(
            "WARN cluster=shop mail failed on node1: start: java.io.IOException: no answer on port 0",
            "INFO cluster=shop " + heard.get(1).describe(),
            "INFO cluster=shop " + heard.get(6).describe(),
            "INFO cluster=shop " + heard.get(7).describe());
  }

  @Test
  void whatHappenedBeforeTheEndIsTold() {
    events.add(heard::add);
    events.start();
    events.accept(online(1));

    events.close();

    assertThat(heard).containsExactly(online(1));
  }

  private static ClusterEvent online(int number) {
    return new ClusterEvent.NodeOnline("node" + number);
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** What this test's cluster logs; other tests run beside this one. */
  private static final class Lines extends AppenderBase<ILoggingEvent> {
    final List<String> text = new CopyOnWriteArrayList<>();

    @Override
    protected void append(ILoggingEvent event) {
      String message = event.getFormattedMessage();
      if (event.getLevel().isGreaterOrEqual(Level.INFO) && message.startsWith("cluster=shop ")) {
        text.add(event.getLevel() + " " + message);
      }
    }
  }
}
