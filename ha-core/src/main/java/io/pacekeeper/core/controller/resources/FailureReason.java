package io.pacekeeper.core.controller.resources;

import java.time.Duration;

/**
 * Why an operation has failed.
 *
 * @param text the reason for people
 * @param timedOut whether the operation has taken longer than it may
 */
record FailureReason(String text, boolean timedOut) {
  static FailureReason of(String text) {
    return new FailureReason(text, false);
  }

  static FailureReason timeout(Duration limit) {
    return new FailureReason("timed out after " + limit.toMillis() + " ms", true);
  }

  /** Returns the same with more words at its end. */
  FailureReason plus(String remark) {
    return new FailureReason(text + remark, timedOut);
  }
}
