package io.pacekeeper.api;

import java.time.Duration;
import java.util.Objects;

/**
 * The timeout and the failure handling of a start, stop, promotion or demotion.
 *
 * @param timeout the timeout; the result of an operation that exceeds it is unknown
 * @param onFail what the cluster does if the operation fails or times out
 */
public record OperationDefinition(Duration timeout, OnFail onFail) {
  /** The default timeout of all operations: 20 seconds, as in Pacemaker. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);

  /** The default for starts: 20 seconds; a failure restarts the resource. */
  public static final OperationDefinition DEFAULT_START =
      new OperationDefinition(DEFAULT_TIMEOUT, OnFail.RESTART);

  /** The default for stops: 20 seconds; a failure fences the node. */
  public static final OperationDefinition DEFAULT_STOP =
      new OperationDefinition(DEFAULT_TIMEOUT, OnFail.FENCE);

  public OperationDefinition {
    Objects.requireNonNull(onFail, "onFail");
    timeout = checkedTimeout(timeout);
  }

  static Duration checkedTimeout(Duration timeout) {
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException(
          "a timeout must be longer than zero, but it is " + Durations.format(timeout));
    }
    return Durations.atMostTenYears(timeout);
  }
}
