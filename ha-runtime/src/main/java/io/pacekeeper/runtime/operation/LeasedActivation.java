package io.pacekeeper.runtime.operation;

import com.google.common.collect.Ordering;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActivationEndedException;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.BodyHost;
import io.pacekeeper.api.internal.JobHost;
import io.pacekeeper.api.internal.StageHost;
import io.pacekeeper.api.internal.UserText;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.runtime.lease.OperationWatchdog;
import io.pacekeeper.runtime.log.LogContext;
import io.pacekeeper.runtime.log.SafeLog;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An activation that is valid only while the node has its lease. */
final class LeasedActivation implements Activation, JobHost.Source, BodyHost, StageHost {
  private static final SafeLog LOG = new SafeLog(LeasedActivation.class);

  private final LogContext log;
  private final Effect.RunOperation granting;
  private final OperationWatchdog watchdog;
  private final TaskThreads threads;
  private final Consumer<? super Input> mailbox;
  private final AtomicBoolean revoked = new AtomicBoolean();
  private final AtomicBoolean failed = new AtomicBoolean();
  private final Queue<Runnable> actions = new ConcurrentLinkedQueue<>();
  private final PublishedTexts published;
  private final HostedJob job;
  private final NodeCheckpoints.@Nullable Handle checkpoints;
  private final ActivationTimer timer;
  private final OwnRuns ownRuns;
  private volatile @Nullable Runnable onEndTold;
  private volatile @Nullable Duration longStopTimeout;
  private volatile @Nullable Long stopEndsAtNanos;
  private volatile @Nullable OperationCall grantingCall;

  /**
   * Creates an activation.
   *
   * @param granting the start or the promotion that grants the permission
   * @param threads runs the actions that wait for the end of the permission
   * @param timer creates the activation's own timer
   * @param publishedOnNode how many characters the services of this node have published
   */
  LeasedActivation(
      LogContext log,
      Effect.RunOperation granting,
      OperationWatchdog watchdog,
      TaskThreads threads,
      Function<Activation, ActivationTimer> timer,
      Observers observers,
      AtomicInteger publishedOnNode,
      NodeCheckpoints.@Nullable Handle checkpoints,
      Consumer<? super Input> mailbox) {
    this.log = log;
    this.checkpoints = checkpoints;
    this.granting = granting;
    this.watchdog = watchdog;
    this.threads = threads;
    this.timer = timer.apply(this);
    this.ownRuns = new OwnRuns(this.timer);
    this.mailbox = mailbox;
    this.job =
        new HostedJob(
            log.node(),
            granting.resource(),
            granting.token(),
            watchdog,
            threads,
            observers,
            checkpoints,
            mailbox);
    this.published = new PublishedTexts(resource(), publishedOnNode);
  }

  @Override
  public String resource() {
    return InstanceName.resource(granting.resource());
  }

  @Override
  public int instance() {
    return InstanceName.instance(granting.resource());
  }

  @Override
  public OptionalInt declaredInstances() {
    return InstanceName.isNumbered(granting.resource())
        ? OptionalInt.of(granting.grant().numbers())
        : OptionalInt.empty();
  }

  @Override
  public Role role() {
    return granting.grant().role();
  }

  @Override
  public String reason() {
    return granting.reason();
  }

  @Override
  public long fencingToken() {
    return granting.grant().fencingToken();
  }

  /** Returns the token of the order that granted the permission, which identifies it. */
  long token() {
    return granting.token();
  }

  @Override
  public boolean isValid() {
    if (!revoked.get()) {
      return watchdog.remainingNanos() > 0;
    }
    Runnable action = onEndTold;
    if (action != null) {
      action.run();
    }
    return false;
  }

  /** The body takes a false answer for a foreign key, so it must keep its interrupt. */
  @Override
  public boolean owns(String key) {
    return (!revoked.get() || declaredInstances().orElse(0) == 0) && Activation.super.owns(key);
  }

  @Override
  public void whenEndIsTold(Runnable action) {
    onEndTold = action;
  }

  @Override
  public void cleanUpWasInterrupted() {
    LOG.warn(
        "cluster={} resource={} the body still runs although isValid() was false, and is interrupted: leave the loop then, and move a long clean-up into the close of whileOpen",
        log.cluster(),
        granting.resource());
  }

  @Override
  public void threwWhileStopping(Throwable thrown) {
    LOG.warn(
        "cluster={} resource={} the body threw while it stopped, so its last writes may be lost",
        log.cluster(),
        granting.resource(),
        thrown);
  }

  @Override
  public void requireValid() {
    if (!isValid()) {
      throw new ActivationEndedException(
          resource(),
          fencingToken(),
          revoked.get()
              ? (role() == Role.PROMOTED ? "its demotion" : "its stop") + " was ordered"
              : "the node's lease has expired");
    }
  }

  @Override
  public Duration remaining() {
    return revoked.get() ? Duration.ZERO : Duration.ofNanos(Math.max(0, watchdog.remainingNanos()));
  }

  @Override
  public boolean runsOnPromises() {
    return watchdog.stopNanos() > 0 && !watchdog.mayBegin();
  }

  @Override
  public Duration untilForcedStop() {
    return Duration.ofNanos(Math.max(0, watchdog.stopNanos()));
  }

