package io.pacekeeper.simulator.costs;

/** A reason why the builds cannot be compared. Its message names the remedy. */
final class Refusal extends RuntimeException {
  Refusal(String message) {
    super(message);
  }
}
