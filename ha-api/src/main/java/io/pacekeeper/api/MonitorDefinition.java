package io.pacekeeper.api;

import java.time.Duration;
import java.util.Objects;

/**
 * A recurring monitor of a resource.
 *
 * @param interval the time between the end of one check and the beginning of the next
 * @param timeout the timeout of a check; a check that exceeds it has failed
 * @param onFail what the cluster does if a check fails
 * @param role the role in which instances are checked. {@link Role#STARTED} includes the primary of
 *     a Java service that has no monitor for {@link Role#PROMOTED}. For an external agent it never
 *     does, as in Pacemaker
 */
public record MonitorDefinition(Duration interval, Duration timeout, OnFail onFail, Role role) {
  public MonitorDefinition {
    Objects.requireNonNull(onFail, "onFail");
    interval = Durations.atMostTenYears(interval);
    timeout = Durations.atMostTenYears(timeout);
    if (!interval.isPositive()) {
      throw new IllegalArgumentException(
          "a monitor's interval must be longer than zero, but it is " + Durations.format(interval));
    }
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException(
          "a monitor's timeout must be longer than zero, but it is " + Durations.format(timeout));
    }
    Objects.requireNonNull(role, "role");
  }

  /** Creates a monitor with the role {@link Role#STARTED}. */
  public MonitorDefinition(Duration interval, Duration timeout, OnFail onFail) {
    this(interval, timeout, onFail, Role.STARTED);
  }

  /**
   * Returns whether this monitor is declared for an instance that is, or is not, promoted. {@link
   * ResourceDefinition#monitorsFor} returns the monitors that check it.
   */
  public boolean isFor(boolean promoted) {
    return promoted == (role == Role.PROMOTED);
  }
}
