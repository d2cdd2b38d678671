package io.pacekeeper.spring;

import static io.pacekeeper.spring.Contexts.WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.spring.OrderBook.Place;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.integration.IntegrationMessageHeaderAccessor;
import org.springframework.integration.acks.AcknowledgmentCallback;
import org.springframework.integration.channel.QueueChannel;
import org.springframework.integration.core.MessageSource;
import org.springframework.integration.endpoint.AbstractPollingEndpoint;
import org.springframework.integration.endpoint.PollingConsumer;
import org.springframework.integration.transaction.TransactionInterceptorBuilder;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.messaging.support.GenericMessage;

/** What a stop does to a poller of Spring Integration, and to its message. */
@Tag("slow")
class PollerAdapterTest {
  private static final Duration SHORT_STOP = Duration.ofSeconds(4);

  @RegisterExtension final Contexts contexts = new Contexts();

  private final CountDownLatch polling = new CountDownLatch(1);
  private final QueueChannel queue =
      new QueueChannel() {
        @Override
        protected org.springframework.messaging.Message<?> doReceive(long timeout) {
          polling.countDown();
          return super.doReceive(timeout);
        }
      };
  private OrderBook book = new OrderBook(Place.LISTENER);

  private Instance start(boolean ofAChannel, boolean onAPool) throws Exception {
    Instance instance =
        new Instance(
            "node1",
            "orders",
            0,
            book,
            contexts,
            app -> {
              AbstractPollingEndpoint poller;
              if (ofAChannel) {
                var consumer =
                    new PollingConsumer(
                        queue, message -> app.receive((String) message.getPayload()));
                consumer.setReceiveTimeout(-1);
                app.role(consumer);
                poller = consumer;
              } else {
                poller =
                    app.poller(() ->
                        Optional.ofNullable(queue.receive())
                            .map(one -> new GenericMessage<Object>(one.getPayload()))
                            .orElse(null));
              }
              poller.setErrorHandler(failure -> app.recover());
              if (onAPool) {
                poller.setTaskExecutor(app.pool(1));
              }
            });
    instance.start();
    polling.await();
    return instance;
  }

  @ParameterizedTest
  @CsvSource({"true, true", "false, true", "false, false"})
  void aPollerThatWaitsForAMessageStopsAndTakesNoLaterOne(boolean ofAChannel, boolean onAPool)
      throws Exception {
    Instance instance = start(ofAChannel, onAPool);
    instance.beginStop(SHORT_STOP).join();
    queue.send(new GenericMessage<>("late"));
    instance.start();
    await().atMost(WAIT).until(() -> !book.booked.isEmpty());
    assertThat(book.booked).containsExactly("late");
    assertThat(book.faults).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"LISTENER, false", "LISTENER, true", "ERROR_HANDLER, false", "ERROR_HANDLER, true"})
  void aStopWaitsForTheMessageInHandAndDoesNotInterruptIt(Place place, boolean onAPool)
      throws Exception {
    book = new OrderBook(place);
    Instance instance = start(true, onAPool);
    queue.send(new GenericMessage<>(OrderBook.IN_HAND));
    queue.send(new GenericMessage<>("next"));
    book.awaitBusy();
    CompletableFuture<Void> stop = instance.beginStop(Instance.STOP_TIMEOUT);
    await().during(Duration.ofMillis(300)).until(() -> !stop.isDone());
    book.proceed.countDown();
    stop.join();
    assertThat(book.faults).isEmpty();
    assertThat(book.booked).containsExactly(OrderBook.IN_HAND);
    assertThat(queue.getQueueSize()).isOne();
  }

  @Test
  void theMessageInHandIsInterruptedBeforeTheJvmWouldBeHalted() throws Exception {
    Instance instance = start(true, false);
    queue.send(new GenericMessage<>(OrderBook.IN_HAND));
    book.awaitBusy();
    instance.beginStop(SHORT_STOP).join();
    assertThat(book.faults).containsExactly("the work in hand was interrupted");
  }

  @Test
  void aMessageWithAnAcknowledgementIsNeverInterruptedBecauseThatWouldRejectIt() throws Exception {
    List<AcknowledgmentCallback.Status> answers = new CopyOnWriteArrayList<>();
    var message =
        new GenericMessage<Object>(
            OrderBook.IN_HAND,
            Map.of(
                IntegrationMessageHeaderAccessor.ACKNOWLEDGMENT_CALLBACK,
                (AcknowledgmentCallback) answers::add));
    Instance instance = busyWith(app -> app.poller(() -> message));

    assertThatThrownBy(instance.beginStop(Duration.ofSeconds(1))::join)
        .hasCauseInstanceOf(TimeoutException.class);
    assertThat(answers).isEmpty();
  }

  @Test
  void aSourceAtWorkIsInterruptedOnlyInTheEndAndItsTransactionRollsBack() throws Exception {
    var database = new DriverManagerDataSource("jdbc:h2:mem:outbox;DB_CLOSE_DELAY=-1");
    var sql = new JdbcTemplate(database);
    sql.execute("create table outbox as select 'order 1' as text");
    MessageSource<String> source =
        () -> {
          sql.update("delete from outbox");
          book.holdAt(Place.LISTENER);
          Thread.currentThread().interrupt();
          throw new IllegalStateException("interrupted");
        };
    var transactions =
        new TransactionInterceptorBuilder()
            .transactionManager(new DataSourceTransactionManager(database))
            .build();
    Instance instance = busyWith(app -> app.poller(source).setAdviceChain(List.of(transactions)));

    long began = System.nanoTime();
    instance.beginStop(SHORT_STOP).join();

    assertThat(sql.queryForList("select text from outbox", String.class))
        .containsExactly("order 1");
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(SHORT_STOP.dividedBy(3));
  }

  private Instance busyWith(Consumer<Instance> beans) throws Exception {
    Instance instance = new Instance("node1", "orders", 0, book, contexts, beans);
    instance.start();
    book.awaitBusy();
    return instance;
  }

  @AfterEach
  void letGo() {
    book.proceed.countDown();
  }
}
