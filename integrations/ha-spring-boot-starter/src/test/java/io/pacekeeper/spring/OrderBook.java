package io.pacekeeper.spring;

import static io.pacekeeper.spring.Contexts.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Says what the application's code has done on all instances, and keeps one call busy. */
final class OrderBook {
  /** The places at which a library calls the application. */
  enum Place {
    LISTENER,
    ERROR_HANDLER,
    /** The listener fails once, and its error handler asks for the message again. */
    ERROR_HANDLER_THAT_THROWS,
    COMMIT,
    REBALANCE,
    /** The listener fails, and the library pauses before it tries again. */
    RETRY
  }

  /** The order that is in hand at the stop. It is in the middle of a batch. */
  static final String IN_HAND = "order 6";

  final List<String> booked = new CopyOnWriteArrayList<>();
  final List<String> delivered = new CopyOnWriteArrayList<>();
  final List<String> faults = new CopyOnWriteArrayList<>();
  final CountDownLatch busy;
  final CountDownLatch proceed = new CountDownLatch(1);
  final Place place;

  OrderBook(Place place) {
    this(place, 1);
  }

  OrderBook(Place place, int attempts) {
    this.busy = new CountDownLatch(attempts);
    this.place = place;
  }

  void awaitBusy() throws InterruptedException {
    assertThat(busy.await(WAIT.toSeconds(), TimeUnit.SECONDS)).as("a call is under way").isTrue();
  }

  void holdAt(Place here) {
    if (here == place) {
      busy.countDown();
      try {
        proceed.await();
      } catch (InterruptedException e) {
        faults.add("the work in hand was interrupted");
      }
    }
  }
}
