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

  // count      last            meaning
  // 0          null            nothing has failed, or it is forgotten
  // 0          with a retry    avoided: a failed start is forgotten, but other nodes are preferred
  // finite     any failure     the failures count towards migration-threshold
  // INFINITY   any failure     banned from this node; with a retry, only while another node is left
  private int count;
  private @Nullable Failure last;

  final Probation probation = new Probation();

  /**
   * How many failures have counted towards {@link Failure#LIMIT}, at which the service leaves this
   * node. Always less than INFINITY.
   */
  private int failuresTowardsLimit;

  private long firstCountedNanos;

  /**
   * Whether the resource is banned from this node for failing {@link Failure#LIMIT} times, and not
   * for a failed start. Such a ban is lifted if no retry is planned, so that it cannot last for
   * ever.
   */
  private boolean bannedByLimit;

  /**
   * When the first start, or promotion to primary, after the last failure began; null if none has
   * begun since. By default, the time until failures are forgotten counts from here.
   */
  private @Nullable Long resumedNanos;

  /**
   * Until when other nodes are, or last were, preferred as the resource's primary because the
   * primary kept failing here; null if that has not happened.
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
   * The number of recent failed starts, which determines the delay before the retry. Always less
   * than INFINITY.
   */
  private int failedStarts;

  /** Whether no start has succeeded since the last failed start. */
  private boolean startFailed;

  /**
   * When the last failures expired, to detect a resource that fails again soon afterwards; null if
   * none have expired, or if the resource has failed since.
   */
  private @Nullable Long forgottenNanos;

  /** Whether the resource has failed again soon after a failed start was forgotten. */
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
   * Returns whether this node is only avoided: the failed start has expired from the fail count,
   * but is still reported, so that the scheduler prefers other nodes.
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
    // A resource that keeps failing right after its start has a start delay of its own (up to
    // restartDelay). The retry is not due earlier, because that delay would hold the start back
    // anyway.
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
   * Decides, before a new failure is counted, whether the earlier failures still matter. After five
   * minutes of running without a failure they do not. If they were forgotten only shortly before
   * the resource returned, the new failure is a relapse, and the retry delay keeps growing.
   *
   * @param relapse the new failure is a relapse if the resource returned within this time after its
   *     ban was forgotten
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
   * Counts a failed start, which lengthens the delay before the retry. A service that has failed
   * {@link Failure#LIMIT} times in other ways is counted here, too.
   */
  void countFailedStart() {
    startFailed = true;
    failedStarts = Math.min(failedStarts + 1, Score.INFINITY - 1);
  }

  /**
   * Records that the resource has failed too often as primary on this node, and returns for how
   * long other nodes are preferred as primary: five minutes, or {@code afterRelapse} if the
   * failures began again soon after the previous such period.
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
   * Tightens the handling of the last failure if the result of the resource's external program
   * demands that: bans the resource from this node, or also stops the resource on all nodes.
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
   * Records that a stop has succeeded after a failure that had left the resource possibly active,
   * and so kept it from starting anywhere. The failure stays in the history, with a fail count of
   * 1.
   */
  void recovered(Failure blocking) {
    count = 1;
    last = with(blocking, OnFail.RESTART);
  }

  private static Failure with(Failure failure, OnFail onFail) {
    // The copy needs no retry: only failures of external programs are copied here, and only Java
    // services are retried.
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
   * Sets when the resource may be tried again on this node. Null cancels the retry, and also ends
   * the two penalties that rely on retries: the preference for other nodes after an expired
   * failure, and the ban after {@link Failure#LIMIT} failures.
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
   * Resets the fail count, because the failures have expired. With {@code relapse} (the resource
   * had failed again soon after an earlier expiry), the last failure stays visible until the next
   * expiry, so that the scheduler prefers other nodes meanwhile.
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
   * Forgets the last failure if its policy is {@code IGNORE}. Called when the resource has ended,
   * because the scheduler would take a resource with an ignored failure for running.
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
