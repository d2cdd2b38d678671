package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.controller.AgentResult;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.Failure;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The failures of one resource on this node, and the delay that follows from them. {@link
 * FailureCounter} applies the configuration and the time to it.
 */
final class FailureHistory {
  /** A resource that fails earlier after its start fails soon. */
  private static final Duration SOON = Duration.ofSeconds(1);

  /** The delay of the third start in a row. The second one is not delayed. */
  private static final Duration FIRST_DELAY = Duration.ofMillis(250);

  /** The delay of the next attempt after a failed start. It doubles with each further one. */
  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);

  /** The longest such delay, and so how long a service stays down after an outage. */
  private static final Duration MAX_RETRY = Duration.ofSeconds(30);

  // count      last            meaning
  // 0          null            nothing has failed, or it is forgotten
  // 0          with a retry    avoided: a failed start is forgotten, but other nodes are preferred
  // finite     any failure     the failures count towards migration-threshold
  // INFINITY   any failure     banned from this node; with a retry, only while another node is left
  private int count;
  private @Nullable Failure last;

  /** When the last failure happened. */
  private long failedNanos;

  /** When the last start or promotion began. */
  private long begunNanos;

  /** How often in a row the resource has failed soon after its start or promotion. */
  private int soonFailed;

  /** When it may be started or promoted again. Counts only if it has failed soon twice or more. */
  private long startAtNanos;

  /** Whether an ordered start or promotion had to wait at the last check. */
  private boolean delayed;

  /** How many starts have failed in a row. Always less than INFINITY. */
  private int failedStarts;

  /** When a failed start was forgotten; null if none was, or if a start has ended since. */
  private @Nullable Long forgottenNanos;

  /** Whether a start has failed again soon after a failed start was forgotten. */
  private boolean relapsed;

  int count() {
    return count;
  }

  @Nullable Failure last() {
    return last;
  }

  int soonFailed() {
    return soonFailed;
  }

  long failedNanos() {
    return failedNanos;
  }

  long startAtNanos() {
    return startAtNanos;
  }

  boolean hasFailedToStart() {
    return failedStarts > 0 && last != null;
  }

  boolean hasRelapsed() {
    return relapsed;
  }

  boolean isDelayed() {
    return delayed;
  }

  /** Returns whether the report has nothing to say about failures. */
  boolean isEmpty() {
    return count == 0 && last == null;
  }

  /**
   * Returns whether a failed start does not count any more, but other nodes are still preferred.
   */
  boolean isAvoided() {
    return count == 0 && last != null && last.retry() != null;
  }

  /** Returns whether the last failure keeps the resource from this node. */
  boolean bans() {
    return count >= Score.INFINITY || isAvoided();
  }

  /** Returns whether the last failure asks for this reaction. */
  boolean asksFor(OnFail onFail) {
    return last != null && last.onFail() == onFail;
  }

  /** Returns the time of the last failure, or of the start or promotion after it. */
  long quietSinceNanos() {
    return begunNanos - failedNanos > 0 ? begunNanos : failedNanos;
  }

  /** Returns how long after a failed start the next attempt is due. */
  long retryDelayNanos() {
    int doublings = Math.min(Math.max(failedStarts - 1, 0), 10);
    long delay = Math.min(FIRST_RETRY.toNanos() << doublings, MAX_RETRY.toNanos());
    // A longer restartDelay would hold the start back anyway.
    return Math.max(delay, startAtNanos - failedNanos);
  }

  /** A start or promotion begins. */
  void attemptBegins(Moment now) {
    begunNanos = now.nanos();
  }

  /**
   * An operation has failed.
   *
   * @param anew whether the earlier failures are too old to count
   * @param fatal whether this one bans the resource from the node
   */
  void add(Failure failure, boolean anew, boolean fatal, Moment now) {
    count = fatal ? Score.INFINITY : Score.add(anew ? 0 : count, 1);
    last = failure;
    failedNanos = now.nanos();
  }

  /** A start has failed. It is a relapse if it began within this time after one was forgotten. */
  void countFailedStart(Duration relapse) {
    if (forgottenNanos != null) {
      relapsed = begunNanos - forgottenNanos < relapse.toNanos();
      failedStarts = relapsed ? failedStarts : 0;
      forgottenNanos = null;
    }
    failedStarts = Math.min(failedStarts + 1, Score.INFINITY - 1);
  }

  /** Counts how often the resource has ended soon, and returns the delay of its next start. */
  long delayNextStart(Moment now, long maxDelayNanos) {
    boolean soon = now.nanos() - begunNanos < SOON.toNanos();
    soonFailed = soon ? soonFailed + 1 : 0;
    long delay = soonFailed < 2 ? 0 : FIRST_DELAY.toNanos();
    for (int i = 2; i < soonFailed && delay < maxDelayNanos; i++) {
      delay *= 2;
    }
    delay = Math.min(delay, maxDelayNanos);
    startAtNanos = now.nanos() + delay;
    return delay;
  }

  /** Checks whether a start or promotion has to wait now. Returns whether that has changed. */
  boolean checkDelay(Moment now) {
    boolean before = delayed;
    delayed = soonFailed > 1 && now.nanos() - startAtNanos < 0;
    return delayed != before;
  }

  /** A stop has failed, which bans the resource whatever the configuration says. */
  void stopFailed() {
    count = Score.INFINITY;
  }

  /**
   * Keeps a resource that has just failed away from this node, or from all, if its agent says so.
   */
  void escalate(AgentResult.Recovery recovery) {
    if (last == null || recovery == AgentResult.Recovery.HERE || last.onFail() == OnFail.IGNORE) {
      return;
    }
    count = Score.INFINITY;
    if (recovery == AgentResult.Recovery.NOWHERE
        && last.onFail() != OnFail.BLOCK
        && last.operation() != Operation.STOP) {
      last = with(last, OnFail.STOP);
    }
  }

  /** A stop has ended a failure that blocked the resource. It still counts once. */
  void recovered(Failure blocking) {
    count = 1;
    last = with(blocking, OnFail.RESTART);
  }

  private static Failure with(Failure failure, OnFail onFail) {
    // Only failures of agents are rewritten, and only Java services are retried.
    return new Failure(
        failure.operation(),
        onFail,
        failure.timedOut(),
        failure.reason(),
        failure.at(),
        /* retry= */ null);
  }

  /** A start has succeeded. Those that failed before it still count, but ban nothing any more. */
  void started() {
    if (isAvoided()) {
      last = null;
    } else if (last != null && last.retry() != null) {
      count = failedStarts;
      last = last.withRetry(null);
    }
    forgetFailedStarts();
  }

  /** Plans the next attempt after a failed start. Without one, the node is not avoided either. */
  void planRetry(Failure.@Nullable Retry retry) {
    if (last != null) {
      last = retry == null && isAvoided() ? null : last.withRetry(retry);
    }
  }

  /** The failures are old enough to be forgotten. After a relapse the node is avoided first. */
  void expire(Moment now, boolean relapse) {
    boolean retried = last != null && last.retry() != null;
    boolean avoided = retried && relapse && !isAvoided();
    count = 0;
    if (!avoided) {
      last = null;
      forgottenNanos = retried ? Long.valueOf(now.nanos()) : null;
    }
  }

  /** The resource has ended. With a failure that is ignored, it would count as running. */
  void forgetIgnored() {
    if (asksFor(OnFail.IGNORE)) {
      count = 0;
      last = null;
    }
  }

  /** The failures say nothing about the resource as it is now. */
  void forget() {
    count = 0;
    last = null;
    soonFailed = 0;
  }

  /** An administrator has cleaned up. */
  void cleanUp() {
    forget();
    forgetFailedStarts();
  }

  private void forgetFailedStarts() {
    failedStarts = 0;
    forgottenNanos = null;
    relapsed = false;
  }
}