  @Override
  public Optional<Duration> longStopTimeout() {
    return Optional.ofNullable(longStopTimeout);
  }

  @Override
  public Optional<Duration> stopTimeLeft() {
    Long end = stopEndsAtNanos;
    if (end == null) {
      return Optional.empty();
    }
    long budget = watchdog.stopNanos() > 0 ? Long.MAX_VALUE : watchdog.haltNanos();
    return Optional.of(Duration.ofNanos(Math.max(0, Math.min(budget, end - timer().nanoTime()))));
  }

  void beginStop(Effect.RunOperation operation) {
    timer.reopen();
    stopEndsAtNanos = timer().nanoTime() + operation.timeout().toNanos();
    if (operation.callback() instanceof Callback.LongStop stop) {
      longStopTimeout = stop.timeout();
    }
    revoke();
  }

  /**
   * Remembers the start or promotion that created this activation, so that the activation can tell
   * whether that call was interrupted. Called before the application's method begins.
   */
  void grantedIn(OperationCall call) {
    grantingCall = call;
  }

  @Override
  public boolean wasInterrupted() {
    OperationCall call = grantingCall;
    return call != null && call.isInterrupted();
  }

  @Override
  public Duration endEarly() {
    OperationCall call = grantingCall;
    Long end = call == null ? null : call.beginEarlyEnd();
    // If the node has interrupted the call, it has also set a deadline for the stop. If the
    // application has interrupted the thread itself, no deadline is set, so use the default
    // timeout.
    stopEndsAtNanos =
        end != null ? end : timer.nanoTime() + OperationDefinition.DEFAULT_TIMEOUT.toNanos();
    revoke();
    // Wait for the start for at most half of the remaining time. The stop method needs the rest.
    return Ordering.natural().min(PATIENCE, stopTimeLeft().orElseThrow().dividedBy(2));
  }

  @Override
  public boolean isHalting() {
    return watchdog.isOver();
  }

  @Override
  public ActivationTimer timer() {
    return timer;
  }

  @Override
  public void onRevoked(Runnable action) {
    actions.add(Objects.requireNonNull(action, "action"));
    if (revoked.get()) {
      runActions();
    }
  }

  @Override
  public void failed(String reason) {
    Objects.requireNonNull(reason, "reason");
    if (!revoked.get() && failed.compareAndSet(false, true)) {
      try {
        mailbox.accept(
            new Input.ServiceFailed(granting.resource(), token(), UserText.line(reason)));
      } catch (OutOfMemoryError e) {
        failed.set(false); // The report is lost, so the next one has to count.
        throw e;
      }
    }
  }

  @Override
  public void publish(String key, String value) {
    published.put(
        key,
        value,
        values ->
            mailbox.accept(
                new Input.ServicePublished(
                    granting.resource(), token(), role() == Role.PROMOTED, values)));
  }

  Map<String, String> published() {
    return published.values();
  }

  @Override
  public Checkpoints checkpoints() {
    if (checkpoints == null) {
      throw new IllegalStateException(
          resource()
              + (fencingToken() == 0
                  ? " has no checkpoints without a fencing token: use the activation of its promotion, or make the clone globally unique"
                  : " declares no checkpoints: call checkpoints() on its builder, or set checkpoints = true in @HaResource"));
    }
    return checkpoints;
  }

  NodeCheckpoints.@Nullable Handle checkpointsOrNull() {
    return checkpoints;
  }

  /** Throws if it has checkpoints whose values are unknown: the service must not begin then. */
  void requireKnownCheckpoints() {
    if (checkpoints != null) {
      checkpoints.requireKnown();
    }
  }

  @Override
  public void release() {
    if (!revoked.get()) {
      mailbox.accept(new Input.ServiceReleased(granting.resource(), token()));
    }
  }

  @Override
  public void promotionScore(int score) {
    if (!revoked.get()) {
      mailbox.accept(new Input.PromotionScoreSet(granting.resource(), token(), Score.clamp(score)));
    }
  }

  @Override
  public Runnable withLogContext(Runnable action) {
    Objects.requireNonNull(action, "action");
    return () -> {
      try (LogContext.Saved saved = log.enter(resource(), fencingToken())) {
        action.run();
      }
    };
  }

  @Override
  public HostedJob jobHost() {
    return job;
  }

  OwnRuns ownRuns() {
    return ownRuns;
  }

  /** Its stop or demotion has returned. */
  void ended() {
    if (checkpoints != null && checkpoints.transactions != null) {
      checkpoints.transactions.endIfOver();
    }
  }

  boolean isRevoked() {
    return revoked.get();
  }

  /** Ends the permission. Returns immediately; the waiting actions run on other threads. */
  void revoke() {
    if (revoked.compareAndSet(false, true)) {
      published.end();
      if (!actions.isEmpty()) {
        threads.execute(this::runActions);
      }
    }
  }

  private void runActions() {
    for (Runnable action = actions.poll(); action != null; action = actions.poll()) {
      if (watchdog.isOver()) {
        // The JVM is being halted, so nothing may begin.
        return;
      }
      try {
        withLogContext(action).run();
      } catch (Throwable e) {
        LOG.warn("resource={} an onRevoked action failed", resource(), e);
      }
    }
  }
}
