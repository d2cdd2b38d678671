package io.pacekeeper.web;

import com.google.common.base.Splitter;
import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.admin.Goal;
import io.pacekeeper.core.admin.Plan;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds failures that occur just after a change has finished. A move is finished when the moved
 * service runs, but a service that depends on it may then fail to start, which can force another
 * move.
 */
final class LateFailures {
  /**
   * How long to wait for the cluster to settle. The limit keeps a large rebalance or an unrelated
   * crash loop from delaying the result.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final int MAX_NAMED = 3;

  private LateFailures() {}

  /**
   * Describes the failures that have occurred since the change began, for the resources that its
   * preview names. Returns null if there are none.
   */
  static @Nullable String of(PageChange change) {
    Set<String> named = new HashSet<>();
    change.preview().lines().forEach(line -> named.addAll(Splitter.on(' ').splitToList(line)));
    if (named.isEmpty()) {
      return null;
    }
    try {
      change
          .prepare(TIMEOUT, message -> {})
          .run((view, caller) -> Plan.saying().awaiting(Goal.rest(TIMEOUT), null));
    } catch (HaException stillBusy) {
      // The cluster has not settled in time. Report the failures so far.
    }
    List<FailedOperation> failures;
    try {
      failures = change.session.client.view().status().failures();
    } catch (HaException noStore) {
      return null; // The page already shows that the store is unreachable.
    }
    Set<List<Object>> known =
        change.before.status().failures().stream()
            .map(LateFailures::identity)
            .collect(Collectors.toSet());
    String sentences =
        failures.stream()
            .filter(one -> named.contains(one.resource()) && !known.contains(identity(one)))
            .limit(MAX_NAMED)
            .map(LateFailures::describe)
            .collect(Collectors.joining(" "));
    return sentences.isEmpty() ? null : sentences;
  }

  private static List<Object> identity(FailedOperation failure) {
    return List.of(failure.resource(), failure.node(), failure.at());
  }

  private static String describe(FailedOperation failure) {
    String operation = failure.operation().name().toLowerCase(Locale.ROOT);
    return PageFiles.text(
        "lateFailure", operation, failure.resource(), failure.node(), failure.reason());
  }
}
