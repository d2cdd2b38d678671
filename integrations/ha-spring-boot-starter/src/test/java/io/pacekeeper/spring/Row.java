package io.pacekeeper.spring;

import io.pacekeeper.spring.OrderBook.Place;
import java.time.Duration;
import java.util.function.Consumer;

/** One way to set up a listener, as a row of {@link ListenerMovesTest}. */
final class Row {
  final Class<? extends Broker> broker;
  final Consumer<Instance> beans;
  Place place = Place.LISTENER;
  Duration busyFor = Duration.ofMillis(500);
  int attempts = 1;
  boolean everyChange;
  boolean silence;
  boolean packed;

  private final String name;

  Row(Class<? extends Broker> broker, String name, Consumer<Instance> beans) {
    this.broker = broker;
    this.name = name;
    this.beans = beans;
  }

  /**
   * Keeps the work there for longer than a stop waits for a broker, or a library for its threads.
   */
  Row longIn(Place where) {
    place = where;
    busyFor = Duration.ofSeconds(7);
    return this;
  }

  Row in(Place where) {
    place = where;
    return this;
  }

  Row retrying() {
    return in(Place.RETRY);
  }

  Row afterAttempts(int count) {
    attempts = count;
    return this;
  }

  /** Runs with the slow tests, and not only with the thorough ones. */
  Row forEveryChange() {
    everyChange = true;
    return this;
  }

  Row alsoWithSilence() {
    silence = true;
    return this;
  }

  Row packedByTheProducer() {
    packed = true;
    return this;
  }

  @Override
  public String toString() {
    return broker.getSimpleName().replace("Broker", ": ") + name;
  }
}
