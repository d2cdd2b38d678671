package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.controller.AgentResult;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.resources.LocalResources.Conditions;
import io.pacekeeper.core.controller.state.WakeTimes;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.time.Duration;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts the failures of resources, and forgets them when {@code failure-timeout} has passed. If a
 * resource fails again and again soon after its start, each further start waits longer.
 *
 * <p>By default the failures of a Java service are forgotten after a while. After a failed start
 * the node also reports, after a growing delay, that another attempt is due. The DC makes it if no
 * other node is left.
 *
 * <p>All of this uses the monotonic clock. The wall-clock time of a failure is for people, and for
 * other nodes that forget it by themselves.
 */
final class FailureCounter {
  /** A resource that fails earlier after its start fails soon. */
  static final Duration SOON = Duration.ofSeconds(1);

  /** The delay of the third start in a row. The second one is not delayed. */
  static final Duration FIRST_DELAY = Duration.ofMillis(250);

  /** The delay of the next attempt after a failed start. It doubles with each further one. */
  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);

  /** The longest such delay, and so how long a service stays down after an outage. */
  private static final Duration MAX_RETRY = Duration.ofSeconds(30);

  /** How long the failures of a Java service count by default. */
  private static final Duration COUNTED = Duration.ofMinutes(5);

  /**
   * How long other nodes are preferred if a start fails again as soon as it is forgotten. Otherwise
   * a broken node that a service prefers would interrupt it every five minutes.
   */
  private static final Duration AVOIDED = Duration.ofDays(1);

  private final LocalResourceTable table;
  private final long maxDelayNanos;

  /** The resources that have a failure or a delay. */
  private final SortedMap<String, LocalResource> failed = new TreeMap<>();

  FailureCounter(LocalResourceTable table, Duration maxDelay) {
    this.table = table;
    this.maxDelayNanos = maxDelay.toNanos();
  }

  /** An operation has failed. */
  void failed(
      LocalResource service,
      Operation operation,
      OnFail onFail,
      FailureReason reason,
      Moment now,
      Conditions given) {
    if (isForgettable(service, now, given)) {
      service.failcount = 0;
    }
    boolean fatal = operation == Operation.START && given.failures().startFailureIsFatal();
    if (operation == Operation.START) {
      countStart(service, given);
    }
    service.failcount = fatal ? Score.INFINITY : Score.add(service.failcount, 1);
    String description = reason.text();
    if (operation != Operation.STOP && onFail != OnFail.IGNORE) {
      long delay = delay(service, now);
      if (delay > 0 && !fatal) {
        description =
            "%s (%s times in a row, so it is started again after %s ms)"
                .formatted(reason.text(), service.soonFailed, Duration.ofNanos(delay).toMillis());
      }
    }
    service.outdated = false;
    service.failedNanos = now.nanos();
    service.failure = new Failure(operation, onFail, reason.timedOut(), description, now.wall());
    failed.put(service.id, service);
    planRetry(service, now, given);
    table.changed();
    table.out.publish(
        new ClusterEvent.OperationFailed(
            table.node, service.id, operation, service.failcount, description, reason.timedOut()));
  }

  /**
   * Keeps a resource that has just failed away from this node, or from all, if its agent says so.
   */
  void escalate(LocalResource service, AgentResult.Recovery recovery) {
    Failure last = service.failure;
    if (last == null || recovery == AgentResult.Recovery.HERE || last.onFail() == OnFail.IGNORE) {
      return;
    }
    service.failcount = Score.INFINITY;
    if (recovery == AgentResult.Recovery.NOWHERE
        && last.onFail() != OnFail.BLOCK
        && last.operation() != Operation.STOP) {
      service.failure =
          new Failure(last.operation(), OnFail.STOP, last.timedOut(), last.reason(), last.at());
    }
  }

  /**
   * A resource has ended after its application had released it, or has to restart with new
   * parameters. That is no failure, but a resource that does so again and again soon after its
   * start is delayed like one that fails.
   */
  void endedByItself(LocalResource service, Moment now) {
    delay(service, now);
    Failure failure = service.failure;
    if (failure != null && failure.onFail() == OnFail.IGNORE) {
      // The resource would count as running.
      service.failure = null;
      service.failcount = 0;
    }
    table.changed();
  }

  /** A stop has ended a failure that blocked the resource. It still counts once. */
  void recovered(LocalResource service, Failure last) {
    service.failcount = 1;
    service.failure =
        new Failure(last.operation(), OnFail.RESTART, last.timedOut(), last.reason(), last.at());
  }

  /** Counts how often the resource has failed soon, and returns the delay of its next start. */
  private long delay(LocalResource service, Moment now) {
    boolean soon = now.nanos() - service.begunNanos < SOON.toNanos();
    service.soonFailed = soon ? service.soonFailed + 1 : 0;
    long delay = service.soonFailed < 2 ? 0 : FIRST_DELAY.toNanos();
    for (int i = 2; i < service.soonFailed && delay < maxDelayNanos; i++) {
      delay *= 2;
    }
    delay = Math.min(delay, maxDelayNanos);
    service.startAtNanos = now.nanos() + delay;
    return delay;
  }

  /** Returns whether the ordered start or promotion of a resource has to wait. */
  boolean delays(LocalResource service, Moment now) {
    boolean delayed = service.soonFailed > 1 && now.nanos() - service.startAtNanos < 0;
    if (delayed != service.delayed) {
      service.delayed = delayed;
      failed.put(service.id, service);
      table.changed();
    }
    return delayed;
  }

  private static void countStart(LocalResource service, Conditions given) {
    Long forgotten = service.forgottenNanos;
    if (forgotten != null) {
      // Other nodes may have been trying until now.
      Duration soon = COUNTED.plus(given.definition(service).start().timeout());
      service.relapsed = service.begunNanos - forgotten < soon.toNanos();
      service.failedStarts = service.relapsed ? service.failedStarts : 0;
      service.forgottenNanos = null;
    }
    service.failedStarts = Math.min(service.failedStarts + 1, Score.INFINITY - 1);
  }

  /** A start has succeeded. Those that failed before it still count, but ban nothing any more. */
  void started(LocalResource service) {
    Failure failure = service.failure;
    if (service.isAvoided()) {
      service.failure = null;
    } else if (failure != null && failure.retry() != null) {
      service.failcount = service.failedStarts;
      service.failure = failure.withRetry(null);
    }
    service.forgetFailedStarts();
  }

  /** Ends delays, and forgets failures, whose time is over. */
  void advance(Moment now, Conditions given) {
    for (LocalResource service : failed.values()) {
      if (service.delayed) {
        delays(service, now);
      }
      if (rests(service) && isForgettable(service, now, given)) {
        forget(service, now);
      }
      planRetry(service, now, given);
    }
    failed.values().removeIf(service -> service.failure == null && !service.delayed);
  }

  private void forget(LocalResource service, Moment now) {
    Failure failure = service.failure;
    boolean retried = failure != null && failure.retry() != null;
    boolean avoided = retried && service.relapsed && !service.isAvoided();
    service.failcount = 0;
    if (!avoided) {
      service.failure = null;
      service.forgottenNanos = retried ? Long.valueOf(now.nanos()) : null;
    }
    table.changed();
  }

  /** Keeps the next attempt in the report up to date, also when the configuration changes. */
  private void planRetry(LocalResource service, Moment now, Conditions given) {
    Failure failure = service.failure;
    if (failure == null) {
      return;
    }

    Failure.Retry retry = null;
    if (FailureRules.bans(service) && endsByItself(service, given)) {
      long delay = retryDelay(service);
      boolean due = failure.retry() != null && failure.retry().due();
      due |= rests(service) && now.nanos() - service.failedNanos - delay >= 0;
      retry = new Failure.Retry(failure.at().plusNanos(delay), due);
    }
    if (!Objects.equals(retry, failure.retry())) {
      service.failure = retry == null && service.isAvoided() ? null : failure.withRetry(retry);
      table.changed();
    }
  }

  private static long retryDelay(LocalResource service) {
    int doublings = Math.min(Math.max(service.failedStarts - 1, 0), 10);
    long delay = Math.min(FIRST_RETRY.toNanos() << doublings, MAX_RETRY.toNanos());
    // A longer restartDelay would hold the start back anyway.
    return Math.max(delay, service.startAtNanos - service.failedNanos);
  }

  private static boolean endsByItself(LocalResource service, Conditions given) {
    return given.failures().endsByItself(service, given.definition(service));
  }

  private static boolean isForgettable(LocalResource service, Moment now, Conditions given) {
    long at = forgetAtNanos(service, given);
    return at != Long.MAX_VALUE && now.nanos() - at >= 0;
  }

  /** Returns when the failures of a resource are forgotten; MAX_VALUE for never. */
  private static long forgetAtNanos(LocalResource service, Conditions given) {
    if (endsByItself(service, given)) {
      boolean restarted = service.begunNanos - service.failedNanos > 0;
      return (restarted ? service.begunNanos : service.failedNanos)
          + (service.isAvoided() ? AVOIDED : COUNTED).toNanos();
    }
    Duration timeout = given.definition(service).failureTimeout();
    Failure failure = service.failure;
    return failure == null || failure.onFail() == OnFail.BLOCK || timeout.isZero()
        ? Long.MAX_VALUE
        : service.failedNanos + timeout.toNanos();
  }

  /** Returns whether what follows from the failure is done. Until then it is needed. */
  private static boolean rests(LocalResource service) {
    return !service.isChanging()
        && (service.phase == Phase.STARTED || service.phase == Phase.STOPPED);
  }

  /** Returns when a failure is to be forgotten or a delay ends; MAX_VALUE for never. */
  long wakeAtNanos(Conditions given) {
    long wake = Long.MAX_VALUE;
    for (LocalResource service : failed.values()) {
      if (service.failure != null && rests(service)) {
        wake = WakeTimes.earlier(wake, forgetAtNanos(service, given));
        Failure.Retry retry = service.failure.retry();
        if (retry != null && !retry.due()) {
          wake = WakeTimes.earlier(wake, service.failedNanos + retryDelay(service));
        }
      }
      if (service.delayed) {
        wake = WakeTimes.earlier(wake, service.startAtNanos);
      }
    }
    return wake;
  }

  void clear() {
    failed.clear();
  }
}
