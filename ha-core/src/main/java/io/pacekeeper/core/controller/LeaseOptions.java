package io.pacekeeper.core.controller;

import io.pacekeeper.api.Durations;
import java.time.Duration;

/**
 * A node's lease and what is derived from it, so that everything that may run once has stopped, or
 * its JVM is halted, when the lease ends.
 *
 * @param length L: how long the node may be active after it sent a renewal that was committed
 * @param margin what an observer waits beyond L, because clocks differ in their rate
 * @param renewEvery how often it is renewed
 * @param stopBudget how long stopping may take before the JVM is halted
 * @param killBudget how long before the lease's end the JVM is halted
 */
public record LeaseOptions(
    Duration length,
    Duration margin,
    Duration renewEvery,
    Duration stopBudget,
    Duration killBudget) {

  /** Twenty seconds. */
  public static final Duration DEFAULT_LENGTH = Duration.ofSeconds(20);

  /** The shortest lease that can be asked for. */
  public static final Duration SHORTEST = Duration.ofMillis(500);

  private static final Duration MAX_KILL_BUDGET = Duration.ofSeconds(1);

  /**
   * How long a JVM takes to halt: it waits some 300 ms for threads that are in native code, and
   * longer on a busy host.
   */
  private static final Duration HALT = Duration.ofMillis(600);

  /** How often a lease is renewed within its length. */
  public static final int RENEWALS = 8;

  /** How many stops a node begins at once when its lease ends, unless it has more threads. */
  public static final int STOPS_AT_ONCE = 1_000;

  public LeaseOptions {
    if (length.compareTo(SHORTEST) < 0) {
      throw new IllegalArgumentException(
          "a lease must be "
              + SHORTEST.toMillis()
              + " ms or longer, but it is "
              + length.toMillis()
              + " ms");
    }
    Duration spare = length.minus(renewEvery).minus(stopBudget).minus(killBudget);
    if (!renewEvery.isPositive()
        || stopBudget.isNegative()
        || killBudget.isNegative()
        || margin.isNegative()
        || spare.compareTo(renewEvery) < 0) {
      throw new IllegalArgumentException(
          "a lease of "
              + length.toMillis()
              + " ms has no room for a renewal every "
              + renewEvery.toMillis()
              + " ms, a stop budget of "
              + stopBudget.toMillis()
              + " ms and a kill budget of "
              + killBudget.toMillis()
              + " ms: make it longer, or the budgets shorter");
    }
  }

  /**
   * Returns a lease of this length with everything else derived: margin L/10, renewed every L/8,
   * stop budget L/4, kill budget L/10, but 0.6 to 1 second, as a JVM takes so long to halt. A lease
   * below 2.4 seconds has no room for that: its kill budget is L/4, and observers wait for the
   * rest.
   */
  public static LeaseOptions ofLength(Duration wanted) {
    Duration length = Durations.atMostTenYears(wanted);
    Duration tenth = length.dividedBy(10);
    Duration quarter = length.dividedBy(4);
    Duration kill = shorter(quarter, shorter(longer(tenth, HALT), MAX_KILL_BUDGET));
    Duration margin = tenth.plus(longer(Duration.ZERO, HALT.minus(kill)));
    return new LeaseOptions(length, margin, length.dividedBy(RENEWALS), quarter, kill);
  }

  /** Returns the length of the lease that has this stop budget. */
  public static Duration lengthFor(Duration stopBudget) {
    return stopBudget.multipliedBy(4);
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  private static Duration longer(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? other : one;
  }

  /**
   * Returns the timeout of a session that ends after the node has begun to stop its resources, and
   * before its lease. A fencing device waits for that end.
   */
  public Duration sessionForDevices() {
    return length.minus(stopBudget);
  }

  /**
   * Returns how long the node waits for an interrupted monitor when the lease is ending. The wait
   * is short, but lets a monitor that obeys its interrupt return before the service's stop begins.
   */
  public Duration monitorBudget() {
    return stopBudget.dividedBy(50);
  }

  /** Returns how long a disconnect may last that stops nothing. */
  public Duration riddenOut() {
    return length.minus(renewEvery).minus(stopBudget).minus(killBudget);
  }
}
