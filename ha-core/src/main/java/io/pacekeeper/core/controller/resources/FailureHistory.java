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
 * The failures of one resource on this node, and the bans and delays that follow from them. By
 * default, the first two failures of a Java service restart the service in place. A third failure,
 * or any failed start, bans the service from this node, and plans a retry after 1 s, 2 s, 4 s and
 * so on, up to 30 s. Five minutes without a failure end the ban. If the service then returns and is
 * banned again (a relapse), the node is avoided after that ban: other nodes are preferred. {@link
 * FailureCounter} supplies the configuration and the time.
 */
final class FailureHistory {
  /**
   * By default, the failures of a Java service are forgotten after this time without a new failure.
   */
  static final Duration FAILURE_WINDOW = Duration.ofMinutes(5);

  /**
   * A failure within this time after a start, or a promotion to primary, has begun counts as rapid.
   * Repeated rapid failures delay the next start.
   */
  private static final Duration RAPID_FAILURE_WINDOW = Duration.ofSeconds(1);

  /**
   * The delay of the next start after a resource has twice in a row failed within a second of
   * starting. The restart after the first such failure is not delayed.
   */
  private static final Duration FIRST_DELAY = Duration.ofMillis(250);

  /**
   * The delay before the retry of a failed start. The delay doubles with each further failed start.
   */
  private static final Duration FIRST_RETRY = Duration.ofSeconds(1);

  /**
   * The longest delay before the retry of a failed start. This bounds how long a service stays down
   * after the cause of its failures is gone.
   */
  private static final Duration MAX_RETRY = Duration.ofSeconds(30);

  // The resource's fail count on this node, and its last failure here. Together they mean:
  // - 0 and no failure: nothing has failed, or the failures have expired.
  // - 0 and a failure with a planned retry: a ban has expired, but other nodes are still preferred.
  // - A finite count: the resource must leave when the count reaches its migration-threshold.
  // - INFINITY: the resource is banned from this node. If a retry is planned, the resource may
  //   still start here when no other node can run it.
  private int count;
  private @Nullable Failure last;

  final Probation probation = new Probation();

  /**
   * The number of failures that count towards a ban of the service from this node. The ban begins
   * at {@link Failure#LIMIT}. The number is capped below {@code Score.INFINITY}, because it can be
   * copied into the fail count, where INFINITY means "banned".
   */
  private int failuresTowardsLimit;

  private long firstCountedNanos;

  /**
   * Whether the resource is banned from this node for failing {@link Failure#LIMIT} times, as
   * opposed to failing to start. Such a ban is meant to be temporary, so {@link #planRetry} lifts
   * it if automatic retries are turned off.
   */
  private boolean bannedByLimit;

  /**
   * When the first start, or promotion to primary, after the last failure began; null if none has
   * begun since. By default, the time until failures are forgotten counts from here.
   */
  private @Nullable Long resumedNanos;

  /**
   * The end of the latest period in which the primary role should go to other nodes, because the
   * resource kept failing as primary here. May be in the past. Null if there was no such period.
   */
  private @Nullable Long yieldsRoleUntilNanos;

  /** When the last failure happened. */
  private long failedNanos;

  /** When the last start, or promotion to primary, began. */
  private long begunNanos;

  /** How many times in a row the resource has failed within a second of its start or promotion. */
  private int rapidFailures;

  /**
   * The earliest time of the next start or promotion to primary. Applies only after the resource
   * has failed within a second of starting at least twice in a row.
   */
  private long startAtNanos;

  /**
   * Whether a requested start, or promotion to primary, was waiting for its delay when {@link
   * #checkDelay} last ran.
   */
  private boolean delayed;

  /**
   * The number of recent failed starts. The delay before the retry doubles with each, up to {@link
   * #MAX_RETRY}.
   */
  private int failedStarts;

  /** Whether no start has succeeded since the last failed start. */
  private boolean startFailed;

  /**
   * When the last failures expired, to detect a resource that fails again soon afterwards; null if
   * none have expired, or if the resource has failed since.
   */
  private @Nullable Long forgottenNanos;

  /**
   * Whether the resource came back to this node soon after its ban had expired, and failed again.
   * If so, other nodes stay preferred when the next ban expires.
   */
  private boolean relapsed;

  int failuresTowardsLimit() {
    return failuresTowardsLimit;
  }

  int count() {
    return count;
  }

  @Nullable Failure last() {
    return last;
  }

  int rapidFailures() {
    return rapidFailures;
  }

  long failedNanos() {
    return failedNanos;
  }

  long startAtNanos() {
    return startAtNanos;
  }

  boolean hasFailedToStart() {
    return startFailed && last != null;
  }

  boolean hasRelapsed() {
    return relapsed;
  }

  boolean isDelayed() {
    return delayed;
  }

  /**
   * Returns whether the resource has neither a fail count nor a last failure to show to the
   * cluster.
   */
  boolean isEmpty() {
    return count == 0 && last == null;
  }

