package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActivationEndedException;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.BodyHost;
import io.pacekeeper.api.internal.StageHost;
import io.pacekeeper.runtime.operation.SystemTimer;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The activation of an agent without a cluster. Only the beginning of the stop ends it. */
final class ContractActivation implements Activation, BodyHost, StageHost {
  private static final Logger LOG = LoggerFactory.getLogger(ContractActivation.class);
  private static final Duration LEASE = Duration.ofDays(1);
  private static final ServiceTimer TIMER =
      new SystemTimer("tested", Duration.ofSeconds(1), Thread::start);

  private final ResourceDefinition definition;
  private final long fencingToken;
  private final ActivationTimer timer = new ActivationTimer(TIMER, this::taskThrew);
  private final Checkpoints checkpoints;
  private final Queue<Runnable> actions = new ConcurrentLinkedQueue<>();
  private volatile @Nullable Stop stop;
  private volatile Runnable onEndTold = () -> {};
  private volatile boolean failed;
  private volatile @Nullable Duration stopTimeoutAtInterrupt;

  private record Stop(Duration timeout, long beganAtNanos) {
    Duration timeLeft() {
      Duration left = timeout.minusNanos(TIMER.nanoTime() - beganAtNanos);
      return left.isNegative() ? Duration.ZERO : left;
    }
  }

  ContractActivation(ResourceDefinition definition, long fencingToken, Checkpoints checkpoints) {
    this.definition = definition;
    this.fencingToken = fencingToken;
    this.checkpoints = checkpoints;
  }

  /** Ends the activation. As on a node, the stop does not wait for the actions of onRevoked. */
  void beginStop(Duration timeout) {
    stop = new Stop(timeout, TIMER.nanoTime());
    timer.reopen();
    if (!actions.isEmpty()) {
      var _ = TIMER.schedule(Duration.ZERO, this::runActions);
    }
  }

  /**
   * Simulates a start that the node interrupts, by setting the current thread's interrupt flag.
   * Call the start on the same thread afterwards.
   */
  void interruptStart(Duration stopTimeout) {
    stopTimeoutAtInterrupt = stopTimeout;
    Thread.currentThread().interrupt();
  }

  @Override
  public boolean wasInterrupted() {
    return stopTimeoutAtInterrupt != null;
  }

  /**
   * Returns zero, so that the stop method is called right after the interrupt. The test then covers
   * a stop during the start, even for a service that starts quickly.
   */
  @Override
  public Duration endEarly() {
    beginStop(Objects.requireNonNullElse(stopTimeoutAtInterrupt, definition.stop().timeout()));
    return Duration.ZERO;
  }

  @Override
  public boolean isHalting() {
    return false;
  }

  private void taskThrew(Throwable thrown) {
    LOG.warn("resource={} a task of its timer threw, which fails a service", resource(), thrown);
    failed = true;
  }

  /** Returns whether the service has reported a failure. */
  boolean hasFailed() {
    return failed;
  }

  @Override
  public String resource() {
    return definition.id();
  }

  @Override
  public int instance() {
    return 0;
  }

  @Override
  public OptionalInt declaredInstances() {
    ClonePolicy cloning = definition.cloning();
    return cloning != null && cloning.globallyUnique()
        ? OptionalInt.of(cloning.max())
        : OptionalInt.empty();
  }

  @Override
  public Role role() {
    return definition.isPromotable() ? Role.UNPROMOTED : Role.STARTED;
  }

  @Override
  public String reason() {
    return "the test starts it";
  }

  @Override
  public long fencingToken() {
    return fencingToken;
  }

  @Override
  public boolean isValid() {
    if (stop == null) {
      return true;
    }
    onEndTold.run();
    return false;
  }

  /** The body takes a false answer for a foreign key, so it must keep its interrupt. */
  @Override
  public boolean owns(String key) {
    return (stop == null || declaredInstances().orElse(0) == 0) && Activation.super.owns(key);
  }

  @Override
  public void whenEndIsTold(Runnable action) {
    onEndTold = action;
  }

  @Override
  public void cleanUpWasInterrupted() {
    LOG.warn(
        "resource={} the body still runs although isValid() was false, and is interrupted",
        resource());
  }

  @Override
  public void threwWhileStopping(Throwable thrown) {
    LOG.warn("resource={} the body threw while it stopped", resource(), thrown);
  }

  @Override
  public void requireValid() {
    if (!isValid()) {
      throw new ActivationEndedException(resource(), fencingToken, "its stop was ordered");
    }
  }

  @Override
  public Duration remaining() {
    return stop == null ? LEASE : Duration.ZERO;
  }

  @Override
  public Duration untilForcedStop() {
    return LEASE;
  }

  @Override
  public Optional<Duration> longStopTimeout() {
    return Optional.ofNullable(stop)
        .filter(begun -> definition.handling().longStop())
        .map(Stop::timeout);
  }

  @Override
  public Optional<Duration> stopTimeLeft() {
    return Optional.ofNullable(stop).map(Stop::timeLeft);
  }

  @Override
  public ActivationTimer timer() {
    return timer;
  }

  @Override
  public Checkpoints checkpoints() {
    return checkpoints;
  }

  @Override
  public void onRevoked(Runnable action) {
    actions.add(action);
    if (stop != null) {
      runActions();
    }
  }

  private void runActions() {
    for (Runnable action = actions.poll(); action != null; action = actions.poll()) {
      try {
        action.run();
      } catch (Throwable e) {
        LOG.warn("resource={} an onRevoked action failed", resource(), e);
      }
    }
  }

  @Override
  public void failed(String reason) {
    failed = true;
  }

  @Override
  public void promotionScore(int score) {
    // Nobody is promoted.
  }

  @Override
  public void publish(String key, String value) {
    // Nobody reads it.
  }

  @Override
  public void release() {
    // Nobody else takes it.
  }
}
