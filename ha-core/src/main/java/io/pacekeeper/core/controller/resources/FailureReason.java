package io.pacekeeper.core.controller.resources;

import com.google.common.base.Ascii;
import com.google.common.base.CaseFormat;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.internal.StoredText;
import java.time.Duration;

/**
 * Why an operation has failed.
 *
 * @param text the reason for people
 * @param timedOut whether the operation has exceeded its timeout
 */
record FailureReason(String text, boolean timedOut) {
  static FailureReason of(String text) {
    return new FailureReason(text, false);
  }

  static FailureReason timeout(Duration limit) {
    return new FailureReason(StoredText.TIMED_OUT + limit.toMillis() + " ms", true);
  }

  /**
   * Returns the reason for an operation that has timed out. Except for a health check (monitor),
   * the text also says where the timeout is configured.
   */
  static FailureReason timeout(LocalResource.Call call, ResourceDefinition resource) {
    FailureReason late = timeout(Duration.ofNanos(call.deadlineNanos() - call.begunNanos()));
    if (call.operation() == Operation.MONITOR) {
      return late;
    }
    String name = call.operation().name();
    return late.plus(
        resource.agent() == null
            ? " (the timeout of @%s, or of the builder)"
                .formatted(CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name))
            : " (op %s timeout)".formatted(Ascii.toLowerCase(name)));
  }

  FailureReason plus(String remark) {
    return new FailureReason(text + remark, timedOut);
  }
}