  /**
   * Returns whether the resource may run on this node, but should prefer other nodes. In that
   * state, the fail count has expired to 0, but the last failure is kept as a hint for the
   * scheduler.
   */
  boolean isAvoided() {
    return count == 0 && last != null && last.retry() != null;
  }

  /** Returns whether the last failure keeps the resource from this node. */
  boolean bans() {
    return count >= Score.INFINITY || isAvoided();
  }

  boolean asksFor(OnFail onFail) {
    return last != null && last.onFail() == onFail;
  }

  /**
   * Returns when the current period without failures began: at the first start or promotion after
   * the last failure, or at that failure if nothing has begun since.
   */
  long quietSinceNanos() {
    return resumedNanos == null ? failedNanos : resumedNanos;
  }

  /**
   * Returns whether the last start, or promotion to primary, began at least five minutes ago, so
   * that earlier failures no longer count.
   */
  boolean hasRunQuietly(Moment now) {
    return now.nanos() - begunNanos >= FAILURE_WINDOW.toNanos();
  }

  /** Returns how long after a failed start the next attempt is due. */
  long retryDelayNanos() {
    if (probation.hasLasted()) {
      return 0;
    }
    int doublings = Math.min(Math.max(failedStarts - 1, 0), 10);
    long delay = Math.min(FIRST_RETRY.toNanos() << doublings, MAX_RETRY.toNanos());
    // Use the longer of two delays: the retry delay, and the separate delay (until startAtNanos)
    // for a resource that keeps failing right after its start.
    return Math.max(delay, startAtNanos - failedNanos);
  }

  /** Records that a start, or a promotion to primary, begins now. */
  void attemptBegins(Operation operation, Moment now) {
    begunNanos = now.nanos();
    if (resumedNanos == null) {
      resumedNanos = begunNanos;
    }
    if (operation == Operation.START) {
      probation.startBegins();
    }
    if (forgottenNanos != null && begunNanos - forgottenNanos >= FAILURE_WINDOW.toNanos()) {
      probation.end();
    }
  }

  /**
   * Records the failure of an operation, and updates the fail count.
   *
   * @param earlierExpired whether the earlier failures are too old to count
   * @param fatal whether this failure bans the resource from the node
   */
  void add(Failure failure, boolean earlierExpired, boolean fatal, Moment now) {
    liftLimitBan();
    bannedByLimit = fatal && failure.operation() != Operation.START;
    resumedNanos = null;
    count = fatal ? Score.INFINITY : Score.add(earlierExpired ? 0 : count, 1);
    last = failure;
    failedNanos = now.nanos();
  }

  /**
   * Decides whether earlier failures still lengthen the retry delay. Called before a new failure is
   * counted.
   *
   * <ul>
   *   <li>If the resource has run for five minutes without a failure, the delay is reset.
   *   <li>If the earlier failures have expired, the delay is normally reset, too. But it keeps
   *       growing if the resource was started here again less than {@code relapse} after that
   *       expiry.
   * </ul>
   */
  void reviewEarlierFailures(Operation operation, Duration relapse, Moment now) {
    long quietUntil = operation == Operation.START ? begunNanos : now.nanos();
    if (resumedNanos != null && quietUntil - resumedNanos >= FAILURE_WINDOW.toNanos()) {
      resetBackoff();
    } else if (forgottenNanos != null) {
      relapsed = quietSinceNanos() - forgottenNanos < relapse.toNanos();
      failedStarts = relapsed ? failedStarts : 0;
      forgottenNanos = null;
    }
  }

  /**
   * Counts a failure towards the {@link Failure#LIMIT} that bans the service from this node. A
   * health check that hangs reaches the limit at once.
   */
  void countTowardsLimit(boolean hangs, Moment now) {
    firstCountedNanos = failuresTowardsLimit == 0 ? now.nanos() : firstCountedNanos;
    failuresTowardsLimit =
        Math.min(Math.max(failuresTowardsLimit + 1, hangs ? Failure.LIMIT : 0), Score.INFINITY - 1);
    probation.failed(now);
  }

  /**
   * Counts a failed start, which lengthens the delay before the retry. Also called when {@link
   * Failure#LIMIT} other failures, such as failed health checks, ban the service from this node.
   */
  void countFailedStart() {
    startFailed = true;
    failedStarts = Math.min(failedStarts + 1, Score.INFINITY - 1);
  }

  /**
   * Records that the resource has failed too often as primary on this node. Returns for how long
   * other nodes should be preferred as primary, which is normally five minutes.
   *
   * @param afterRelapse the longer time to return if the problem has come straight back: the new
   *     failures began less than five minutes after the previous such period had ended
   */
  Duration yieldRole(Duration afterRelapse, Moment now) {
    Long until = yieldsRoleUntilNanos;
    boolean relapse =
        until != null
            && now.nanos() - until >= 0
            && firstCountedNanos - until < FAILURE_WINDOW.toNanos();
    Duration time = relapse ? afterRelapse : FAILURE_WINDOW;
    yieldsRoleUntilNanos = now.nanos() + time.toNanos();
    return time;
  }

