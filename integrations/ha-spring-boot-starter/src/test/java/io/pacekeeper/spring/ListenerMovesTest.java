package io.pacekeeper.spring;

import static io.pacekeeper.spring.Contexts.WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.spring.OrderBook.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.SmartLifecycle;
import org.springframework.jms.config.JmsListenerEndpointRegistry;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/**
 * Moves listeners between two instances of an application, on real brokers, with each setting that
 * changes what a stop does. {@code -Drows=REGEX} chooses rows by a piece of their name.
 *
 * <p>Each row moves a busy and an idle listener between two contexts, on Kafka, Qpid or Artemis in
 * this JVM, and some rows also silence the broker. The test calls the start and the stop as a node
 * does, and fails where a node would halt. {@code .ci/run} takes a few rows, and the thorough
 * checks take all.
 */
@Tag("slow")
class ListenerMovesTest {
  /** What a node has that is cut off. */
  private static final Duration STOP_BUDGET = Duration.ofSeconds(5);

  private static final Map<Class<?>, Broker> BROKERS = new HashMap<>();
  private static final AtomicInteger QUEUES = new AtomicInteger();

  @TempDir static Path folder;

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String queue = "orders" + QUEUES.incrementAndGet();
  private final List<String> sent = new ArrayList<>();
  private Row row;
  private Broker broker;
  private OrderBook book;
  private Instance first;
  private Instance second;

  static Stream<Row> rows() {
    String chosen =
        System.getProperty("rows", Boolean.getBoolean("pacekeeper.thorough") ? "" : null);
    return Stream.of(KafkaRows.all(), RabbitRows.all(), JmsRows.all())
        .flatMap(rows -> rows)
        .filter(row ->
            chosen == null
                ? row.everyChange
                : Pattern.compile(chosen).matcher(row.toString()).find());
  }

  static Stream<Row> rowsWithSilence() {
    return rows().filter(row -> row.silence);
  }

