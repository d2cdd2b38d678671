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
  /** How long the failures of a Java service count by default. */
  static final Duration COUNTED = Duration.ofMinutes(5);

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

  final Probation probation = new Probation();

  /** How many failures count towards {@link Failure#LIMIT}. Always less than INFINITY. */
  private int strikes;

  private long firstStrikeNanos;

  /** Whether the strikes have caused the ban. Such a ban never stands without a retry. */
  private boolean struckOut;

  /** When the first start or promotion after the last failure began; null if none has. */
  private @Nullable Long resumedNanos;

  /** Until when other nodes were last preferred for the promoted role, or null. */
  private @Nullable Long yieldsRoleUntilNanos;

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

  /** How many failed starts are not forgiven yet. Always less than INFINITY. */
  private int failedStarts;

  /** Whether no start has succeeded since the last failed start. */
  private boolean startFailed;

  /** When a failed start was forgotten; null if none was, or if the resource has failed since. */
  private @Nullable Long forgottenNanos;

  /** Whether the resource has failed again soon after a failed start was forgotten. */
  private boolean relapsed;

  int strikes() {
    return strikes;
  }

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
    return startFailed && last != null;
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

  /** Returns the time of the last failure, or of the first start or promotion after it. */
  long quietSinceNanos() {
    return resumedNanos == null ? failedNanos : resumedNanos;
  }

  /** Returns whether the last start or promotion is so long ago that no earlier failure counts. */
  boolean hasRunQuietly(Moment now) {
    return now.nanos() - begunNanos >= COUNTED.toNanos();
  }

  /** Returns how long after a failed start the next attempt is due. */
  long retryDelayNanos() {
    if (probation.hasLasted()) {
      return 0;
    }
    int doublings = Math.min(Math.max(failedStarts - 1, 0), 10);
    long delay = Math.min(FIRST_RETRY.toNanos() << doublings, MAX_RETRY.toNanos());
    // A longer restartDelay would hold the start back anyway.
    return Math.max(delay, startAtNanos - failedNanos);
  }

  /** A start or promotion begins. */
  void attemptBegins(Operation operation, Moment now) {
    begunNanos = now.nanos();
    if (resumedNanos == null) {
      resumedNanos = begunNanos;
    }
    if (operation == Operation.START) {
      probation.startBegins();
    }
    if (forgottenNanos != null && begunNanos - forgottenNanos >= COUNTED.toNanos()) {
      probation.end();
    }
  }

  /**
   * An operation has failed.
   *
   * @param anew whether the earlier failures are too old to count
   * @param fatal whether this one bans the resource from the node
   */
  void add(Failure failure, boolean anew, boolean fatal, Moment now) {
    liftStrikeBan();
    struckOut = fatal && failure.operation() != Operation.START;
    resumedNanos = null;
    count = fatal ? Score.INFINITY : Score.add(anew ? 0 : count, 1);
    last = failure;
    failedNanos = now.nanos();
  }

  /**
   * Decides what the past means for a new failure. Five quiet minutes forgive everything.
   *
   * @param relapse how soon after a forgotten ban the resource must have returned for a relapse
   */
  void lookBack(Operation operation, Duration relapse, Moment now) {
    long quietUntil = operation == Operation.START ? begunNanos : now.nanos();
    if (resumedNanos != null && quietUntil - resumedNanos >= COUNTED.toNanos()) {
      forgive();
    } else if (forgottenNanos != null) {
      relapsed = quietSinceNanos() - forgottenNanos < relapse.toNanos();
      failedStarts = relapsed ? failedStarts : 0;
      forgottenNanos = null;
    }
  }

  /** Counts a failure towards the limit. A monitor that hangs reaches the limit at once. */
  void strike(boolean hangs, Moment now) {
    firstStrikeNanos = strikes == 0 ? now.nanos() : firstStrikeNanos;
    strikes = Math.min(Math.max(strikes + 1, hangs ? Failure.LIMIT : 0), Score.INFINITY - 1);
    probation.failed(now);
  }

  /** A start has failed, or another failure counts as a failed start. */
  void countFailedStart() {
    startFailed = true;
    failedStarts = Math.min(failedStarts + 1, Score.INFINITY - 1);
  }

  /** A promoted instance is banned. Returns for how long other nodes are preferred for its role. */
  Duration yieldRole(Duration afterRelapse, Moment now) {
    Long until = yieldsRoleUntilNanos;
    boolean relapse =
        until != null && now.nanos() - until >= 0 && firstStrikeNanos - until < COUNTED.toNanos();
    Duration time = relapse ? afterRelapse : COUNTED;
    yieldsRoleUntilNanos = now.nanos() + time.toNanos();
    return time;
  }

  private void liftStrikeBan() {
    if (struckOut) {
      count = Math.min(count, strikes);
      struckOut = false;
    }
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

  /** A start has succeeded. The failures before it still count, but ban nothing any more. */
  void started() {
    if (isAvoided()) {
      last = null;
      forgottenNanos = begunNanos;
    } else if (last != null && last.retry() != null) {
      count = Math.max(strikes, failedStarts);
      last = last.withRetry(null);
    }
    startFailed = false;
    struckOut = false;
  }

  /** Plans the next attempt after a failed start. Without one, the node is not avoided either. */
  void planRetry(Failure.@Nullable Retry retry) {
    if (last != null) {
      last = retry == null && isAvoided() ? null : last.withRetry(retry);
    }
    if (retry == null) {
      liftStrikeBan();
      probation.end();
    }
  }

  /** The failures are old enough to be forgotten. After a relapse the node is avoided first. */
  void expire(Moment now, boolean relapse) {
    boolean retried = last != null && last.retry() != null;
    boolean avoided = retried && relapse && !isAvoided();
    count = 0;
    strikes = 0;
    if (!avoided) {
      last = null;
      forgottenNanos = now.nanos();
    }
    if (!retried) {
      forgive();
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
    forgive();
    yieldsRoleUntilNanos = null;
  }

  private void forgive() {
    strikes = 0;
    startFailed = false;
    probation.end();
    failedStarts = 0;
    forgottenNanos = null;
    relapsed = false;
  }
}