  private void liftLimitBan() {
    if (bannedByLimit) {
      count = Math.min(count, failuresTowardsLimit);
      bannedByLimit = false;
    }
  }

  /**
   * Updates how many times in a row the resource has ended within a second of its start, and
   * returns the resulting delay of the next start in nanoseconds.
   */
  long delayNextStart(Moment now, long maxDelayNanos) {
    boolean rapid = now.nanos() - begunNanos < RAPID_FAILURE_WINDOW.toNanos();
    rapidFailures = rapid ? rapidFailures + 1 : 0;
    long delay = rapidFailures < 2 ? 0 : FIRST_DELAY.toNanos();
    for (int i = 2; i < rapidFailures && delay < maxDelayNanos; i++) {
      delay *= 2;
    }
    delay = Math.min(delay, maxDelayNanos);
    startAtNanos = now.nanos() + delay;
    return delay;
  }

  /**
   * Updates whether a start, or a promotion to primary, still has to wait after repeated immediate
   * failures. Returns true if the answer differs from the previous check.
   */
  boolean checkDelay(Moment now) {
    boolean before = delayed;
    delayed = rapidFailures > 1 && now.nanos() - startAtNanos < 0;
    return delayed != before;
  }

  /**
   * Records a failed stop, which bans the resource from this node whatever the configuration says.
   */
  void stopFailed() {
    count = Score.INFINITY;
  }

  /**
   * Bans the resource from this node if the external program that runs the resource has answered
   * that it cannot run here. If the answer is that it can run nowhere, also marks the last failure
   * so that the resource stops on all nodes. Does nothing if the configuration ignores the failure.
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

  /**
   * Lets the resource start again after a successful stop, and sets its fail count to 1. The
   * resource was blocked because the check of whether it runs had failed; the stop has removed that
   * doubt.
   *
   * @param blocking the failure of that check; it stays the last failure
   */
  void recovered(Failure blocking) {
    count = 1;
    last = with(blocking, OnFail.RESTART);
  }

  private static Failure with(Failure failure, OnFail onFail) {
    // The new Failure has no planned retry. Only Java services have retries, and this method is
    // called only for resources that an external program runs.
    return new Failure(
        failure.operation(),
        onFail,
        failure.timedOut(),
        failure.reason(),
        failure.at(),
        /* retry= */ null);
  }

  /**
   * Records a successful start. Earlier failures stay in the fail count, but if this start was a
   * retry, the resource is no longer banned from this node.
   */
  void started() {
    if (isAvoided()) {
      last = null;
      forgottenNanos = begunNanos;
    } else if (last != null && last.retry() != null) {
      count = Math.max(failuresTowardsLimit, failedStarts);
      last = last.withRetry(null);
    }
    startFailed = false;
    bannedByLimit = false;
  }

  /**
   * Sets when the resource may be tried again on this node.
   *
   * @param retry the next attempt, or null if the resource gets no automatic retry. Null also ends
   *     the two penalties that rely on retries: the ban for failing {@link Failure#LIMIT} times,
   *     and the preference for other nodes ({@link #isAvoided})
   */
  void planRetry(Failure.@Nullable Retry retry) {
    if (last != null) {
      last = retry == null && isAvoided() ? null : last.withRetry(retry);
    }
    if (retry == null) {
      liftLimitBan();
      probation.end();
    }
  }

  /**
   * Resets the fail count, because the failures have expired. Normally also forgets the last
   * failure.
   *
   * @param relapse whether the resource was banned from this node twice in quick succession. If so,
   *     the last failure is kept, which makes the scheduler prefer other nodes, until this method
   *     is called again
   */
  void expire(Moment now, boolean relapse) {
    boolean retried = last != null && last.retry() != null;
    boolean avoided = retried && relapse && !isAvoided();
    count = 0;
    failuresTowardsLimit = 0;
    if (!avoided) {
      last = null;
      forgottenNanos = now.nanos();
    }
    if (!retried) {
      resetBackoff();
    }
  }

  /**
   * Forgets the last failure if the configuration ignores it ({@link OnFail#IGNORE}). Called when
   * the resource no longer runs. As long as an ignored failure is reported, the scheduler assumes
   * that the resource still runs.
   */
  void forgetIgnored() {
    if (asksFor(OnFail.IGNORE)) {
      count = 0;
      last = null;
    }
  }

  /**
   * Clears the fail count, the last failure and the start delay, because they no longer describe
   * the resource. For example, a check of whether the resource runs has failed, and a later check
   * has succeeded.
   */
  void forget() {
    count = 0;
    last = null;
    rapidFailures = 0;
  }

  /**
   * Resets the failures, bans and delays of the resource, because an administrator has run a
   * cleanup.
   */
  void cleanUp() {
    forget();
    resetBackoff();
    yieldsRoleUntilNanos = null;
  }

  private void resetBackoff() {
    failuresTowardsLimit = 0;
    startFailed = false;
    probation.end();
    failedStarts = 0;
    forgottenNanos = null;
    relapsed = false;
  }
}
