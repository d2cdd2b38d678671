package io.pacekeeper.core.controller;

import io.pacekeeper.api.Durations;
import java.time.Duration;

/**
 * How long a node waits for others, and how often it looks again.
 *
 * @param drainTimeout how long a leaving node waits for the cluster to move its resources, before
 *     it stops them itself
 * @param resyncInterval how often the node reads the cluster's state again, in case it missed a
 *     change; 100 ms or longer
 * @param startupDelay how long a node that joins an idle cluster and becomes DC waits for other
 *     nodes before it assigns resources
 * @param restartDelay how long at most the start of a resource waits that has failed several times
 *     in a row, each time within a second; zero for no delay
 * @param releaseTime how long other nodes are preferred for a resource that the application has
 *     released
 */
public record TimingOptions(
    Duration drainTimeout,
    Duration resyncInterval,
    Duration startupDelay,
    Duration restartDelay,
    Duration releaseTime) {
  // Before the defaults, whose check needs it.
  private static final Duration MIN_RESYNC = Duration.ofMillis(100);

  /**
   * Drains for up to one minute, resyncs each minute, waits one second for other nodes, and delays
   * starts by up to ten seconds. A release lasts ten minutes.
   */
  public static final TimingOptions DEFAULTS =
      new TimingOptions(
          Duration.ofMinutes(1),
          Duration.ofMinutes(1),
          Duration.ofSeconds(1),
          Duration.ofSeconds(10),
          Duration.ofMinutes(10));

  public TimingOptions {
    drainTimeout = Durations.atMostTenYears(drainTimeout);
    resyncInterval = Durations.atMostTenYears(resyncInterval);
    startupDelay = Durations.atMostTenYears(startupDelay);
    restartDelay = Durations.atMostTenYears(restartDelay);
    releaseTime = Durations.atMostTenYears(releaseTime);
    requireNotNegative("drainTimeout", drainTimeout);
    requireNotNegative("startupDelay", startupDelay);
    requireNotNegative("restartDelay", restartDelay);
    requireNotNegative("releaseTime", releaseTime);
    if (resyncInterval.compareTo(MIN_RESYNC) < 0) {
      throw new IllegalArgumentException(
          "resyncInterval must be 100 ms or longer, but it is " + Durations.format(resyncInterval));
    }
  }

  /** Returns these options with another {@code drainTimeout}. */
  public TimingOptions withDrainTimeout(Duration timeout) {
    return new TimingOptions(timeout, resyncInterval, startupDelay, restartDelay, releaseTime);
  }

  /** Returns these options with another {@code resyncInterval}. */
  public TimingOptions withResyncInterval(Duration interval) {
    return new TimingOptions(drainTimeout, interval, startupDelay, restartDelay, releaseTime);
  }

  /** Returns these options with another {@code startupDelay}. */
  public TimingOptions withStartupDelay(Duration delay) {
    return new TimingOptions(drainTimeout, resyncInterval, delay, restartDelay, releaseTime);
  }

  /** Returns these options with another {@code restartDelay}. */
  public TimingOptions withRestartDelay(Duration longest) {
    return new TimingOptions(drainTimeout, resyncInterval, startupDelay, longest, releaseTime);
  }

  /** Returns these options with another {@code releaseTime}. */
  public TimingOptions withReleaseTime(Duration time) {
    return new TimingOptions(drainTimeout, resyncInterval, startupDelay, restartDelay, time);
  }

  private static void requireNotNegative(String name, Duration value) {
    if (value.isNegative()) {
      throw new IllegalArgumentException(
          name + " must be zero or longer, but it is " + Durations.format(value));
    }
  }
}