  static Stream<Row> rowsWithDefaults() {
    return rows().filter(row -> row.toString().endsWith("defaults"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rows")
  void aBusyAndAnIdleListenerMoveAndEachMessageIsHandledOnce(Row given) throws Exception {
    setUp(given);
    send(20);
    first.start();
    book.awaitBusy();
    CompletableFuture<Void> stop =
        first.beginStop(row.place == Place.RETRY ? STOP_BUDGET : Instance.STOP_TIMEOUT);
    send(10);
    if (row.place != Place.RETRY) {
      assertLasts(
          "the stop waits for the work in hand",
          row.busyFor,
          () -> stop.thenApply(done -> false).getNow(true));
    }
    book.proceed.countDown();
    stop.join();
    second.start();
    awaitAllBooked();

    second.stop();
    send(10);
    first.start();
    awaitAllBooked();
    assertThat(first.monitor()).isTrue();
    first.stop();
    assertEachBookedOnce();
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("rowsWithSilence")
  void anIdleListenerStopsInTimeAlthoughItsBrokerIsSilent(Row given) throws Exception {
    setUp(given);
    book.proceed.countDown();
    send(10);
    first.start();
    awaitAllBooked();
    broker.link().fallSilent();
    send(10);
    assertLasts("nothing arrives", Duration.ofMillis(300), () -> book.booked.size() == 10);
    first.beginStop(STOP_BUDGET).join();
    assertGoesOnAfterTheSilence();
  }

  @Tag("thorough")
  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("rowsWithSilence")
  void aSilentBrokerHoldsUpNeitherTheStopAfterACallNorThatOfAStart(Row given) throws Exception {
    setUp(given);
    send(20);
    first.start();
    book.awaitBusy();
    broker.link().fallSilent();
    CompletableFuture<Void> stop = first.beginStop(STOP_BUDGET);
    assertLasts(
        "the stop waits for the work in hand", Duration.ofMillis(1500), () -> !stop.isDone());
    book.proceed.countDown();
    stop.join();

    ExecutorService node = Executors.newSingleThreadExecutor();
    Callable<Boolean> start =
        () -> {
          second.start();
          return true;
        };
    node.invokeAll(List.of(start), 1, TimeUnit.SECONDS);
    node.shutdown();
    assertThat(node.awaitTermination(3, TimeUnit.SECONDS))
        .as("the start ends at its timeout")
        .isTrue();
    second.beginStop(STOP_BUDGET).join();
    assertGoesOnAfterTheSilence();
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("rowsWithDefaults")
  void aListenerThatSomethingElseStartsGetsNoMessageAndLosesNone(Row given) throws Exception {
    setUp(given);
    book.proceed.countDown();
    send(10);
    second.context().getBeansOfType(SmartLifecycle.class).values().stream()
        .filter(bean -> bean.getClass().getName().endsWith("EndpointRegistry"))
        .forEach(SmartLifecycle::start);
    await()
        .atMost(WAIT)
        .until(
            () -> contexts.warnings().stream().anyMatch(line -> line.startsWith("Stopping the")));
    first.start();
    awaitAllBooked();
    first.stop();
    assertEachBookedOnce();
  }

  @Test
  void aKafkaListenerThatBeginsAtTheEndGetsWhatIsSentWhileItMoves() throws Exception {
    setUp(
        KafkaRows.row(
            "latest", it -> it.of(KafkaRows.Fixed.class).client.remove("auto.offset.reset")));
    book.proceed.countDown();
    first.start();
    first.stop();
    send(10);
    second.start();
    awaitAllBooked();
  }

  @Test
  void aRabbitBatchThatIsStillBeingGatheredGoesBackToItsQueue() throws Exception {
    setUp(
        RabbitRows.row(
            "gathering",
            it -> {
              it.batches(50, 1000);
              it.database();
            }));
    send(5);
    first.start();
    await().atMost(WAIT).until(() -> book.delivered.size() == 5);
    first.stop();
    second.start();
    awaitAllBooked();
    assertEachBookedOnce();
  }

  static Stream<Row> rowsThatFetchMany() {
    return Stream.of(
        RabbitRows.row("defaults", it -> {}),
        RabbitRows.row("by hand", it -> it.listener = RabbitRows.Manual.class),
        RabbitRows.row("prefetch", it -> it.simple.setPrefetchCount(500)),
        RabbitRows.row("no limit", it -> it.direct().setPrefetchCount(0)),
        RabbitRows.row("batchSize", it -> it.simple.setBatchSize(50)),
        RabbitRows.row("messagesPerAck", it -> it.direct().setMessagesPerAck(50)));
  }

  @Test
  void aRabbitListenerFetchesAsManyMessagesAsItsResourceAllows() throws Exception {
    setUp(RabbitRows.row("backlog", RabbitRows.Setup::largePrefetch));
    send(40);
    first.start();
    book.awaitBusy();
    await().atMost(WAIT).until(() -> book.delivered.size() == 40);
  }

  @ParameterizedTest
  @MethodSource("rowsThatFetchMany")
  void aRabbitListenerFetchesFewerMessagesAheadThanAQuorumQueueAllowsReturns(Row given)
      throws Exception {
    setUp(given);
    send(40);
    first.start();
    book.awaitBusy();
    assertLasts(
        "few are fetched",
        Duration.ofMillis(500),
        () -> book.delivered.size() - book.booked.size() < 20);
  }

  @Test
  void aJmsListenerWhoseConnectionDoesNotStartFailsToStartAndCanTryAgain() throws Exception {
    AtomicBoolean fails = new AtomicBoolean(true);
    setUp(JmsRows.row("deaf", it -> it.connectionsThatFailToStart(fails::get)));
    send(5);
    assertThatThrownBy(first::start).hasMessageContainingAll("has not started", "no answer");
    first.stop();
    fails.set(false);
    first.start();
    awaitAllBooked();
  }

  @Test
  void aJmsListenerKeepsNoMessagesAlthoughSpringLeavesItsConsumersOpen() throws Exception {
    AtomicBoolean full = new AtomicBoolean();
    setUp(JmsRows.row("full", it -> it.executorThatIsFull(full::get)));
    book.proceed.countDown();
    send(5);
    first.start();
    awaitAllBooked();
    var container =
        (DefaultMessageListenerContainer)
            first
                .context()
                .getBean(JmsListenerEndpointRegistry.class)
                .getListenerContainer("orders");
    full.set(true);
    await().atMost(WAIT).until(() -> container.getPausedTaskCount() == 3);
    first.stop();
    full.set(false);

    second.start();
    send(20);
    awaitAllBooked();

    second.stop();
    send(10);
    first.start();
    awaitAllBooked();
    first.stop();
    assertEachBookedOnce();
  }

  private void setUp(Row given) throws Exception {
    row = given;
    book = new OrderBook(row.place, row.attempts);
    synchronized (BROKERS) {
      if (!BROKERS.containsKey(row.broker)) {
        Broker.quieten();
        BROKERS.put(row.broker, row.broker.getDeclaredConstructor(Path.class).newInstance(folder));
      }
      broker = BROKERS.get(row.broker);
    }
    broker.create(queue);
    first = new Instance("node1", queue, broker.link().port(), book, contexts, row.beans);
    second = new Instance("node2", queue, broker.link().port(), book, contexts, row.beans);
  }

  private void send(int count) throws Exception {
    List<String> orders =
        IntStream.range(sent.size(), sent.size() + count).mapToObj(n -> "order " + n).toList();
    if (row.packed) {
      ((QpidBroker) broker).sendPacked(queue, orders);
    } else {
      broker.send(queue, orders);
    }
    sent.addAll(orders);
  }

  private void assertGoesOnAfterTheSilence() throws Exception {
    broker.link().heal();
    for (Instance next : List.of(second, first)) {
      send(10);
      next.start();
      awaitAllBooked();
      next.stop();
    }
    assertThat(book.faults).isEmpty();
  }

  private static void assertLasts(String what, Duration time, Callable<Boolean> condition) {
    await(what)
        .dontCatchUncaughtExceptions()
        .during(time)
        .atMost(time.plusSeconds(5))
        .until(condition);
  }

  private void awaitAllBooked() {
    await()
        .dontCatchUncaughtExceptions()
        .atMost(WAIT)
        .untilAsserted(() ->
            assertThat(sent.stream().filter(order -> !book.booked.contains(order)))
                .as("lost")
                .isEmpty());
  }

  private void assertEachBookedOnce() {
    assertThat(book.faults).isEmpty();
    assertThat(book.booked).doesNotHaveDuplicates().containsExactlyInAnyOrderElementsOf(sent);
  }

  @AfterEach
  void letGo() {
    book.proceed.countDown();
    broker.link().heal();
  }

  @AfterAll
  static void closeBrokers() throws IOException {
    for (Broker one : BROKERS.values()) {
      one.close();
    }
  }
}
